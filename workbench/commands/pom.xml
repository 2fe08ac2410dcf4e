<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>glomers</groupId>
    <artifactId>glomers</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>workbench</artifactId>
  <description>The commands of the embedded Maelstrom</description>

  <properties>
    <names.libraries>true</names.libraries>
    <main.class>glomers.workbench.cli.Glomers</main.class>
  </properties>

  <dependencies>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>common</artifactId>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>workbench-tutor</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.java-diff-utils</groupId>
      <artifactId>java-diff-utils</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.fressian</groupId>
      <artifactId>fressian</artifactId>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>workbench-engine</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <!-- The version that the command line prints, from the jar and from a class directory alike. -->
        <directory>src/main/version</directory>
        <filtering>true</filtering>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <?m2e ignore?>
            <!-- Maven keeps the output of a package that has left this module, and it would hide the package in its own module.
                 Ant resolves the test class path, which is complete only from this phase on. -->
            <id>moved-packages</id>
            <phase>test-compile</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- Maven also keeps the copy of a library that is not a dependency any more. -->
                <delete quiet="true">
                  <fileset dir="${project.build.directory}/lib" includes="jline-*.jar,progressbar-*.jar"/>
                </delete>
                <delete includeemptydirs="true" quiet="true">
                  <fileset dir="${project.build.outputDirectory}" includes="glomers/workbench/*/**">
                    <present present="srconly" targetdir="${project.build.sourceDirectory}">
                      <regexpmapper from="^(glomers/workbench/[^/]+)" to="\1"/>
                    </present>
                  </fileset>
                </delete>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>all</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

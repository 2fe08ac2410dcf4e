<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>glomers</groupId>
    <artifactId>workbench-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>workbench-tests</artifactId>
  <description>The tests that need the parts and the workbench</description>

  <properties>
    <argLine>${long.tests} ${threads} ${final.fields}</argLine>
  </properties>

  <dependencies>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>common</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>workbench-engine</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>workbench-explain</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>workbench-tutor</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>workbench</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>workbench-engine</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>part-3a</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>part-3b</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>part-3c</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>exercises</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>us.bpsm</groupId>
      <artifactId>edn-java</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.java-diff-utils</groupId>
      <artifactId>java-diff-utils</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Opens the pages that the workbench writes in a real browser. -->
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Checks that those pages are accessible. -->
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>selenium</artifactId>
      <version>${axe-core.version}</version>
      <scope>test</scope>
      <exclusions>
        <!-- The tests need only its script. -->
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- Selenium's classes have an annotation whose class is not among its dependencies. -->
            <arg>-Xlint:-classfile</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- For the module dist. Maven wants the jar even in a build without tests. -->
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>glomers/browser/**</include>
              </includes>
              <skip>false</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- Where commands that tests run in this JVM find the parts. -->
            <glomers.home>${project.basedir}/../..</glomers.home>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <glomers.home>${project.basedir}/../..</glomers.home>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- For .ci/fuzz only: no other build downloads the fuzzer. -->
      <id>fuzz</id>
      <dependencies>
        <dependency>
          <groupId>com.code-intelligence</groupId>
          <artifactId>jazzer</artifactId>
          <version>${jazzer.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

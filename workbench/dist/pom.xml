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

  <artifactId>dist</artifactId>
  <description>The packages: the workbook without its build, and the same with a Java runtime</description>

  <properties>
    <!-- Nobody depends on this module, so it needs no jars of sources and Javadoc. -->
    <maven.source.skip>true</maven.source.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <platform>linux</platform>
    <webjars>/META-INF/resources/webjars</webjars>
  </properties>

  <dependencies>
    <!-- Make the manual; no package has them. -->
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
      <version>${commonmark.version}</version>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-gfm-tables</artifactId>
      <version>${commonmark.version}</version>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-heading-anchor</artifactId>
      <version>${commonmark.version}</version>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <!-- Its pages use them. -->
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>lunr</artifactId>
      <version>${lunr.version}</version>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>prismjs</artifactId>
      <version>${prismjs.version}</version>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>workbench-engine</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Has the class that starts a browser, and makes Maven build the parts and the commands first. -->
      <groupId>glomers</groupId>
      <artifactId>workbench-tests</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- A runtime with the modules that the workbook uses. The compiler is for programs from their source, and reads jars with zipfs;
             Jackson needs java.xml. Some distributions' JDKs can't make one: then there is only the package without it. -->
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <?m2e ignore?>
            <!-- Ant needs the whole test class path. -->
            <id>manual</id>
            <phase>test-compile</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/manual" quiet="true"/>
                <java classname="glomers.dist.Manual" classpathref="maven.compile.classpath" fork="true" failonerror="true">
                  <arg value="${project.basedir}/../.."/>
                  <arg value="${project.build.directory}/manual"/>
                  <arg value="${webjars}/lunr/${lunr.version}/lunr.min.js"/>
                  <arg value="${webjars}/prismjs/${prismjs.version}/components/prism-core.min.js"/>
                  <arg value="${webjars}/prismjs/${prismjs.version}/components/prism-markup.min.js"/>
                  <arg value="${webjars}/prismjs/${prismjs.version}/components/prism-clike.min.js"/>
                  <arg value="${webjars}/prismjs/${prismjs.version}/components/prism-javascript.min.js"/>
                  <arg value="${webjars}/prismjs/${prismjs.version}/components/prism-typescript.min.js"/>
                  <arg value="${webjars}/prismjs/${prismjs.version}/components/prism-java.min.js"/>
                  <arg value="${webjars}/prismjs/${prismjs.version}/components/prism-python.min.js"/>
                  <arg value="${webjars}/prismjs/${prismjs.version}/components/prism-json.min.js"/>
                  <arg value="${webjars}/prismjs/${prismjs.version}/components/prism-yaml.min.js"/>
                  <arg value="${webjars}/prismjs/${prismjs.version}/components/prism-bash.min.js"/>
                  <arg value="${webjars}/prismjs/${prismjs.version}/components/prism-go.min.js"/>
                  <arg value="${webjars}/prismjs/${prismjs.version}/components/prism-rust.min.js"/>
                  <arg value="${webjars}/prismjs/${prismjs.version}/components/prism-clojure.min.js"/>
                </java>
              </target>
            </configuration>
          </execution>
          <execution>
            <?m2e ignore?>
            <id>runtime</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <delete dir="${project.build.directory}/runtime" quiet="true"/>
                <delete file="${project.basedir}/../../target/glomers-${revision}-${platform}-${os.arch}.tar.gz" quiet="true"/>
                <exec executable="${java.home}/bin/jlink" failonerror="false" failifexecutionfails="false">
                  <arg line="--add-modules java.base,java.logging,java.management,java.sql,java.xml,jdk.compiler,jdk.httpserver,jdk.jcmd,jdk.management,jdk.unsupported,jdk.zipfs"/>
                  <arg line="--strip-java-debug-attributes --no-header-files --no-man-pages --compress=zip-6"/>
                  <arg value="--output"/>
                  <arg value="${project.build.directory}/runtime"/>
                </exec>
                <condition property="runtime.missing" value="true" else="false">
                  <not>
                    <available file="${project.build.directory}/runtime/bin/java"/>
                  </not>
                </condition>
                <condition property="runtime.result" value="no package with a Java runtime: this JDK can't make one" else="a Java runtime was made">
                  <istrue value="${runtime.missing}"/>
                </condition>
                <echo message="${runtime.result}"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.8.0</version>
        <configuration>
          <outputDirectory>${project.basedir}/../../target</outputDirectory>
          <appendAssemblyId>false</appendAssemblyId>
          <attach>false</attach>
          <!-- The default stores long names in the same way, but warns about each. -->
          <tarLongFileMode>gnu</tarLongFileMode>
        </configuration>
        <executions>
          <execution>
            <id>package</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <finalName>glomers-${revision}</finalName>
              <descriptors>
                <descriptor>package.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
          <execution>
            <id>package-with-runtime</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <skipAssembly>${runtime.missing}</skipAssembly>
              <finalName>glomers-${revision}-${platform}-${os.arch}</finalName>
              <descriptors>
                <descriptor>package-with-runtime.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>macos</id>
      <activation>
        <os>
          <family>mac</family>
        </os>
      </activation>
      <properties>
        <platform>macos</platform>
      </properties>
    </profile>
  </profiles>
</project>

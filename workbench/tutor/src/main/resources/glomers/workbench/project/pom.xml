<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>broadcast</groupId>
  <artifactId>{{artifact}}</artifactId>
  <version>1.0.0-SNAPSHOT</version>
  <description>A node for challenge {{challenge}} of Gossip Glomers</description>

  <properties>
    <!-- This project's challenge. "glomers learn" runs its steps. The test, simulate and maelstrom commands use its
         settings by default. "glomers compare" uses it to decide which runs your program must pass. -->
    <challenge>{{challenge}}</challenge>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <final.fields/>
    <!-- The first two options let the tests simulate your threads. The third keeps the stack traces of frequently thrown
         exceptions, so that the tests can report which line threw. -->
    <argLine>--add-opens=java.base/java.lang=ALL-UNNAMED -Djdk.trackAllThreads=false -XX:-OmitStackTraceInFastThrow ${final.fields}</argLine>
  </properties>

  <repositories>
    <repository>
      <!-- This project's own copy of the workbench's library. README.md says how to update it. -->
      <id>lib</id>
      <url>file://${project.basedir}/lib</url>
      <releases>
        <checksumPolicy>ignore</checksumPolicy>
      </releases>
    </repository>
  </repositories>

  <dependencies>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>common</artifactId>
      <version>{{version}}</version>
    </dependency>
    <dependency>
      <groupId>glomers</groupId>
      <artifactId>workbench</artifactId>
      <version>{{version}}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>6.1.3</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- These versions match the workbench's build, so Maven may already have downloaded them. -->
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <trimStackTrace>true</trimStackTrace>
          <systemPropertyVariables>
            <!-- The command that starts the workbench. The tests use it when they suggest what to run. -->
            <glomers.name>{{glomers}}</glomers.name>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
      </plugin>
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <version>3.2.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-deploy-plugin</artifactId>
        <version>3.2.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-site-plugin</artifactId>
        <version>3.22.0</version>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- A test that uses LockCheck changes your program's final fields. From JDK 26 on, that needs permission. -->
      <id>final-fields</id>
      <activation>
        <jdk>[26,)</jdk>
      </activation>
      <properties>
        <final.fields>--enable-final-field-mutation=ALL-UNNAMED</final.fields>
      </properties>
    </profile>
  </profiles>
</project>

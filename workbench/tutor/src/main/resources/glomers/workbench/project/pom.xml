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
    <!-- glomers reads this challenge: learn runs the steps to it; test, simulate and maelstrom use its settings
         if you name this directory without a flag; compare counts only the runs that it covers. -->
    <challenge>{{challenge}}</challenge>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- The tests name the line of an exception, so the JVM must keep its stack, however often it is thrown. -->
    <argLine>-XX:-OmitStackTraceInFastThrow</argLine>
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
      <!-- The versions that the workbench's build uses, so that Maven may have them already. -->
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
        <version>3.15.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.5.5</version>
        <configuration>
          <trimStackTrace>true</trimStackTrace>
          <systemPropertyVariables>
            <!-- How you start the workbench, for the commands that the test prints. -->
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
        <version>3.1.4</version>
      </plugin>
      <plugin>
        <artifactId>maven-deploy-plugin</artifactId>
        <version>3.1.4</version>
      </plugin>
      <plugin>
        <artifactId>maven-site-plugin</artifactId>
        <version>3.21.0</version>
      </plugin>
    </plugins>
  </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.namesrv</groupId>
    <artifactId>namesrv</artifactId>
    <version>3.2.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>namesrv-coverage</artifactId>
  <packaging>pom</packaging>

  <name>namesrv-coverage</name>
  <description>One report of the test coverage of all modules</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <!-- The report covers only direct dependencies. -->
  <dependencies>
    <dependency>
      <groupId>io.namesrv</groupId>
      <artifactId>namesrv-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.namesrv</groupId>
      <artifactId>namesrv-remoting</artifactId>
    </dependency>
    <dependency>
      <groupId>io.namesrv</groupId>
      <artifactId>namesrv-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.namesrv</groupId>
      <artifactId>namesrv-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.namesrv</groupId>
      <artifactId>namesrv-bench</artifactId>
    </dependency>
    <dependency>
      <groupId>io.namesrv</groupId>
      <artifactId>namesrv-tools</artifactId>
    </dependency>
    <dependency>
      <groupId>io.namesrv</groupId>
      <artifactId>namesrv-embedded</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.namesrv</groupId>
      <artifactId>namesrv-route-watch</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.jacoco</groupId>
        <artifactId>jacoco-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>jacoco-report</id>
            <goals>
              <goal>report-aggregate</goal>
            </goals>
            <phase>verify</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.namesrv</groupId>
    <artifactId>namesrv</artifactId>
    <version>3.2.0</version>
  </parent>

  <artifactId>namesrv-core</artifactId>

  <name>namesrv-core</name>
  <description>Route tables and key/value configuration, without dependencies</description>

  <properties>
    <test.classes>concurrent</test.classes>
  </properties>

  <build>
    <plugins>
      <!-- The test helpers that all modules use. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>test-helpers</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>junit-platform.properties</include>
                <include>META-INF/services/*</include>
                <include>io/namesrv/core/testing/**</include>
                <include>io/namesrv/core/route/RouteInvariants.class</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>test-libraries</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>!true</value>
        </property>
      </activation>
      <dependencies>
        <!-- For the test helper LogLines. -->
        <dependency>
          <groupId>ch.qos.logback</groupId>
          <artifactId>logback-classic</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.namesrv</groupId>
    <artifactId>namesrv</artifactId>
    <version>3.2.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>namesrv-client</artifactId>

  <name>namesrv-client</name>
  <description>A Java client for the name servers of this project and of Apache RocketMQ</description>

  <dependencies>
    <dependency>
      <groupId>io.namesrv</groupId>
      <artifactId>namesrv-core</artifactId>
    </dependency>
    <!-- netty-all contains all codecs and platforms. Only the required modules are listed below. -->
    <dependency>
      <groupId>io.namesrv</groupId>
      <artifactId>namesrv-remoting</artifactId>
      <exclusions>
        <exclusion>
          <groupId>io.netty</groupId>
          <artifactId>netty-all</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-classes-epoll</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Programs that use the client must not receive the libraries of the server. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>few-dependencies</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <excludes>
                    <exclude>*:*:*:*:compile</exclude>
                    <exclude>*:*:*:*:runtime</exclude>
                  </excludes>
                  <includes>
                    <include>io.namesrv</include>
                    <include>org.slf4j:slf4j-api</include>
                    <include>io.netty:netty-buffer</include>
                    <include>io.netty:netty-codec-base</include>
                    <include>io.netty:netty-common</include>
                    <include>io.netty:netty-handler</include>
                    <include>io.netty:netty-resolver</include>
                    <include>io.netty:netty-transport</include>
                    <include>io.netty:netty-transport-classes-epoll</include>
                    <include>io.netty:netty-transport-native-unix-common</include>
                  </includes>
                </bannedDependencies>
              </rules>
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
        <dependency>
          <groupId>io.namesrv</groupId>
          <artifactId>namesrv-core</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

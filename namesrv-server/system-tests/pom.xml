<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.namesrv</groupId>
    <artifactId>namesrv</artifactId>
    <version>3.2.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>namesrv-system-tests</artifactId>

  <name>namesrv-system-tests</name>
  <description>Tests of the distribution with real processes, brokers, browsers and Helm</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
    <!-- The module has no code of its own to cover. -->
    <jacoco.skip>true</jacoco.skip>
    <!-- All tests of this module need the distribution, so Failsafe runs them. -->
    <skipFastTests>true</skipFastTests>
    <excludedTags>interop | field | browser | chaos</excludedTags>
    <test.forks>3</test.forks>
    <!-- The system tests run only once, with all rounds. -->
    <test.longRun>true</test.longRun>
    <interopGroups>interop</interopGroups>
    <interopParallelism>4</interopParallelism>
    <!-- The timeout of each test. The first test with real brokers downloads them. -->
    <test.timeout>15m</test.timeout>
    <!-- If true, the field tests also run each scenario with Apache's name server, for comparison. -->
    <besideApaches>false</besideApaches>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.namesrv</groupId>
      <artifactId>namesrv-distribution</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.namesrv</groupId>
      <artifactId>namesrv-core</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.namesrv</groupId>
      <artifactId>namesrv-server</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.namesrv</groupId>
      <artifactId>namesrv-tools</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-pkitesting</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit6</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Tests the web console in Chromium. -->
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Selenium's classes use these annotations, and the compiler warns if an annotation is missing. -->
    <dependency>
      <groupId>com.google.auto.service</groupId>
      <artifactId>auto-service-annotations</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The model classes are the schemas for the test of the Helm chart. They need only Gson. -->
    <dependency>
      <groupId>io.kubernetes</groupId>
      <artifactId>client-java-api</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>openshift-model-monitoring</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>com.fasterxml.jackson.core</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
      <scope>test</scope>
      <exclusions>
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
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <!-- Runs three groups: the tests with real brokers and clients (tag interop), the tests of the web console (tag
           browser), and all others. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <argLine>${test.access} ${test.jvm}</argLine>
          <includes>
            <include>**/*IT.java</include>
            <include>**/*Test.java</include>
          </includes>
          <systemPropertyVariables>
            <field.besideApaches>${besideApaches}</field.besideApaches>
            <junit.jupiter.execution.timeout.default>${test.timeout}</junit.jupiter.execution.timeout.default>
            <test.longRun>${test.longRun}</test.longRun>
            <namesrv.home>${maven.multiModuleProjectDirectory}</namesrv.home>
            <namesrv.version>${project.version}</namesrv.version>
            <maven.home>${maven.home}</maven.home>
            <maven.repo.local>${settings.localRepository}</maven.repo.local>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <id>other-tests</id>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <excludedGroups>${excludedTags}</excludedGroups>
              <forkCount>${test.forks}</forkCount>
            </configuration>
          </execution>
          <execution>
            <id>interop-tests</id>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <groups>${interopGroups}</groups>

              <properties>
                <!-- The tests of several RocketMQ versions run in parallel, because they mostly wait for processes. -->
                <configurationParameters>junit.jupiter.execution.parallel.config.fixed.parallelism = ${interopParallelism}</configurationParameters>
              </properties>
              <skipITs>${skipInterop}</skipITs>
            </configuration>
          </execution>
          <execution>
            <id>browser-tests</id>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <forkCount>${test.forks}</forkCount>
              <groups>browser</groups>
              <includes>
                <include>**/*BrowserTest.java</include>
              </includes>
              <!-- AllPagesBrowserTest takes longest, so it must not start last. -->
              <runOrder>alphabetical</runOrder>
              <skipITs>${skipInterop}</skipITs>
            </configuration>
          </execution>
          <execution>
            <id>verify-results</id>
            <goals>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>short-runs</id>
      <activation>
        <property>
          <name>skipLongRuns</name>
        </property>
      </activation>
      <properties>
        <test.longRun>false</test.longRun>
      </properties>
    </profile>
    <profile>
      <id>field</id>
      <properties>
        <interopGroups>interop | field</interopGroups>
        <!-- A scenario starts up to twelve processes. -->
        <interopParallelism>3</interopParallelism>
        <!-- Some scenarios generate their load in the JVM of the test. -->
        <test.jvm></test.jvm>
        <test.timeout>2h</test.timeout>
      </properties>
    </profile>
    <profile>
      <id>chaos</id>
      <properties>
        <excludedTags>interop | field | browser</excludedTags>
        <!-- Chaos tests need the whole machine, and generate their load in the JVM of the test. -->
        <test.forks>1</test.forks>
        <test.jvm></test.jvm>
        <test.timeout>2h</test.timeout>
      </properties>
    </profile>
  </profiles>
</project>

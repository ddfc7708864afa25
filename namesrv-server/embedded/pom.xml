<?xml version="1.0" encoding="UTF-8"?>
<!-- The name server as a single jar for the tests of other projects. Its libraries are relocated, so that they cannot
     conflict with those of the project. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.namesrv</groupId>
    <artifactId>namesrv</artifactId>
    <version>3.2.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>namesrv-embedded</artifactId>

  <name>namesrv-embedded</name>
  <description>An embedded name server for tests with Apache RocketMQ</description>

  <dependencies>
    <dependency>
      <groupId>io.namesrv</groupId>
      <artifactId>namesrv-server</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The shaded jar of the previous build must not be shaded again. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <forceCreation>true</forceCreation>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <!-- Relocates the classes that namesrv-server and namesrv-client also provide, because their signatures contain
               Netty's types. The next execution adds the client under its public names, for programs without that jar. -->
          <execution>
            <id>shade-server</id>
            <goals>
              <goal>shade</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <includes>
                  <include>io.namesrv:namesrv-server</include>
                  <include>io.namesrv:namesrv-client</include>
                  <include>io.namesrv:namesrv-remoting</include>
                </includes>
              </artifactSet>
              <relocations>
                <relocation>
                  <pattern>io.namesrv.remoting</pattern>
                  <shadedPattern>io.namesrv.embedded.shaded.namesrv.remoting</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.namesrv.server</pattern>
                  <shadedPattern>io.namesrv.embedded.shaded.namesrv.server</shadedPattern>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/**</exclude>
                    <exclude>io/namesrv/server/startup/**</exclude>
                    <exclude>io/namesrv/server/logging/CountingAsyncAppender.class</exclude>
                    <exclude>io/namesrv/server/logging/ReopeningFileAppender.class</exclude>
                    <exclude>io/namesrv/server/NamesrvStartup*.class</exclude>
                  </excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
          <execution>
            <id>shade</id>
            <goals>
              <goal>shade</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <dependencyReducedPomLocation>${project.build.directory}/dependency-reduced-pom.xml</dependencyReducedPomLocation>
              <relocations>
                <relocation>
                  <pattern>io.netty</pattern>
                  <shadedPattern>io.namesrv.embedded.shaded.netty</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.prometheus</pattern>
                  <shadedPattern>io.namesrv.embedded.shaded.prometheus</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.alibaba.fastjson2</pattern>
                  <shadedPattern>io.namesrv.embedded.shaded.fastjson2</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.snakeyaml</pattern>
                  <shadedPattern>io.namesrv.embedded.shaded.snakeyaml</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.slf4j</pattern>
                  <shadedPattern>io.namesrv.embedded.shaded.slf4j</shadedPattern>
                </relocation>
                <!-- A system property that selects the backend of the application's SLF4J. -->
                <relocation>
                  <pattern>slf4j.provider</pattern>
                  <shadedPattern>io.namesrv.embedded.shaded.slf4j.provider</shadedPattern>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <!-- Native libraries, services and module descriptors do not work with relocated packages. -->
                    <exclude>META-INF/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>io.namesrv:namesrv-server</artifact>
                  <excludes>
                    <!-- The previous execution has added the server. -->
                    <exclude>**</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <manifestEntries>
                    <Automatic-Module-Name>io.namesrv.embedded</Automatic-Module-Name>
                  </manifestEntries>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/LICENSE</resource>
                  <file>${project.basedir}/../../LICENSE</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/NOTICE</resource>
                  <file>${project.basedir}/NOTICE</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/services/io.namesrv.embedded.shaded.slf4j.spi.SLF4JServiceProvider</resource>
                  <file>${project.basedir}/src/main/shade/log-provider</file>
                </transformer>
              </transformers>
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
    <profile>
      <id>full</id>
      <build>
        <plugins>
          <!-- Runs the projects in src/it, such as the example of docs/java.md. They get the jar from a repository. -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-invoker-plugin</artifactId>
            <configuration>
              <cloneProjectsTo>${project.build.directory}/it</cloneProjectsTo>
              <goals>
                <goal>test</goal>
              </goals>
              <localRepositoryPath>${project.build.directory}/it-repository</localRepositoryPath>
              <mergeUserSettings>true</mergeUserSettings>
              <projectsDirectory>${project.basedir}/src/it</projectsDirectory>
              <settingsFile>${project.basedir}/src/it/settings.xml</settingsFile>
              <skipInvocation>${skipInterop}</skipInvocation>
              <streamLogsOnFailures>true</streamLogsOnFailures>
            </configuration>
            <executions>
              <execution>
                <id>run-example</id>
                <goals>
                  <goal>install</goal>
                  <goal>run</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.namesrv</groupId>
    <artifactId>namesrv</artifactId>
    <version>1.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>namesrv-distribution</artifactId>
  <packaging>pom</packaging>

  <name>namesrv-distribution</name>
  <description>The archives of the name server, with the files for Docker, Helm, Kubernetes, systemd, Grafana and Prometheus</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <server.target>${project.basedir}/../target</server.target>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.namesrv</groupId>
      <artifactId>namesrv-tools</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Lets cyclonedx-maven-plugin run under mvn -o. It skips offline builds, although it only needs the local
           repository. Maven itself stays offline. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>allow-sbom-offline</id>
            <goals>
              <goal>bsh-property</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <source>session.getRequest().setOffline(false);</source>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Lists the jars in lib/, for vulnerability scanners. -->
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>sbom</id>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <includeBomSerialNumber>false</includeBomSerialNumber>
              <includeProvidedScope>false</includeProvidedScope>
              <outputDirectory>${project.build.directory}/sbom</outputDirectory>
              <outputFormat>json</outputFormat>
              <outputName>sbom.cdx</outputName>
              <projectType>application</projectType>
              <skipAttach>true</skipAttach>
              <skipNotDeployed>false</skipNotDeployed>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Completes namesrv-server/target/namesrv, and packs it. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <configuration>
          <appendAssemblyId>false</appendAssemblyId>
          <attach>false</attach>
          <outputDirectory>${server.target}</outputDirectory>
        </configuration>
        <executions>
          <execution>
            <id>complete-directory</id>
            <goals>
              <goal>single</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <descriptors>
                <descriptor>src/assembly/directory.xml</descriptor>
              </descriptors>
              <finalName>namesrv</finalName>
            </configuration>
          </execution>
          <execution>
            <id>archives</id>
            <goals>
              <goal>single</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <descriptors>
                <descriptor>src/assembly/archives.xml</descriptor>
              </descriptors>
              <finalName>namesrv-${project.version}</finalName>
              <tarLongFileMode>posix</tarLongFileMode>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Creates the class data archive in target/namesrv. It runs after the distribution is packed, because an archive
           is only valid for the JVM and the jar paths that it was made with. Exit code 1 means that there is no archive;
           then only the startup takes longer. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>class-data-archive</id>
            <goals>
              <goal>exec</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <executable>sh</executable>
              <arguments>
                <argument>${server.target}/namesrv/bin/mqnamesrv</argument>
                <argument>class-archive</argument>
              </arguments>
              <environmentVariables>
                <JAVA_HOME>${java.home}</JAVA_HOME>
              </environmentVariables>
              <skip>${skipArchive}</skip>
              <successCodes>
                <successCode>0</successCode>
                <successCode>1</successCode>
              </successCodes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Adds an archive that contains a Java runtime, made from the JDK that runs Maven (docs/install.md). -->
    <profile>
      <id>jre</id>
      <properties>
        <runtime.directory>${project.build.directory}/runtime</runtime.directory>
        <!-- java.se and jdk.httpserver include what the agents of monitoring tools need. GBK is in jdk.charsets. -->
        <runtime.modules>java.se,jdk.charsets,jdk.crypto.ec,jdk.httpserver,jdk.jcmd,jdk.management,jdk.management.agent,jdk.management.jfr,jdk.naming.dns,jdk.net,jdk.unsupported,jdk.zipfs</runtime.modules>
      </properties>
      <build>
        <plugins>
          <!-- jlink does not overwrite a directory. -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>delete-runtime</id>
                <goals>
                  <goal>clean</goal>
                </goals>
                <phase>initialize</phase>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets>
                    <fileset>
                      <directory>${runtime.directory}</directory>
                    </fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>link-runtime</id>
                <goals>
                  <goal>exec</goal>
                </goals>
                <phase>prepare-package</phase>
                <configuration>
                  <executable>${java.home}/bin/jlink</executable>
                  <commandlineArgs>--add-modules ${runtime.modules} --strip-java-debug-attributes --no-header-files --no-man-pages --output "${runtime.directory}"</commandlineArgs>
                </configuration>
              </execution>
              <!-- Archives the classes of the JDK. On Java 17, mqnamesrv class-archive needs this archive as its base. -->
              <execution>
                <id>archive-runtime-classes</id>
                <goals>
                  <goal>exec</goal>
                </goals>
                <phase>prepare-package</phase>
                <configuration>
                  <executable>${runtime.directory}/bin/java</executable>
                  <commandlineArgs>-Xshare:dump -Xmx128m -XX:+UseG1GC -Xlog:disable</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-assembly-plugin</artifactId>
            <executions>
              <execution>
                <id>jre-archive</id>
                <goals>
                  <goal>single</goal>
                </goals>
                <phase>package</phase>
                <configuration>
                  <descriptors>
                    <descriptor>src/assembly/jre.xml</descriptor>
                  </descriptors>
                  <finalName>namesrv-${project.version}-jre</finalName>
                  <tarLongFileMode>posix</tarLongFileMode>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

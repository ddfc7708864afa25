<?xml version="1.0" encoding="UTF-8"?>
<!-- Creates namesrv-server/target/namesrv with the files that the server needs to run. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>server</id>
  <formats>
    <format>dir</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <fileSets>
    <fileSet>
      <directory>${project.basedir}/../../bin</directory>
      <outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/../../conf</directory>
      <outputDirectory>conf</outputDirectory>
      <fileMode>0644</fileMode>
    </fileSet>
  </fileSets>
  <files>
    <file>
      <source>${project.build.directory}/${project.artifactId}-${project.version}-apache-main.jar</source>
      <outputDirectory>lib</outputDirectory>
      <!-- The names namesrv-*.jar are reserved for the jars with the package io.namesrv. -->
      <destName>apache-main-${project.version}.jar</destName>
      <fileMode>0644</fileMode>
    </file>
  </files>
  <dependencySets>
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <excludes>
        <exclude>io.namesrv:namesrv-server</exclude>
      </excludes>
      <fileMode>0644</fileMode>
    </dependencySet>
    <!-- Otherwise Netty copies its native libraries to /tmp, which can be read-only or mounted with noexec. -->
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <includes>
        <include>io.netty:netty-tcnative-boringssl-static</include>
        <include>io.netty:netty-transport-native-epoll</include>
      </includes>
      <unpack>true</unpack>
      <unpackOptions>
        <includes>
          <include>META-INF/native/*.so</include>
        </includes>
      </unpackOptions>
      <fileMode>0644</fileMode>
    </dependencySet>
    <!-- Must be last: the scripts use the server's jar to check whether the directory is complete. -->
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <includes>
        <include>io.namesrv:namesrv-server</include>
      </includes>
      <fileMode>0644</fileMode>
    </dependencySet>
  </dependencySets>
</assembly>

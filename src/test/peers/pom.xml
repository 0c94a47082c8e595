<?xml version="1.0" encoding="UTF-8"?>
<!--
  The other programs that the integration tests meet on the wire. Each module resolves one program with its own
  dependencies, away from Millrace's class path, and writes the jars' paths to target/peers/<module>.classpath.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.millrace.peers</groupId>
  <artifactId>peers</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <modules>
    <module>kafka</module>
    <module>tools</module>
    <module>clients-2.1</module>
    <module>streams</module>
    <module>issuer</module>
    <module>s3proxy</module>
    <module>duckdb</module>
    <module>iceberg</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <peers.directory>${project.basedir}/../../../../target/peers</peers.directory>
  </properties>

  <build>
    <directory>${peers.directory}/build-${project.artifactId}</directory>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <outputFile>${peers.directory}/${project.artifactId}.classpath</outputFile>
              <includeScope>runtime</includeScope>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.millrace</groupId>
  <artifactId>millrace-junit</artifactId>
  <version>@VERSION@</version>
  <name>Millrace for JUnit</name>
  <description>Runs a Kafka-compatible broker in a separate process for an application's tests</description>
  <url>@URL@</url>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The Millrace project</name>
      <url>@URL@</url>
    </developer>
  </developers>
  <scm>
    <connection>scm:git:@URL@</connection>
    <developerConnection>scm:git:@URL@</developerConnection>
    <url>@URL@</url>
  </scm>
</project>

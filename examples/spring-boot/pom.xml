<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.1</version>
    <relativePath/>
  </parent>
  <groupId>shop</groupId>
  <artifactId>billing</artifactId>
  <version>1</version>

  <properties>
    <java.version>25</java.version>
    <millrace.target>${project.basedir}/../../target</millrace.target>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-kafka</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The jar of this source tree. In your project, use the version that "mvn install" installs, with scope test. -->
    <dependency>
      <groupId>io.millrace</groupId>
      <artifactId>millrace-junit</artifactId>
      <version>built</version>
      <scope>system</scope>
      <systemPath>${millrace.target}/millrace-junit.jar</systemPath>
    </dependency>
  </dependencies>
</project>

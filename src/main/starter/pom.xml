<?xml version="1.0" encoding="UTF-8"?>
<!-- The starter's pom: the libraries that a node needs. If an application sets its own version of one,
     that version wins. The build fills in the versions. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.lightraft</groupId>
  <artifactId>lightraft-spring-boot-starter</artifactId>
  <version>@version@</version>
  <name>Lightraft Spring Boot Starter</name>
  <description>SQLite, replicated with Raft, within the instances of an application</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>@boot@</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>io.lightraft</groupId>
      <artifactId>lightraft-jdbc</artifactId>
      <version>@version@</version>
    </dependency>
    <!-- JdbcTemplate, JdbcClient and transactions. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-jdbc</artifactId>
    </dependency>
    <dependency>
      <groupId>org.xerial</groupId>
      <artifactId>sqlite-jdbc</artifactId>
      <version>@sqlite@</version>
    </dependency>
    <!-- The port between the nodes. Not Spring Boot's module, which would make the application a web application. -->
    <dependency>
      <groupId>org.apache.tomcat.embed</groupId>
      <artifactId>tomcat-embed-core</artifactId>
      <version>@tomcat@</version>
    </dependency>
    <!-- The client of that port. -->
    <dependency>
      <groupId>com.squareup.okhttp3</groupId>
      <artifactId>okhttp-jvm</artifactId>
      <version>@okhttp@</version>
    </dependency>
    <!-- Makes the certificates that identify nodes with a shared secret to each other. -->
    <dependency>
      <groupId>com.squareup.okhttp3</groupId>
      <artifactId>okhttp-tls</artifactId>
      <version>@okhttp@</version>
    </dependency>
    <!-- JSON messages between nodes. -->
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <!-- SQL over HTTP, and its logins, if lightraft.http-port opens the port. -->
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-web</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.security</groupId>
      <artifactId>spring-security-crypto</artifactId>
    </dependency>
    <!-- Annotations that the classes carry. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
  </dependencies>
</project>

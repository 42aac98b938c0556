<?xml version="1.0" encoding="UTF-8"?>
<!-- The driver's pom. It has no dependencies, so users get one jar. The build fills in the version. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.lightraft</groupId>
  <artifactId>lightraft-jdbc</artifactId>
  <version>@version@</version>
  <name>Lightraft JDBC</name>
  <description>The JDBC driver of Lightraft: SQLite, replicated with Raft</description>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.lightraft</groupId>
    <artifactId>lightraft-parent</artifactId>
    <version>1.0.0-SNAPSHOT</version>
    <relativePath>../..</relativePath>
  </parent>

  <artifactId>lightraft-importer</artifactId>
  <name>Lightraft Importer</name>
  <description>Loads whole databases, and imports files and other databases. Published within lightraft-core</description>

  <properties>
    <module.name>io.lightraft.importer</module.name>
    <maven.source.skip>true</maven.source.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <jars>${project.build.directory}</jars>
  </properties>

  <!-- Users get these libraries through src/server/pom.xml, so add a new one there too. -->
  <dependencies>
    <dependency>
      <groupId>io.lightraft</groupId>
      <artifactId>lightraft-backup</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- Values from another database are stored as the driver would store them. Only the import command needs this. -->
    <dependency>
      <groupId>io.lightraft</groupId>
      <artifactId>lightraft-driver</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- Reads and writes CSV. It has no dependencies. -->
    <dependency>
      <groupId>de.siegmar</groupId>
      <artifactId>fastcsv</artifactId>
      <version>${fastcsv.version}</version>
    </dependency>

    <dependency>
      <groupId>io.lightraft</groupId>
      <artifactId>lightraft-testing</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.lightraft</groupId>
      <artifactId>lightraft-node</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.lightraft</groupId>
      <artifactId>lightraft-sqlite</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.lightraft</groupId>
      <artifactId>lightraft-engine</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.lightraft</groupId>
      <artifactId>lightraft-backup</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- Fixtures for the tests of other modules. They resolve it even with -Dmaven.test.skip. -->
          <execution>
            <goals><goal>test-jar</goal></goals>
            <configuration>
              <skip>false</skip>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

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

  <artifactId>lightraft-core</artifactId>
  <name>Lightraft Core</name>
  <description>A Lightraft node: sessions, transactions, backups and the ports. Not a public API</description>

  <properties>
    <module.name>io.lightraft.core</module.name>
    <!-- These test through real sockets, or simulate whole clusters. -->
    <integration.tests>**/server/http/*Tests.java,**/server/tcp/*Tests.java,**/server/changes/*Tests.java</integration.tests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.lightraft</groupId>
      <artifactId>lightraft-sqlite</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- nc and the console run PostgreSQL's SQL through the driver. -->
    <dependency>
      <groupId>io.lightraft</groupId>
      <artifactId>lightraft-jdbc</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- Request handlers and HTTP constants. -->
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-web</artifactId>
    </dependency>
    <!-- Percentiles of write latency. Micrometer uses it too, but the starter doesn't bring Micrometer. -->
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
      <version>${hdrhistogram.version}</version>
    </dependency>
    <!-- Reads and writes CSV. It has no dependencies. -->
    <dependency>
      <groupId>de.siegmar</groupId>
      <artifactId>fastcsv</artifactId>
      <version>${fastcsv.version}</version>
    </dependency>
    <!-- Password hashing. -->
    <dependency>
      <groupId>org.springframework.security</groupId>
      <artifactId>spring-security-crypto</artifactId>
    </dependency>

    <!-- Backups to S3; sts for roles. The server has these; the starter doesn't bring them. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sts</artifactId>
      <optional>true</optional>
    </dependency>

    <!-- For /admin, the actuator and lightraft.toml. The server has these; the starter doesn't bring them. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webmvc</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.electronwill.night-config</groupId>
      <artifactId>toml</artifactId>
      <version>${night-config.version}</version>
      <optional>true</optional>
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
    <dependency>
      <groupId>io.lightraft</groupId>
      <artifactId>lightraft-importer</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- For BuildCommit. A git.properties would appear as the application's own in /actuator/info. -->
      <plugin>
        <groupId>io.github.git-commit-id</groupId>
        <artifactId>git-commit-id-maven-plugin</artifactId>
        <configuration>
          <generateGitPropertiesFilename>${project.build.outputDirectory}/lightraft/commit/built.properties</generateGitPropertiesFilename>
          <includeOnlyProperties><includeOnlyProperty>^git.commit.id$</includeOnlyProperty></includeOnlyProperties>
          <!-- JGit doesn't understand a linked worktree. -->
          <useNativeGit>true</useNativeGit>
          <gitDescribe><skip>true</skip></gitDescribe>
          <failOnNoGitDirectory>false</failOnNoGitDirectory>
          <failOnUnableToExtractRepoInfo>false</failOnUnableToExtractRepoInfo>
          <verbose>false</verbose>
        </configuration>
      </plugin>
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

  <profiles>
    <!-- What main/assembly/jar.xml packs into this jar. It is in a profile to keep it out of the published pom. -->
    <profile>
      <id>parts</id>
      <activation><activeByDefault>true</activeByDefault></activation>
      <properties>
        <parts.sources>${root}/src/engine/main/java,${root}/src/backup/main/java,${root}/src/importer/main/java</parts.sources>
      </properties>
      <dependencies>
        <dependency>
          <groupId>io.lightraft</groupId>
          <artifactId>lightraft-engine</artifactId>
          <version>${project.version}</version>
        </dependency>
        <dependency>
          <groupId>io.lightraft</groupId>
          <artifactId>lightraft-backup</artifactId>
          <version>${project.version}</version>
        </dependency>
        <dependency>
          <groupId>io.lightraft</groupId>
          <artifactId>lightraft-importer</artifactId>
          <version>${project.version}</version>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

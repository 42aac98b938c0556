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

  <artifactId>lightraft</artifactId>
  <name>Lightraft</name>
  <description>SQLite, replicated with Raft: the server and its command line</description>

  <properties>
    <module.name>io.lightraft.server</module.name>
    <spring-boot.run.skip>false</spring-boot.run.skip>
    <start-class>io.lightraft.Lightraft</start-class>
    <!-- Empty = every node of lightraft.toml in one process; -Dnode.index=N hands N to the application. -->
    <node.index/>
    <!-- Extra options for the JVM of spring-boot:run. -->
    <run.jvmArguments/>
    <integration.tests>**/*Tests.java</integration.tests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.lightraft</groupId>
      <artifactId>lightraft-core</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- The commands call a node through the driver's client. -->
    <dependency>
      <groupId>io.lightraft</groupId>
      <artifactId>lightraft-jdbc</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- The admin API. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webmvc</artifactId>
    </dependency>
    <!-- /actuator/raft, health groups, metrics. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
    </dependency>
    <!-- /actuator/prometheus. -->
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
    </dependency>
    <!-- lightraft.toml: a small TOML reader with no dependencies. -->
    <dependency>
      <groupId>com.electronwill.night-config</groupId>
      <artifactId>toml</artifactId>
      <version>${night-config.version}</version>
    </dependency>
    <!-- Parses the commands' arguments and prints their help. Starting a node doesn't load it. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>${picocli.version}</version>
    </dependency>
    <!-- Line editing, history and completion in the shell. -->
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline-reader</artifactId>
      <version>${jline.version}</version>
    </dependency>
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline-terminal-jni</artifactId>
      <version>${jline.version}</version>
    </dependency>
    <!-- Backups to S3; sts for roles. Loaded only when a backup names S3. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sts</artifactId>
    </dependency>
    <!-- The console's SQL editor and plots: scripts that run as they are, without a build step. -->
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>codemirror</artifactId>
      <version>${codemirror.version}</version>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>uplot</artifactId>
      <version>${uplot.version}</version>
      <scope>runtime</scope>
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
      <artifactId>lightraft-core</artifactId>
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
  </dependencies>

  <build>
    <finalName>lightraft</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <!-- The start script loads every jar in lib, so none may be left from an earlier build. -->
          <execution>
            <id>distribution</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset><directory>${jars}/lightraft</directory></fileset>
                <!-- A running node keeps a deleted jar, but breaks on one that is overwritten. -->
                <fileset><directory>${jars}</directory><includes><include>lightraft.jar</include></includes></fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Lists the bundled libraries with the licences that their poms declare, for the jar and the archive. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <version>2.11.1</version>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals><goal>add-third-party</goal></goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}/META-INF</outputDirectory>
              <excludedScopes>test,provided</excludedScopes>
              <excludedGroups>io\.lightraft</excludedGroups>
              <includeOptional>false</includeOptional>
              <failOnMissing>true</failOnMissing>
              <force>true</force>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
        <executions>
          <!-- The main artifact becomes the executable jar. The distribution and the tests need a plain one. -->
          <execution>
            <id>classes</id>
            <goals><goal>jar</goal></goals>
            <configuration>
              <classifier>classes</classifier>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
        <configuration>
          <outputDirectory>${jars}</outputDirectory>
          <workingDirectory>${root}</workingDirectory>
          <!-- The plugin's default stops the JIT at C1, which would slow a database for good. -->
          <optimizedLaunch>false</optimizedLaunch>
          <!-- Otherwise SQLite asks the C library for each date's zone, which takes ten times as long. -->
          <environmentVariables>
            <TZ>UTC</TZ>
          </environmentVariables>
          <jvmArguments>${native-access} ${run.jvmArguments}</jvmArguments>
          <systemPropertyVariables>
            <node.index>${node.index}</node.index>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <id>repackage</id>
            <configuration>
              <!-- lightraft-jdbc and lightraft-core contain these. -->
              <excludes>
                <exclude><groupId>io.lightraft</groupId><artifactId>lightraft-driver</artifactId></exclude>
                <exclude><groupId>io.lightraft</groupId><artifactId>lightraft-engine</artifactId></exclude>
                <exclude><groupId>io.lightraft</groupId><artifactId>lightraft-backup</artifactId></exclude>
                <exclude><groupId>io.lightraft</groupId><artifactId>lightraft-importer</artifactId></exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- target/lightraft, also as a tar.gz: a start script and plain jars, so the JVM can archive their classes. -->
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <configuration>
          <outputDirectory>${jars}</outputDirectory>
          <appendAssemblyId>false</appendAssemblyId>
          <attach>false</attach>
          <tarLongFileMode>posix</tarLongFileMode>
        </configuration>
        <executions>
          <execution>
            <id>folder</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <descriptors><descriptor>main/assembly/folder.xml</descriptor></descriptors>
            </configuration>
          </execution>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <descriptors><descriptor>main/assembly/archive.xml</descriptor></descriptors>
              <finalName>lightraft-${project.version}</finalName>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.1.3</version>
    <relativePath/>
  </parent>

  <groupId>io.lightraft</groupId>
  <artifactId>lightraft</artifactId>
  <version>1.0.0-SNAPSHOT</version>
  <name>Lightraft</name>
  <description>SQLite, replicated with Raft, for the JVM</description>

  <properties>
    <java.version>17</java.version>
    <okhttp.version>5.5.1</okhttp.version>
    <!-- Boot still brings 11.0.27, which has CVE-2026-136767. -->
    <tomcat.version>11.0.30</tomcat.version>
    <sqlite-jdbc.version>3.55.0.0</sqlite-jdbc.version>
    <night-config.version>3.8.3</night-config.version>
    <!-- The last CodeMirror series that needs no bundler. -->
    <codemirror.version>5.65.19</codemirror.version>
    <uplot.version>1.6.30</uplot.version>
    <archunit.version>1.5.1</archunit.version>
    <!-- The last version that runs on JDK 17. -->
    <error-prone.version>2.42.0</error-prone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <!-- Empty = every node of lightraft.toml in one process; -Dnode.index=N hands N to the application. -->
    <node.index/>
    <!-- Extra options for the JVM of spring-boot:run. -->
    <run.jvmArguments/>
    <!-- Tests with this tag are skipped so that ./mvnw verify takes only minutes; the profile "thorough" runs them. -->
    <excludedGroups>thorough</excludedGroups>
    <!-- Whether generated tests try all of their seeds, or a few. -->
    <thorough>false</thorough>
    <!-- The quick build ends before the JVM's C2 compiler pays off. This saves a quarter of the work. -->
    <test.jvmArguments>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmn256m</test.jvmArguments>
    <!-- How many test classes run at once, each in its own process. Most wait half the time for timeouts and disks. -->
    <test.forks>4</test.forks>
    <!-- The quick build checks the format of files that differ from this commit; all files take half a minute. -->
    <format.since>HEAD</format.since>
    <dist>${project.build.directory}/lightraft</dist>
    <driver>${project.build.directory}/lightraft-jdbc-${project.version}</driver>
    <starter>${project.build.directory}/lightraft-spring-boot-starter-${project.version}</starter>
    <!-- sqlite-jdbc loads a library, which JDK 24 and later warn about unless it is allowed; 17 accepts the option. -->
    <native-access>--enable-native-access=ALL-UNNAMED</native-access>
  </properties>

  <dependencies>
    <!-- The container that wires the node, its lifecycle and its logging. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter</artifactId>
    </dependency>
    <!-- The HTTP ports: SQL over HTTP, admin, and the connector that peers stream to. -->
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
    <!-- JdbcTemplate, through which committed commands reach SQLite. -->
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-jdbc</artifactId>
    </dependency>
    <!-- SQLite itself, with user-defined functions (which the replicated determinism rests on). -->
    <dependency>
      <groupId>org.xerial</groupId>
      <artifactId>sqlite-jdbc</artifactId>
      <version>${sqlite-jdbc.version}</version>
    </dependency>
    <!-- The client side of the streams between nodes; "okhttp" without -jvm is an empty jar for Maven. -->
    <dependency>
      <groupId>com.squareup.okhttp3</groupId>
      <artifactId>okhttp-jvm</artifactId>
      <version>${okhttp.version}</version>
    </dependency>
    <!-- Makes the certificates that identify nodes with a shared secret to each other. -->
    <dependency>
      <groupId>com.squareup.okhttp3</groupId>
      <artifactId>okhttp-tls</artifactId>
      <version>${okhttp.version}</version>
    </dependency>
    <!-- Password hashing. -->
    <dependency>
      <groupId>org.springframework.security</groupId>
      <artifactId>spring-security-crypto</artifactId>
    </dependency>
    <!-- lightraft.toml: a small TOML reader with no dependencies. -->
    <dependency>
      <groupId>com.electronwill.night-config</groupId>
      <artifactId>toml</artifactId>
      <version>${night-config.version}</version>
    </dependency>
    <!-- Nullness in signatures: every package is @NullMarked. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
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

    <!-- Only for the JDBC driver, which supplies the SQLite dialect that Spring Data JDBC lacks. -->
    <dependency>
      <groupId>org.springframework.data</groupId>
      <artifactId>spring-data-jdbc</artifactId>
      <scope>provided</scope>
    </dependency>

    <!-- Only for the JDBC driver, which adds FOR UPDATE to Hibernate's SQLite dialect. -->
    <dependency>
      <groupId>org.hibernate.orm</groupId>
      <artifactId>hibernate-community-dialects</artifactId>
      <scope>provided</scope>
    </dependency>

    <!-- Only for the starter's test support for applications. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-test</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-test</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>

    <!-- JUnit, AssertJ and Awaitility, in the versions that Boot tests together. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- For the listener that reports skipped tests. -->
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The usual Java connection pool, used to benchmark the JDBC driver, and the starter's other dependencies. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-jdbc</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- An S3 server that checks signatures, in the test JVM. Its cloud backends are excluded: they would bring
         100 jars, and an old OkHttp. -->
    <dependency>
      <groupId>org.gaul</groupId>
      <artifactId>s3proxy</artifactId>
      <version>4.1.0</version>
      <scope>test</scope>
      <exclusions>
        <exclusion><groupId>com.azure</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.google.cloud</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.github.openstack4j.core</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.github.openstack4j.core.connectors</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.apache.sshd</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>io.grpc</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>io.opentelemetry</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>io.opentelemetry.semconv</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>io.prometheus</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId></exclusion>
        <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
        <exclusion><groupId>args4j</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>ch.qos.logback</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.slf4j</groupId><artifactId>*</artifactId></exclusion>
        <!-- S3Proxy's jar has a copy. -->
        <exclusion><groupId>org.eclipse.jetty.ee10</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- Tests the console in Chromium, if it is installed. -->
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Enforces the package dependencies. -->
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <version>${archunit.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>lightraft</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>build-machine</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.6.3,)</version>
                  <message>Spring Boot 4.1 needs Maven 3.6.3 or newer; ./mvnw brings one along.</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[17,)</version>
                  <message>Lightraft needs a JDK 17 or newer; JAVA_HOME names the one to use.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Test libraries bring annotation processors that nothing here needs. -->
          <proc>none</proc>
          <compilerArgs>
            <!-- classfile: annotations of optional libraries. -->
            <arg>-Xlint:all,-classfile,-serial</arg>
            <arg>-Werror</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <!-- One formatter, so nobody argues about formatting: mvnw spotless:apply. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <palantirJavaFormat>
              <version>2.103.0</version>
            </palantirJavaFormat>
            <removeUnusedImports/>
          </java>
        </configuration>
        <executions>
          <execution>
            <goals><goal>check</goal></goals>
            <!-- After the tests, so that just starting a node does not wait for it. -->
            <phase>verify</phase>
            <configuration>
              <ratchetFrom>${format.since}</ratchetFrom>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- The JDBC driver and the starter have their own jars: see "driver" and "starter" below. -->
          <excludes>
            <exclude>io/lightraft/jdbc/**</exclude>
            <exclude>io/lightraft/embedded/**</exclude>
          </excludes>
          <archive>
            <manifestEntries>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
        <configuration>
          <!-- The plugin's default stops the JIT at C1, which would slow a database for good. -->
          <optimizedLaunch>false</optimizedLaunch>
          <!-- Needed only to compile the driver and the starter. -->
          <excludeGroupIds>org.springframework.data,org.junit.jupiter,org.junit.platform,org.opentest4j,org.apiguardian,
            org.hibernate.orm,org.hibernate.models,jakarta.persistence,jakarta.transaction,jakarta.inject,jakarta.xml.bind,
            jakarta.activation,org.glassfish.jaxb,org.eclipse.angus,com.sun.istack,net.bytebuddy,org.antlr,org.jboss.logging</excludeGroupIds>
          <excludes>
            <exclude><groupId>org.springframework.boot</groupId><artifactId>spring-boot-test</artifactId></exclude>
            <exclude><groupId>org.springframework</groupId><artifactId>spring-test</artifactId></exclude>
          </excludes>
          <!-- Otherwise SQLite asks the C library for each date's zone, which takes ten times as long. -->
          <environmentVariables>
            <TZ>UTC</TZ>
          </environmentVariables>
          <jvmArguments>${native-access} ${run.jvmArguments}</jvmArguments>
          <systemPropertyVariables>
            <node.index>${node.index}</node.index>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <!-- target/lightraft, also as a tar.gz: a start script and plain jars, so the JVM can archive their classes. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${dist}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <dependencies>
          <dependency>
            <groupId>com.google.errorprone</groupId>
            <artifactId>error_prone_core</artifactId>
            <version>${error-prone.version}</version>
          </dependency>
          <dependency>
            <groupId>com.uber.nullaway</groupId>
            <artifactId>nullaway</artifactId>
            <version>${nullaway.version}</version>
          </dependency>
        </dependencies>
        <executions>
          <!-- Error Prone finds mistakes that compile, and NullAway finds null errors in @NullMarked packages. All
               files take minutes, so the quick build lints only those changed since the checkout, meaning newer than
               mvnw. Tests skip NullAway: a null there fails its test. To run it alone: mvnw test-compile antrun:run@lint. -->
          <execution>
            <id>lint</id>
            <phase>verify</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target xmlns:if="ant:if">
                <selector id="to-lint">
                  <or>
                    <depend targetdir="${basedir}" granularity="10000"><mergemapper to="mvnw"/></depend>
                    <selector if="${thorough}"><filename name="**"/></selector>
                  </or>
                </selector>
                <mkdir dir="${project.build.directory}/lint"/>
                <loadresource property="error-prone">
                  <string value="-Xplugin:ErrorProne -XepOpt:NullAway:OnlyNullMarked=true -Xep:NullAway:ERROR
                      -Xep:ArrayRecordComponent:OFF -Xep:AssignmentExpression:OFF -Xep:ByteBufferBackingArray:OFF
                      -Xep:FutureReturnValueIgnored:OFF -Xep:ImmutableEnumChecker:OFF -Xep:InlineMeSuggester:OFF
                      -Xep:JavaLangClash:OFF -Xep:JavaUtilDate:OFF -Xep:OperatorPrecedence:OFF
                      -Xep:ReferenceEquality:OFF -Xep:SameNameButDifferent:OFF -Xep:StatementSwitchToExpressionSwitch:OFF
                      -Xep:StaticAssignmentOfThrowable:OFF -Xep:StringSplitter:OFF -Xep:ThreadPriorityCheck:OFF
                      -Xep:UnnecessaryLambda:OFF"/>
                  <filterchain><striplinebreaks/></filterchain>
                </loadresource>
                <!-- Lints two halves of the source in parallel, each against the built classes. -->
                <property name="half" value="io/lightraft/backup/ io/lightraft/raft/ io/lightraft/sql/ io/lightraft/storage/ io/lightraft/transport/"/>
                <macrodef name="lint">
                  <attribute name="source" default="main"/>
                  <attribute name="classpath" default="maven.compile.classpath"/>
                  <attribute name="options" default=""/>
                  <attribute name="includes" default="**"/>
                  <attribute name="excludes" default=""/>
                  <sequential>
                    <javac fork="true" srcdir="src/@{source}/java" sourcepath="" includes="@{includes}" excludes="@{excludes}"
                           destdir="${project.build.directory}/lint"
                           release="${java.version}" classpathref="@{classpath}" includeantruntime="false"
                           createMissingPackageInfoClass="false" encoding="UTF-8">
                      <selector refid="to-lint"/>
                      <compilerarg line="-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED
                                         -J--add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED
                                         -J--add-exports=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED
                                         -J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED
                                         -J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED
                                         -J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED
                                         -J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED
                                         -J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED
                                         -J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED
                                         -J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED
                                         -J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED
                                         -J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED
                                         -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -J-Xms768m"/>
                      <!-- Writes no classes. -->
                      <compilerarg line="-proc:none -XDcompilePolicy=simple --should-stop=ifError=FLOW --should-stop=ifNoError=FLOW"/>
                      <compilerarg value="-Werror"/>
                      <compilerarg value="-processorpath"/>
                      <compilerarg pathref="maven.plugin.classpath"/>
                      <compilerarg value="${error-prone}@{options}"/>
                    </javac>
                  </sequential>
                </macrodef>
                <parallel failonany="true">
                  <lint includes="${half}"/>
                  <lint excludes="${half}"/>
                </parallel>
                <property name="for-tests" value=" -Xep:NullAway:OFF -Xep:AddressSelection:OFF -Xep:CanonicalDuration:OFF
                    -Xep:EnumOrdinal:OFF -Xep:MissingSummary:OFF -Xep:StringConcatToTextBlock:OFF"/>
                <available property="tests-compiled" file="${project.build.testOutputDirectory}"/>
                <parallel if:set="tests-compiled" failonany="true">
                  <lint source="test" classpath="maven.test.classpath" options="${for-tests}" includes="${half}"/>
                  <lint source="test" classpath="maven.test.classpath" options="${for-tests}" excludes="${half}"/>
                </parallel>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>clean-dist</id>
            <phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target><delete dir="${dist}"/></target>
            </configuration>
          </execution>
          <execution>
            <id>dist</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <copy file="${project.build.directory}/lightraft.jar.original" tofile="${dist}/lib/lightraft.jar"/>
                <copy todir="${dist}"><fileset dir="src/main/dist"/></copy>
                <chmod dir="${dist}/bin" includes="*" perm="755"/>
                <tar destfile="${dist}-${project.version}.tar.gz" compression="gzip">
                  <tarfileset dir="${dist}" prefix="lightraft-${project.version}" excludes="bin/*"/>
                  <tarfileset dir="${dist}" prefix="lightraft-${project.version}" includes="bin/*" filemode="755"/>
                </tar>
              </target>
            </configuration>
          </execution>
          <!-- lightraft-jdbc: some of this project's classes with their own pom, so that applications get one jar
               and none of the server's dependencies. A module would need a parent above this pom. -->
          <execution>
            <id>driver</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <copy file="src/main/jdbc/pom.xml" tofile="${driver}.pom" overwrite="true">
                  <filterset><filter token="version" value="${project.version}"/></filterset>
                </copy>
                <jar destfile="${driver}.jar" basedir="${project.build.outputDirectory}" includes="io/lightraft/jdbc/**">
                  <fileset dir="src/main/jdbc" includes="META-INF/**"/>
                  <manifest>
                    <attribute name="Automatic-Module-Name" value="io.lightraft.jdbc"/>
                    <attribute name="Implementation-Title" value="Lightraft JDBC"/>
                    <attribute name="Implementation-Version" value="${project.version}"/>
                  </manifest>
                </jar>
              </target>
            </configuration>
          </execution>
          <!-- lightraft-spring-boot-starter, in the same way: a node's classes, without the server's classes, and
               without its settings, which would become the application's. -->
          <execution>
            <id>starter</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <copy file="src/main/starter/pom.xml" tofile="${starter}.pom" overwrite="true">
                  <filterset>
                    <filter token="version" value="${project.version}"/>
                    <filter token="boot" value="${project.parent.version}"/>
                    <filter token="sqlite" value="${sqlite-jdbc.version}"/>
                    <filter token="tomcat" value="${tomcat.version}"/>
                    <filter token="okhttp" value="${okhttp.version}"/>
                  </filterset>
                </copy>
                <jar destfile="${starter}.jar">
                  <fileset dir="${project.build.outputDirectory}" includes="io/lightraft/**">
                    <exclude name="io/lightraft/jdbc/**"/>
                    <exclude name="io/lightraft/Lightraft.class"/>
                    <exclude name="io/lightraft/app/Launcher*.class"/>
                    <exclude name="io/lightraft/app/TrainingRun.class"/>
                    <exclude name="io/lightraft/app/ManagementConfiguration.class"/>
                    <exclude name="io/lightraft/app/offline/**"/>
                    <exclude name="io/lightraft/app/remote/**"/>
                  </fileset>
                  <fileset dir="src/main/resources" includes="openapi.yaml"/>
                  <fileset dir="src/main/starter" includes="META-INF/**"/>
                  <manifest>
                    <attribute name="Automatic-Module-Name" value="io.lightraft.embedded"/>
                    <attribute name="Implementation-Title" value="Lightraft Spring Boot Starter"/>
                    <attribute name="Implementation-Version" value="${project.version}"/>
                  </manifest>
                </jar>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>driver-documentation</id>
            <phase>install</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <jar destfile="${driver}-sources.jar" basedir="src/main/java" includes="io/lightraft/jdbc/**"/>
                <javadoc sourcepath="src/main/java" packagenames="io.lightraft.jdbc" destdir="${driver}-javadoc"
                         classpathref="maven.compile.classpath" encoding="UTF-8" windowtitle="Lightraft JDBC"
                         additionalparam="-quiet -Xdoclint:none" failonerror="true"/>
                <jar destfile="${driver}-javadoc.jar" basedir="${driver}-javadoc"/>
                <jar destfile="${starter}-sources.jar" basedir="src/main/java" includes="io/lightraft/**" excludes="io/lightraft/jdbc/**"/>
                <javadoc destdir="${starter}-javadoc" classpathref="maven.compile.classpath" encoding="UTF-8"
                         windowtitle="Lightraft Spring Boot Starter" additionalparam="-quiet -Xdoclint:none" failonerror="true">
                  <fileset dir="src/main/java" includes="io/lightraft/embedded/**"/>
                </javadoc>
                <jar destfile="${starter}-javadoc.jar" basedir="${starter}-javadoc"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Must follow the plugin above: it installs what that plugin builds in the same phase. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-install-plugin</artifactId>
        <executions>
          <execution>
            <id>driver</id>
            <phase>install</phase>
            <goals><goal>install-file</goal></goals>
            <configuration>
              <file>${driver}.jar</file>
              <pomFile>${driver}.pom</pomFile>
              <sources>${driver}-sources.jar</sources>
              <javadoc>${driver}-javadoc.jar</javadoc>
            </configuration>
          </execution>
          <execution>
            <id>starter</id>
            <phase>install</phase>
            <goals><goal>install-file</goal></goals>
            <configuration>
              <file>${starter}.jar</file>
              <pomFile>${starter}.pom</pomFile>
              <sources>${starter}-sources.jar</sources>
              <javadoc>${starter}-javadoc.jar</javadoc>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- *IT classes start the packaged jar as real processes. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <argLine>${native-access}</argLine>
          <systemPropertyVariables>
            <thorough>${thorough}</thorough>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>${native-access} ${test.jvmArguments}</argLine>
          <forkCount>${test.forks}</forkCount>
          <systemPropertyVariables>
            <thorough>${thorough}</thorough>
          </systemPropertyVariables>
          <includes>
            <include>**/*Test.java</include>
            <include>**/*Tests.java</include>
          </includes>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Runs everything: ./mvnw verify -Pthorough. Naming tests with -Dtest= also activates it. -->
    <profile>
      <id>thorough</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <excludedGroups/>
        <thorough>true</thorough>
        <test.jvmArguments/>
        <!-- Long simulations leave no processor idle. -->
        <test.forks>2</test.forks>
        <format.since>NONE</format.since>
      </properties>
    </profile>
    <profile>
      <id>without-git</id>
      <activation>
        <file>
          <missing>${basedir}/.git</missing>
        </file>
      </activation>
      <properties>
        <format.since>NONE</format.since>
      </properties>
    </profile>
  </profiles>
</project>

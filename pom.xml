<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.1</version>
    <relativePath/>
  </parent>

  <groupId>io.lightraft</groupId>
  <artifactId>lightraft-parent</artifactId>
  <version>1.0.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Lightraft Parent</name>
  <description>SQLite, replicated with Raft, for the JVM</description>

  <!-- Empty, or Spring Boot's would be inherited. Maven Central needs all four. -->
  <url/>
  <licenses><license/></licenses>
  <developers><developer/></developers>
  <scm><connection/><developerConnection/><url/></scm>

  <!-- Modules after src/cli don't delay spring-boot:run. -->
  <modules>
    <module>src/testing</module>
    <module>src/raft</module>
    <module>src/node</module>
    <module>src/sqlite</module>
    <module>src/driver</module>
    <module>src/adapters</module>
    <module>src/engine</module>
    <module>src/backup</module>
    <module>src/importer</module>
    <module>src/server</module>
    <module>src/cli</module>
    <module>src/sqlite-jdbc</module>
    <module>src/starter</module>
    <module>src/it</module>
    <module>src/lint</module>
  </modules>

  <properties>
    <java.version>25</java.version>
    <okhttp.version>5.5.1</okhttp.version>
    <sqlite-jdbc.version>3.55.0.0</sqlite-jdbc.version>
    <night-config.version>3.8.3</night-config.version>
    <picocli.version>4.7.7</picocli.version>
    <jline.version>4.7.1</jline.version>
    <fastcsv.version>4.4.1</fastcsv.version>
    <re2j.version>1.9</re2j.version>
    <aws-sdk.version>2.61.10</aws-sdk.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <!-- The last CodeMirror series that needs no bundler. -->
    <codemirror.version>5.65.19</codemirror.version>
    <uplot.version>1.6.30</uplot.version>
    <archunit.version>1.5.1</archunit.version>
    <error-prone.version>2.54.0</error-prone.version>
    <nullaway.version>0.14.4</nullaway.version>

    <root>${maven.multiModuleProjectDirectory}</root>
    <jars>${root}/target</jars>
    <!-- Only src/cli runs. -->
    <spring-boot.run.skip>true</spring-boot.run.skip>
    <!-- sqlite-jdbc loads a library, which Java warns about unless it is allowed. -->
    <native-access>--enable-native-access=ALL-UNNAMED</native-access>
    <!-- Packages that the Javadoc leaves out. -->
    <javadoc.packages/>

    <!-- ./mvnw verify skips slow tests, and those that a busy machine can fail. The profile "thorough" runs them. -->
    <excludedGroups>thorough,timing</excludedGroups>
    <!-- Whether generated tests try all of their seeds, or a few. -->
    <thorough>false</thorough>
    <!-- Most tests end before the JVM's C2 compiler pays off. -->
    <test.compiler>-XX:TieredStopAtLevel=1</test.compiler>
    <!-- Test classes must not wait for each other's tasks in the common pool. -->
    <test.commonPool>16</test.commonPool>
    <!-- Each module's tests share one JVM: see junit-platform.properties in src/testing. The sizes avoid full collections,
         which pause all of them. Only Linux knows the last option. The zone has summer time, because UTC would hide
         wrong conversions. -->
    <argLine>${native-access} ${test.compiler} -XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC -Xms1500m -Xmn512m
      -XX:MetaspaceSize=256m -Djava.util.concurrent.ForkJoinPool.common.parallelism=${test.commonPool}
      -Duser.timezone=Europe/Berlin -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages</argLine>
    <!-- A named test is in only one of the modules. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>
    <!-- The tests of a module that open ports or start nodes. They run in ./mvnw verify, after packaging. -->
    <integration.tests>**/*IT.java</integration.tests>

    <!-- Nothing is published before src/it has passed. -->
    <deployAtEnd>true</deployAtEnd>

    <skipTests>false</skipTests>
    <unit.skip>${skipTests}</unit.skip>
    <skipITs>${skipTests}</skipITs>
    <!-- Error Prone takes longer than the tests of ./mvnw verify. The profile "lint" runs it. -->
    <lint.skip>true</lint.skip>
    <!-- The checks that are off are a matter of taste. -->
    <error-prone>-Xplugin:ErrorProne -Xep:ArrayRecordComponent:OFF -Xep:AssignmentExpression:OFF
      -Xep:BoxingComparator:OFF -Xep:ByteBufferBackingArray:OFF -Xep:ExposedPrivateType:OFF
      -Xep:FutureReturnValueIgnored:OFF -Xep:IfChainToSwitch:OFF -Xep:ImmutableEnumChecker:OFF
      -Xep:InlineFormatString:OFF -Xep:InlineMeSuggester:OFF -Xep:JavaLangClash:OFF -Xep:JavaUtilDate:OFF
      -Xep:ListRemoveAmbiguous:OFF -Xep:MixedMutabilityReturnType:OFF -Xep:OperatorPrecedence:OFF
      -Xep:RefactorSwitch:OFF -Xep:ReferenceEquality:OFF -Xep:SameNameButDifferent:OFF -Xep:StatementSwitchToExpressionSwitch:OFF
      -Xep:StaticAssignmentOfThrowable:OFF -Xep:StringSplitter:OFF -Xep:ThreadPriorityCheck:OFF
      -Xep:UnnamedVariable:OFF -Xep:UnnecessaryLambda:OFF</error-prone>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>bom</artifactId>
        <version>${aws-sdk.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- The SDK sends its requests with OkHttp, so it needs none of its own HTTP clients. -->
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>s3</artifactId>
        <version>${aws-sdk.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>sts</artifactId>
        <version>${aws-sdk.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- JUnit, AssertJ and Awaitility, in the versions that Boot tests together. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <sourceDirectory>main/java</sourceDirectory>
    <testSourceDirectory>test/java</testSourceDirectory>
    <resources><resource><directory>main/resources</directory></resource></resources>
    <testResources><testResource><directory>test/resources</directory></testResource></testResources>
    <directory>${root}/target/modules/${project.artifactId}</directory>
    <plugins>
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <inherited>false</inherited>
        <configuration>
          <filesets><fileset><directory>${jars}</directory></fileset></filesets>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>build-machine</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                  <message>Lightraft needs Maven 3.10 or newer; ./mvnw brings one along.</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>Lightraft needs a JDK 25 or newer; JAVA_HOME names the one to use.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Test libraries bring annotation processors that nothing here needs. -->
          <proc>none</proc>
          <compilerArgs>
            <!-- classfile: annotations of optional libraries. Only lint fails on a warning: a new JDK brings new ones. -->
            <arg>-Xlint:all,-classfile,-serial</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <!-- One formatter, so nobody argues about formatting: ./mvnw spotless:apply. .ci/run checks it. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <includes>
              <include>main/java/**/*.java</include>
              <include>test/java/**/*.java</include>
            </includes>
            <palantirJavaFormat>
              <version>2.103.0</version>
            </palantirJavaFormat>
            <removeUnusedImports/>
          </java>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <skipTests>${unit.skip}</skipTests>
          <excludes>
            <exclude>**/*$*</exclude>
            <exclude>${integration.tests}</exclude>
          </excludes>
          <workingDirectory>${root}</workingDirectory>
          <systemPropertyVariables>
            <thorough>${thorough}</thorough>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <includes>
            <include>${integration.tests}</include>
          </includes>
          <workingDirectory>${root}</workingDirectory>
          <systemPropertyVariables>
            <thorough>${thorough}</thorough>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${jars}</outputDirectory>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <!-- Publishes poms without a parent, so that the driver's users don't download Spring Boot's. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>flatten</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <flattenedPomFilename>published.pom</flattenedPomFilename>
              <pomElements>
                <name>expand</name>
                <description>expand</description>
                <url>expand</url>
                <developers>expand</developers>
                <scm>expand</scm>
                <profiles>remove</profiles>
              </pomElements>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Sources and Javadoc are built only for install and deploy, so installing moves behind them. -->
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
        <executions>
          <execution>
            <phase>install</phase>
            <goals><goal>jar-no-fork</goal></goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <executions>
          <execution>
            <phase>install</phase>
            <goals><goal>jar</goal></goals>
            <configuration>
              <doclint>none</doclint>
              <quiet>true</quiet>
              <legacyMode>true</legacyMode>
              <detectOfflineLinks>false</detectOfflineLinks>
              <excludePackageNames>${javadoc.packages}</excludePackageNames>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <executions>
          <execution>
            <id>default-install</id>
            <phase>none</phase>
          </execution>
          <execution>
            <id>with-documentation</id>
            <goals><goal>install</goal></goals>
          </execution>
        </executions>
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
        <test.compiler/>
      </properties>
    </profile>
    <!-- mvnw selects it for spring-boot:run. Nodes load classes while they run, and other builds delete theirs. -->
    <profile>
      <id>run</id>
      <build>
        <directory>${root}/target/run/${project.artifactId}</directory>
      </build>
    </profile>
    <!-- Signs what is deployed, as Maven Central demands. This runs after the sources and the Javadoc are built. -->
    <profile>
      <id>central</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <executions>
              <execution>
                <phase>install</phase>
                <goals><goal>sign</goal></goals>
                <configuration>
                  <skip>${maven.deploy.skip}</skip>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>lint</id>
      <properties>
        <lint.skip>false</lint.skip>
      </properties>
      <build>
        <!-- Lint runs beside the tests, and the compiler deletes classes before it writes them again. -->
        <directory>${root}/target/lint/${project.artifactId}</directory>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <!-- Error Prone for the tests. src/lint checks the main code. -->
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-Werror</arg>
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>${error-prone} -Xep:AddressSelection:OFF -Xep:CanonicalDuration:OFF -Xep:EnumOrdinal:OFF
                      -Xep:JdkObsolete:OFF -Xep:MissingSummary:OFF -Xep:StringConcatToTextBlock:OFF</arg>
                  </compilerArgs>
                  <annotationProcessorPaths>
                    <path>
                      <groupId>com.google.errorprone</groupId>
                      <artifactId>error_prone_core</artifactId>
                      <version>${error-prone.version}</version>
                    </path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- For a module whose published jar also contains unpublished modules: src/adapters and src/server. -->
    <profile>
      <id>combined-jar</id>
      <activation>
        <file><exists>${basedir}/main/assembly/jar.xml</exists></file>
      </activation>
      <build>
        <!-- Only the complete jar is named after the artifact. -->
        <finalName>module</finalName>
        <plugins>
          <plugin>
            <artifactId>maven-jar-plugin</artifactId>
            <configuration>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-assembly-plugin</artifactId>
            <executions>
              <execution>
                <id>combined-jar</id>
                <phase>package</phase>
                <goals><goal>single</goal></goals>
                <configuration>
                  <!-- Also in builds that skip the distribution. -->
                  <skipAssembly>false</skipAssembly>
                  <descriptors><descriptor>main/assembly/jar.xml</descriptor></descriptors>
                  <outputDirectory>${jars}</outputDirectory>
                  <finalName>${project.artifactId}-${project.version}</finalName>
                  <!-- Makes this jar the main artifact, which the plugin reports as a warning. -->
                  <appendAssemblyId>false</appendAssemblyId>
                  <archive>
                    <manifest>
                      <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
                    </manifest>
                    <manifestEntries>
                      <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
                    </manifestEntries>
                  </archive>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <!-- Adds the parts' sources after compiling, for the source and Javadoc jars. -->
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>verify</phase>
                <goals><goal>add-source</goal></goals>
                <configuration>
                  <sources>${parts.sources}</sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

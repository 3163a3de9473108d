<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.quorate</groupId>
  <artifactId>quorate</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>Quorate</name>
  <description>A durable store that speaks the Redis protocol</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <!-- Each module has one reason to change and keeps one heavy library to itself. -->
  <modules>
    <module>base</module>
    <module>lua</module>
    <module>commands</module>
    <module>replication</module>
    <module>core</module>
    <module>storage</module>
    <module>verify</module>
    <module>sim</module>
    <module>server</module>
    <module>spark</module>
    <module>bench</module>
    <module>doctor</module>
    <module>client</module>
    <module>cli</module>
    <module>tools</module>
    <module>jobs</module>
    <module>examples/packages/java</module>
    <module>examples/daily-report</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Fixed, so that the same sources always give identical jars. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- The commit that `quorate version` shows. ./quorate sets it. -->
    <quorate.commit/>
    <!-- A commit whose files the formatter need not look at. ./quorate test sets it. -->
    <quorate.formatted>NONE</quorate.formatted>
    <!-- The tests to run, as an expression of JUnit's tags. ./quorate test sets it for its level. The modules on
         Spark have their own: the soak group `batch` runs all their tests. -->
    <quorate.tags/>
    <quorate.spark.tags/>
    <quorate.module.tags>${quorate.tags}</quorate.module.tags>
    <!-- The time-out of a test without @Timeout, and of its set-up. It is for tests that hang, so it has to hold on a
         busy machine with two cores. -->
    <quorate.timeout>20m</quorate.timeout>
    <!-- The jars of earlier releases. -->
    <quorate.released>${maven.multiModuleProjectDirectory}/cli/src/test/resources/released</quorate.released>
    <!-- The second level of tests turns the check of the API on. -->
    <japicmp.skip>true</japicmp.skip>
    <!-- Where the profile `tarball` collects files for dist/package. -->
    <quorate.parts>${maven.multiModuleProjectDirectory}/target/parts</quorate.parts>

    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <commons-math.version>3.6.1</commons-math.version>
    <errorprone.version>2.54.0</errorprone.version>
    <!-- Changes to Error Prone's default checks. Some are off: the text that it takes for HTML is Markdown; the
         one-line comment of a record or method may begin with @return; records with arrays are never compared;
         a TreeMap in a signature states that the entries are ordered; a method may return List.of() early,
         since callers do not change results. -->
    <errorprone.checks>-Xep:MissingSummary:OFF -Xep:EscapedEntity:OFF -Xep:UnescapedEntity:OFF -Xep:AvoidCommonTypeNames:OFF -Xep:ArrayRecordComponent:OFF -Xep:OperatorPrecedence:OFF -Xep:NonApiType:OFF -Xep:MixedMutabilityReturnType:OFF</errorprone.checks>
    <!-- Fields that picocli fills by injection. Its @Option fields are not among them: an option that is not
         given is null, so such a field needs an initial value or @Nullable. -->
    <nullaway.filled.fields>picocli.CommandLine.Mixin,picocli.CommandLine.Parameters,picocli.CommandLine.ParentCommand,picocli.CommandLine.Spec</nullaway.filled.fields>
    <!-- That of Spark, so that a test can run both in one JVM. -->
    <datasketches.version>6.2.0</datasketches.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jackson.version>2.23.1</jackson.version>
    <jazzer.version>0.30.0</jazzer.version>
    <jedis.version>8.0.2</jedis.version>
    <jmh.version>1.37</jmh.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <lettuce.version>7.9.0.RELEASE</lettuce.version>
    <netty.version>4.2.22.Final</netty.version>
    <zstd.version>1.6.0-3</zstd.version>
    <nullaway.version>0.14.4</nullaway.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>
    <picocli.version>4.7.7</picocli.version>
    <pitest.version>1.31.0</pitest.version>
    <pitest-junit.version>1.2.3</pitest-junit.version>
    <prometheus.version>1.10.0</prometheus.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <slf4j.version>2.0.20</slf4j.version>
    <aws.version>2.61.10</aws.version>
    <uplot.version>1.6.30</uplot.version>
    <!-- The oldest Spark that the connector supports, and the newest, which the jobs bring along. -->
    <spark.version>4.1.4</spark.version>
    <spark.jobs.version>4.3.0</spark.jobs.version>
    <typesafe-config.version>1.4.10</typesafe-config.version>

    <!-- Flags of every JVM that runs Quorate's code; ./quorate sets the same two. Netty and RocksDB load native
         libraries, and Netty allocates its memory through Unsafe. Without the flags, JDK 25 prints warnings, or
         Netty works without Unsafe. -->
    <quorate.jvm.flags>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</quorate.jvm.flags>
    <!-- Most tests run their code too briefly for the optimizing compiler to pay off. Only Linux has huge pages. -->
    <quorate.brief.flags>-Xmx768m -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=160m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages</quorate.brief.flags>
    <quorate.test.flags>${quorate.brief.flags} -XX:+UseSerialGC</quorate.test.flags>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-base</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-base</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-lua</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-commands</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-commands</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-replication</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-replication</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-core</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-storage</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-verify</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-sim</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-server</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-spark</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-bench</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-doctor</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-client</artifactId>
        <version>${project.version}</version>
      </dependency>

      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.apache.datasketches</groupId>
        <artifactId>datasketches-java</artifactId>
        <version>${datasketches.version}</version>
      </dependency>
      <dependency>
        <groupId>com.typesafe</groupId>
        <artifactId>config</artifactId>
        <version>${typesafe-config.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-exposition-textformats</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <dependency>
        <groupId>io.lettuce</groupId>
        <artifactId>lettuce-core</artifactId>
        <version>${lettuce.version}</version>
      </dependency>
      <dependency>
        <groupId>redis.clients</groupId>
        <artifactId>jedis</artifactId>
        <version>${jedis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-math3</artifactId>
        <version>${commons-math.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rocksdb</groupId>
        <artifactId>rocksdbjni</artifactId>
        <version>${rocksdb.version}</version>
      </dependency>
      <!-- The S3 client and ArchUnit log through slf4j. One version, and java.util.logging
           behind it, as everywhere else. -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- Dependencies of every module. -->
  <dependencies>
    <dependency>
      <!-- `provided`: only the compiler reads the annotations. -->
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>${jspecify.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>${assertj.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <version>${awaitility.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <version>${archunit.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <version>${slf4j.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <!-- Wall: programs that use the Java API of the last release still compile and link. Each module with an API
             names its classes; docs/start/install.md lists them for users. -->
        <plugin>
          <groupId>com.github.siom79.japicmp</groupId>
          <artifactId>japicmp-maven-plugin</artifactId>
          <version>1.1.0</version>
          <configuration>
            <oldVersion>
              <file>
                <path>${quorate.released}/level-15/${project.artifactId}.jar</path>
              </file>
            </oldVersion>
            <parameter>
              <onlyModified>true</onlyModified>
              <includeExclusively>true</includeExclusively>
              <ignoreMissingOldVersion>false</ignoreMissingOldVersion>
              <breakBuildOnBinaryIncompatibleModifications>true</breakBuildOnBinaryIncompatibleModifications>
              <breakBuildOnSourceIncompatibleModifications>true</breakBuildOnSourceIncompatibleModifications>
              <skipHtmlReport>true</skipHtmlReport>
              <skipXmlReport>true</skipXmlReport>
              <skipMarkdownReport>true</skipMarkdownReport>
            </parameter>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>cmp</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <!-- Wall: the build needs JDK 25, and fails with a message if there is none. ./quorate searches first and
           has a better message. -->
      <plugin>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[25,26)</version>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!-- Wall: versions of the build tools, and dependencies. -->
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>tools-and-dependencies</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                </requireMavenVersion>
                <requireJavaVersion>
                  <!-- Maven itself has to run on JDK 25, not only the toolchain: on an older JDK, the formatter
                       rejects new syntax. -->
                  <version>[25,26)</version>
                  <message>Maven must run on JDK 25: use ./quorate test, or set JAVA_HOME.</message>
                </requireJavaVersion>
                <banDuplicatePomDependencyVersions/>
                <dependencyConvergence/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <!-- javac runs inside Maven's JVM: a separate javac for the sources and the tests of each module
               takes twice the time. .mvn/jvm.config gives Error Prone access to the compiler's internals. -->
          <fork>false</fork>
        </configuration>
      </plugin>

      <!-- Wall: forbidden calls in all modules (default locale, charset and time zone; JDK internals). The core
           and `sim` have an additional list, base/src/forbidden/signatures.txt. -->
      <plugin>
        <groupId>de.thetaphi</groupId>
        <artifactId>forbiddenapis</artifactId>
        <version>3.11</version>
        <executions>
          <execution>
            <id>wrong-everywhere</id>
            <phase>process-classes</phase>
            <goals>
              <goal>check</goal>
            </goals>
            <configuration>
              <bundledSignatures>
                <bundledSignature>jdk-unsafe</bundledSignature>
                <bundledSignature>jdk-non-portable</bundledSignature>
              </bundledSignatures>
              <suppressAnnotations>
                <suppressAnnotation>**.NonPortable</suppressAnnotation>
              </suppressAnnotations>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <argLine>${quorate.test.flags} ${quorate.jvm.flags}</argLine>
          <groups>${quorate.module.tags}</groups>
          <trimStackTrace>false</trimStackTrace>
          <systemPropertyVariables>
            <!-- The root of the repository, where tests look for files. -->
            <quorate.root>${maven.multiModuleProjectDirectory}</quorate.root>
            <!-- QuorateCluster begins with 64 partitions, unless a test sets initial-partitions. -->
            <quorate.spread>true</quorate.spread>
            <!-- For NoBugs, which fails a test if one of its nodes has written to QUORATE_BUG_FILE. -->
            <junit.jupiter.extensions.autodetection.enabled>true</junit.jupiter.extensions.autodetection.enabled>
            <junit.jupiter.execution.timeout.default>${quorate.timeout}</junit.jupiter.execution.timeout.default>
            <junit.jupiter.execution.timeout.mode>disabled_on_debug</junit.jupiter.execution.timeout.mode>
            <junit.jupiter.execution.timeout.threaddump.enabled>true</junit.jupiter.execution.timeout.threaddump.enabled>
          </systemPropertyVariables>
          <environmentVariables>
            <QUORATE_BUG_FILE>${project.build.directory}/node-bugs.log</QUORATE_BUG_FILE>
          </environmentVariables>
        </configuration>
      </plugin>

      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <archive>
            <manifest>
              <!-- `quorate version` reads Implementation-Version. -->
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
        </configuration>
      </plugin>

      <!-- `mvn install` puts the sources beside each jar. Not at `package`, which ./quorate runs before a command. -->
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
        <version>3.5.0</version>
        <executions>
          <execution>
            <id>sources</id>
            <phase>verify</phase>
            <goals>
              <goal>jar-no-fork</goal>
            </goals>
          </execution>
        </executions>
      </plugin>

      <!-- Wall: formatting. To format all sources: ./quorate mvn -q spotless:apply. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <ratchetFrom>${quorate.formatted}</ratchetFrom>
            <palantirJavaFormat>
              <version>${palantir-java-format.version}</version>
              <style>PALANTIR</style>
              <!-- The formatter does not support Markdown comments (///), so it must not change them. -->
              <formatJavadoc>false</formatJavadoc>
            </palantirJavaFormat>
          </java>
        </configuration>
        <executions>
          <execution>
            <phase>verify</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- In a soak group, one test may take hours. -->
    <profile>
      <id>soak</id>
      <activation>
        <property>
          <name>quorate.soak</name>
          <value>true</value>
        </property>
      </activation>
      <properties>
        <quorate.timeout>24h</quorate.timeout>
      </properties>
    </profile>

    <!-- The four modules of the core. -->
    <profile>
      <id>pure</id>
      <activation>
        <file>
          <exists>${basedir}/src/main/java/io/quorate/core</exists>
        </file>
      </activation>
      <properties>
        <!-- LibrariesStoryTest holds three nodes, each with several copies of 34 MiB of libraries. -->
        <quorate.test.flags>${quorate.brief.flags} -Xms512m -Xmx1500m -XX:+UseParallelGC</quorate.test.flags>
      </properties>

      <build>
        <plugins>
          <!-- Two test classes at a time: the core has no threads and no static state. Not set in a resource, which
               the jar of tests would carry into other modules. -->
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <properties>
                <configurationParameters>
                  junit.jupiter.execution.parallel.enabled = true
                  junit.jupiter.execution.parallel.mode.classes.default = concurrent
                  junit.jupiter.execution.parallel.config.strategy = fixed
                  junit.jupiter.execution.parallel.config.fixed.parallelism = 2
                </configurationParameters>
              </properties>
            </configuration>
          </plugin>

          <!-- Fixtures, and contract tests of the ports: `storage` runs them on real implementations, and `sim` on
               simulated ones. -->
          <plugin>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <goals>
                  <goal>test-jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>

          <!-- Wall: no library that could introduce a thread or a clock. -->
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>no-dependencies</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <bannedDependencies>
                      <excludes>
                        <exclude>*</exclude>
                      </excludes>
                      <includes>
                        <include>io.quorate</include>
                        <include>org.jspecify:jspecify</include>
                        <include>*:*:*:*:test</include>
                      </includes>
                    </bannedDependencies>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>

          <!-- Wall: no calls that make two runs with the same seed differ. -->
          <plugin>
            <groupId>de.thetaphi</groupId>
            <artifactId>forbiddenapis</artifactId>
            <executions>
              <execution>
                <id>pure</id>
                <phase>process-classes</phase>
                <goals>
                  <goal>check</goal>
                </goals>
                <configuration>
                  <bundledSignatures>
                    <bundledSignature>jdk-system-out</bundledSignature>
                  </bundledSignatures>
                  <signaturesFiles>
                    <signaturesFile>${project.basedir}/../base/src/forbidden/signatures.txt</signaturesFile>
                  </signaturesFiles>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Wall: warnings of javac, Error Prone and NullAway are errors. Linting takes five times as long as compiling,
         so it has folders of its own, and can run beside the tests. -->
    <profile>
      <id>lint</id>
      <properties>
        <enforcer.skip>true</enforcer.skip>
        <forbiddenapis.skip>true</forbiddenapis.skip>
      </properties>
      <build>
        <directory>${project.basedir}/target/lint</directory>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <failOnWarning>true</failOnWarning>
              <compilerArgs>
                <!-- Disabled warnings: classfile and path (about third-party jars), options and processing (about
                     the way Maven calls javac), serial (no exception is ever serialized), this-escape (any
                     constructor that passes on a callback), overloads (any two overloads that take a lambda). -->
                <arg>-Xlint:all,-classfile,-options,-overloads,-path,-processing,-serial,-this-escape</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <!-- A single argument, so it has to be on one line. Generated sources (JMH's) are not checked. -->
                <arg>-Xplugin:ErrorProne -XepExcludedPaths:.*/target/lint/generated-.* -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true -XepOpt:NullAway:ExcludedFieldAnnotations=${nullaway.filled.fields} -XepOpt:NullAway:CustomInitializerAnnotations=org.openjdk.jmh.annotations.Setup ${errorprone.checks}</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- The build of ./quorate before it runs a command: no tests and no checks. It has folders of its own, because
         its jars of tests are empty. -->
    <profile>
      <id>quick</id>
      <activation>
        <property>
          <name>quick</name>
        </property>
      </activation>
      <properties>
        <enforcer.skip>true</enforcer.skip>
        <forbiddenapis.skip>true</forbiddenapis.skip>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
      <build>
        <directory>${project.basedir}/target/quick</directory>
        <plugins>
          <plugin>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testResources</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <!-- Not maven.test.skip: other modules could then not resolve the core's jars of tests, which are empty here. -->
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- The fuzzer, used only by ./quorate fuzz. It runs the test classes named ...Fuzz. -->
    <profile>
      <id>fuzz</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>fuzzer</id>
                <phase>validate</phase>
                <inherited>false</inherited>
                <goals>
                  <goal>copy</goal>
                </goals>
                <configuration>
                  <artifactItems>
                    <artifactItem>
                      <groupId>com.code-intelligence</groupId>
                      <artifactId>jazzer</artifactId>
                      <version>${jazzer.version}</version>
                    </artifactItem>
                    <artifactItem>
                      <groupId>com.code-intelligence</groupId>
                      <artifactId>jazzer-api</artifactId>
                      <version>${jazzer.version}</version>
                    </artifactItem>
                  </artifactItems>
                  <outputDirectory>${project.build.directory}/fuzz/lib</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

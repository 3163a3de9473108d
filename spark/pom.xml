<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>quorate-spark</artifactId>
  <name>Quorate connector for Spark</name>
  <description>Reads and writes tables of Quorate with Apache Spark</description>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <!-- Tests run nodes in their own process, and nodes need Java 25. -->
    <maven.compiler.testRelease>25</maven.compiler.testRelease>
    <quorate.module.tags>${quorate.spark.tags}</quorate.module.tags>
    <hadoop.version>3.5.0</hadoop.version>
    <!-- The Hadoop that the oldest Spark comes with. -->
    <hadoop.oldest.version>3.4.2</hadoop.oldest.version>
  </properties>

  <!-- The Hadoop of Spark 4.1 opens no file on Java 25, and the tests of streams need checkpoints.
       OldestSparkTest runs that Hadoop, on Java 17. -->
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.apache.hadoop</groupId>
        <artifactId>hadoop-client-api</artifactId>
        <version>${hadoop.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.hadoop</groupId>
        <artifactId>hadoop-client-runtime</artifactId>
        <version>${hadoop.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-client</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.spark</groupId>
      <artifactId>spark-sql_2.13</artifactId>
      <version>${spark.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-server</artifactId>
      <scope>test</scope>
      <!-- Spark keeps its own Jackson. -->
      <exclusions>
        <exclusion>
          <groupId>com.fasterxml.jackson.core</groupId>
          <artifactId>jackson-core</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-base</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- Named here, so that the nodes keep their RocksDB when the tests exchange Spark, which has an older one. -->
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>com.github.siom79.japicmp</groupId>
        <artifactId>japicmp-maven-plugin</artifactId>
        <configuration>
          <parameter>
            <includes>
              <include>io.quorate.spark</include>
            </includes>
          </parameter>
        </configuration>
      </plugin>
      <!-- target/quorate-spark-all.jar, the one jar for spark-submit. Its libraries are relocated, because Spark or the
           application may have other versions of them. -->
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${project.basedir}/target/quorate-spark-all.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <includes>
                  <include>io.quorate:*</include>
                  <include>io.lettuce:*</include>
                  <include>io.projectreactor:*</include>
                  <include>org.reactivestreams:*</include>
                  <include>redis.clients.authentication:*</include>
                  <include>io.netty:netty-buffer</include>
                  <include>io.netty:netty-codec-base</include>
                  <include>io.netty:netty-codec-dns</include>
                  <include>io.netty:netty-common</include>
                  <include>io.netty:netty-handler</include>
                  <include>io.netty:netty-resolver</include>
                  <include>io.netty:netty-resolver-dns</include>
                  <include>io.netty:netty-transport</include>
                  <include>io.netty:netty-transport-native-unix-common</include>
                </includes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/io.netty.versions.properties</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/versions/**</exclude>
                    <exclude>META-INF/services/*javax*</exclude>
                    <exclude>META-INF/services/*blockhound*</exclude>
                    <exclude>META-INF/services/*micrometer*</exclude>
                  </excludes>
                </filter>
              </filters>
              <relocations>
                <relocation>
                  <pattern>io.lettuce.</pattern>
                  <shadedPattern>io.quorate.shaded.io.lettuce.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.netty.</pattern>
                  <shadedPattern>io.quorate.shaded.io.netty.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>reactor.</pattern>
                  <shadedPattern>io.quorate.shaded.reactor.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.reactivestreams.</pattern>
                  <shadedPattern>io.quorate.shaded.org.reactivestreams.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>redis.clients.authentication.</pattern>
                  <shadedPattern>io.quorate.shaded.redis.clients.authentication.</shadedPattern>
                </relocation>
              </relocations>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/NOTICE</resource>
                  <file>${project.basedir}/src/shaded/NOTICE</file>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The tests run too briefly for the optimizing compiler to pay off. -->
          <argLine>-Xmx1g -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:ReservedCodeCacheSize=160m ${quorate.jvm.flags} --add-opens=java.base/sun.util.calendar=ALL-UNNAMED</argLine>
          <!-- Spark logs through Log4j. -->
          <classpathDependencyExcludes>org.slf4j:slf4j-jdk14</classpathDependencyExcludes>
          <systemPropertyVariables>
            <quorate.spark.version>${spark.version}</quorate.spark.version>
            <quorate.hadoop.version>${hadoop.oldest.version}</quorate.hadoop.version>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <!-- The essential tests on the newest Spark, with the jar that users get. CI runs them only here. -->
          <execution>
            <id>newest-spark</id>
            <phase>integration-test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>essential</groups>
              <reportNameSuffix>newest-spark</reportNameSuffix>
              <classesDirectory>${project.basedir}/target/quorate-spark-all.jar</classesDirectory>
              <classpathDependencyScopeExclude>compile</classpathDependencyScopeExclude>
              <additionalClasspathDependencies>
                <additionalClasspathDependency>
                  <groupId>org.apache.spark</groupId>
                  <artifactId>spark-sql_2.13</artifactId>
                  <version>${spark.jobs.version}</version>
                </additionalClasspathDependency>
              </additionalClasspathDependencies>
              <systemPropertyVariables>
                <quorate.spark.version>${spark.jobs.version}</quorate.spark.version>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- For OldestSparkTest. A quick build runs no tests, and need not download these. -->
    <profile>
      <id>oldest-hadoop</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>oldest-hadoop</id>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>copy</goal>
                </goals>
                <configuration>
                  <artifactItems>
                    <artifactItem>
                      <groupId>org.apache.hadoop</groupId>
                      <artifactId>hadoop-client-api</artifactId>
                      <version>${hadoop.oldest.version}</version>
                    </artifactItem>
                    <artifactItem>
                      <groupId>org.apache.hadoop</groupId>
                      <artifactId>hadoop-client-runtime</artifactId>
                      <version>${hadoop.oldest.version}</version>
                    </artifactItem>
                  </artifactItems>
                  <outputDirectory>${project.basedir}/target/oldest-hadoop</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

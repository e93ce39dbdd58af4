<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>sensornet</groupId>
  <artifactId>peer</artifactId>
  <version>0.6.0</version>
  <packaging>jar</packaging>
  <name>Sensornet</name>
  <description>The distributed sensor log without a server.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
      <distribution>repo</distribution>
    </license>
  </licenses>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- The time of every entry of the jar, and that of the bill of materials: a constant, so that two builds of one
         commit are the same bytes. When the program was made is in version.properties: the commit's time. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <picocli.version>4.7.7</picocli.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <opencsv.version>5.12.0</opencsv.version>
    <commons-lang3.version>3.20.0</commons-lang3.version>
    <prometheus.version>1.10.0</prometheus.version>
    <angus.version>2.0.5</angus.version>
    <fastexcel.version>0.20.2</fastexcel.version>
    <hivemq.version>1.4.2</hivemq.version>
    <netty.version>4.1.140.Final</netty.version>
    <kafka.version>4.4.0</kafka.version>
    <junit.version>6.1.3</junit.version>
    <jazzer.version>0.30.0</jazzer.version>
    <!-- Few test JVMs run long enough for the optimising compiler to pay; .mvn/jvm.config does the same for Maven.
         It also turns off parallel streams, with which CycloneDX hands each small block of a jar to other threads. -->
    <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmn256m</argLine>
    <quick.processTests>${project.basedir}/config/quick-process-tests.txt</quick.processTests>
    <maven.test.skip>false</maven.test.skip>
    <skipTests>${maven.test.skip}</skipTests>
    <test.forks>3</test.forks>
    <longTests>**/NewsTest.java, **/DefectsTest.java, **/ForgedWordsTest.java, **/FuzzTest.java, **/HeardModelTest.java,
      **/HistoryCheckerTest.java, **/MakeCertsTest.java, **/PoisonTest.java, **/PolledModelTest.java, **/StoreCrashTest.java,
      **/LabWeekTest.java, **/TlsLinksTest.java, **/CrowdedAlarmTest.java, **/OldImportsTest.java, **/HalfHostTest.java,
      **/RealSeriesTest.java, **/SilenceLimitTest.java, **/OneJudgeTest.java, **/PastDecisionsTest.java,
      **/UploadAlarmTest.java, **/ImportIntoPeerTest.java, **/DamagedRowsTest.java, **/FastPathsTest.java, **/KeptColumnsTest.java,
      **/LinksTest.java, **/ScenarioPartialTest.java, **/ScenarioCatchUpTest.java, **/ScenarioDamageTest.java,
      **/ScenarioLogbookDamageTest.java, **/PastAlarmsTest.java, **/PastStaysTest.java, **/RepairTest.java, **/WorkbookCellsTest.java,
      **/LookingCommandsTest.java, **/DeliverySeedsTest.java</longTests>
    <longTests.skip>true</longTests.skip>
    <bridges.scope>provided</bridges.scope>
    <peer.bom>${project.build.directory}/bom.json</peer.bom>
    <git.commit.id.abbrev>unknown</git.commit.id.abbrev>
    <git.commit.time>unknown</git.commit.time>
  </properties>

  <dependencyManagement>
    <!-- What the libraries below bring along, where that is not the newest, or not the same for all of them. -->
    <dependencies>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-lang3</artifactId>
        <version>${commons-lang3.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>${picocli.version}</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <version>${logback.version}</version>
    </dependency>
    <dependency>
      <groupId>com.opencsv</groupId>
      <artifactId>opencsv</artifactId>
      <version>${opencsv.version}</version>
      <!-- For beans and SQL results, which nothing here uses: JarContentsIT follows every class that is used. -->
      <exclusions>
        <exclusion><groupId>commons-beanutils</groupId><artifactId>commons-beanutils</artifactId></exclusion>
        <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-collections4</artifactId></exclusion>
        <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-text</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-exposition-textformats</artifactId>
      <version>${prometheus.version}</version>
    </dependency>
    <dependency>
      <!-- Alarms by mail. -->
      <groupId>org.eclipse.angus</groupId>
      <artifactId>smtp</artifactId>
      <version>${angus.version}</version>
    </dependency>
    <dependency>
      <!-- Writes XLSX. -->
      <groupId>org.dhatim</groupId>
      <artifactId>fastexcel</artifactId>
      <version>${fastexcel.version}</version>
    </dependency>
    <dependency>
      <!-- Reads XLSX. -->
      <groupId>org.dhatim</groupId>
      <artifactId>fastexcel-reader</artifactId>
      <version>${fastexcel.version}</version>
    </dependency>
    <dependency>
      <!-- The QR code of a link to the page. -->
      <groupId>io.nayuki</groupId>
      <artifactId>qrcodegen</artifactId>
      <version>1.8.0</version>
    </dependency>
    <!-- For bridges, which are only in peer-bridges.jar. The scope provided keeps them out of peer.jar and its bill of materials;
         the shade plugin below names what goes into the other jar. -->
    <dependency>
      <groupId>com.hivemq</groupId>
      <artifactId>hivemq-mqtt-client</artifactId>
      <version>${hivemq.version}</version>
      <scope>${bridges.scope}</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <version>${kafka.version}</version>
      <scope>${bridges.scope}</scope>
      <!-- Compression in native code, for every platform. The bridge uses Java's own. -->
      <exclusions>
        <exclusion><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId></exclusion>
        <exclusion><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId></exclusion>
        <exclusion><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>${junit.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Compares the public types with those of earlier releases (PublicTypesIT). Its XML reports are not used. -->
      <groupId>com.github.siom79.japicmp</groupId>
      <artifactId>japicmp</artifactId>
      <version>0.27.0</version>
      <scope>test</scope>
      <exclusions>
        <exclusion><groupId>org.glassfish.jaxb</groupId><artifactId>jaxb-runtime</artifactId></exclusion>
        <exclusion><groupId>jakarta.activation</groupId><artifactId>jakarta.activation-api</artifactId></exclusion>
        <exclusion><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId></exclusion>
        <exclusion><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- Checks the layers of packages on the bytecode (ArchitectureTest). -->
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <version>1.5.1</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Coverage-guided fuzzing (sensornet/fuzz in the test tree), in processes of its own. -->
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer</artifactId>
      <version>${jazzer.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>peer</finalName>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>false</filtering>
        <excludes><exclude>version.properties</exclude></excludes>
      </resource>
      <resource>
        <!-- Only this one file is filtered: it carries the version and the git commit that the version option prints, and the commit's time. -->
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
        <includes><include>version.properties</include></includes>
      </resource>
      <resource>
        <!-- Which libraries are in the jar, under which licences. -->
        <directory>${project.basedir}</directory>
        <filtering>false</filtering>
        <includes><include>THIRD-PARTY.md</include></includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <pluginManagement>
      <plugins>
        <plugin>
          <!-- Not part of the build: mvn versions:display-dependency-updates says what is not current. -->
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>versions-maven-plugin</artifactId>
          <version>2.23.0</version>
          <configuration>
            <ruleSet>
              <ignoreVersions>
                <ignoreVersion>
                  <type>regex</type>
                  <version>(?i).*[-.](alpha|beta|b|rc|cr|m|ea|preview|snapshot)[-.]?\d*.*</version>
                </ignoreVersion>
              </ignoreVersions>
            </ruleSet>
          </configuration>
        </plugin>
        <!-- Nothing is installed or deployed; Maven binds them all the same, in versions of its own. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.21.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <id>what-this-build-is-made-with</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.8,)</version></requireMavenVersion>
                <requireJavaVersion><version>[17,)</version></requireJavaVersion>
                <requirePluginVersions/>
                <requireReleaseDeps/>
                <dependencyConvergence/>
                <bannedDependencies>
                  <message>The runtime libraries are fixed: another one needs a strong reason.</message>
                  <excludes>
                    <exclude>*:*:*:*:compile</exclude>
                    <exclude>*:*:*:*:runtime</exclude>
                  </excludes>
                  <includes>
                    <include>info.picocli:picocli</include>
                    <include>org.slf4j:slf4j-api</include>
                    <include>ch.qos.logback:logback-classic</include>
                    <include>ch.qos.logback:logback-core</include>
                    <include>com.opencsv:opencsv</include>
                    <include>org.apache.commons:commons-lang3</include>
                    <include>io.prometheus:prometheus-metrics-exposition-textformats</include>
                    <include>io.prometheus:prometheus-metrics-model</include>
                    <include>io.prometheus:prometheus-metrics-config</include>
                    <include>org.eclipse.angus:*</include>
                    <include>jakarta.mail:jakarta.mail-api</include>
                    <include>jakarta.activation:jakarta.activation-api</include>
                    <include>org.dhatim:*</include>
                    <include>com.github.rzymek:opczip</include>
                    <include>com.fasterxml:aalto-xml</include>
                    <include>org.codehaus.woodstox:stax2-api</include>
                    <include>org.apache.commons:commons-compress</include>
                    <include>commons-codec:commons-codec</include>
                    <include>commons-io:commons-io</include>
                    <include>io.nayuki:qrcodegen</include>
                  </includes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <!-- Deprecated adapters that keep the public classes of earlier releases working. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.6.1</version>
        <executions>
          <execution>
            <goals><goal>add-source</goal></goals>
            <configuration><sources><source>src/compat/java</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <proc>none</proc>
          <compilerArgs>
            <arg>-Xlint:all,-serial,-processing,-try</arg>
            <!-- Comments are checked wherever they are; none is demanded where a name says it all. -->
            <arg>-Xdoclint:all/private,-missing</arg>
            <!-- Java links each joined string of the other kind at its first use, with classes that it makes then: that costs a start and a
                 first election a good part of their time. -->
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>io.github.git-commit-id</groupId>
        <artifactId>git-commit-id-maven-plugin</artifactId>
        <version>9.2.0</version>
        <executions>
          <execution>
            <goals><goal>revision</goal></goals>
            <phase>initialize</phase>
          </execution>
        </executions>
        <configuration>
          <failOnNoGitDirectory>false</failOnNoGitDirectory>
          <failOnUnableToExtractRepoInfo>false</failOnUnableToExtractRepoInfo>
          <includeOnlyProperties>
            <includeOnlyProperty>git.commit.id.abbrev</includeOnlyProperty>
            <includeOnlyProperty>git.commit.time</includeOnlyProperty>
          </includeOnlyProperties>
          <!-- As Instant.parse reads it: a peer finds by it that its clock is not set. Of the commit, so that builds can be repeated. -->
          <dateFormat>yyyy-MM-dd'T'HH:mm:ss'Z'</dateFormat>
          <dateFormatTimeZone>UTC</dateFormatTimeZone>
          <verbose>false</verbose>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
        <configuration>
          <!-- Tests of links and of sensor programs mostly wait. -->
          <forkCount>${test.forks}</forkCount>
          <excludes>
            <!-- -Pfull runs these. -->
            <exclude>${longTests}</exclude>
          </excludes>
          <systemPropertyVariables>
            <!-- The tests write hundreds of keystores, whose passwords need not resist guessing. -->
            <keystore.pkcs12.keyPbeIterationCount>1</keystore.pkcs12.keyPbeIterationCount>
            <keystore.pkcs12.certPbeIterationCount>1</keystore.pkcs12.certPbeIterationCount>
            <keystore.pkcs12.macIterationCount>1</keystore.pkcs12.macIterationCount>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <!-- The bills of materials: target/bom.json of peer.jar and target/bom-bridges.json of peer-bridges.jar. In the jar, each
             is META-INF/sbom/application.cdx.json. -->
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals><goal>makeBom</goal></goals>
          </execution>
          <execution>
            <id>bridges</id>
            <phase>prepare-package</phase>
            <goals><goal>makeBom</goal></goals>
            <configuration>
              <outputName>bom-bridges</outputName>
              <includeProvidedScope>true</includeProvidedScope>
            </configuration>
          </execution>
        </executions>
        <configuration>
          <projectType>application</projectType>
          <outputFormat>json</outputFormat>
          <outputName>bom</outputName>
          <skipAttach>true</skipAttach>
          <includeBomSerialNumber>false</includeBomSerialNumber>
          <includeProvidedScope>false</includeProvidedScope>
          <includeSystemScope>false</includeSystemScope>
          <includeTestScope>false</includeTestScope>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <!-- Else a second build without clean would take the shaded jar of the first for the program alone. -->
          <forceCreation>true</forceCreation>
          <archive>
            <manifest><mainClass>sensornet.cli.PeerCommand</mainClass></manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <configuration>
          <createDependencyReducedPom>false</createDependencyReducedPom>
          <filters>
            <filter>
              <artifact>*:*</artifact>
              <excludes>
                <exclude>META-INF/*.SF</exclude>
                <exclude>META-INF/*.DSA</exclude>
                <exclude>META-INF/*.RSA</exclude>
                <exclude>META-INF/sbom/**</exclude>
                <exclude>META-INF/native-image/**</exclude>
                <exclude>META-INF/versions/*/module-info.class</exclude>
                <exclude>module-info.class</exclude>
                <!-- Pack200 and phonetic codes come along with the reader of XLSX, which needs neither. peer.jar has to stay under 10 MB. -->
                <exclude>org/apache/commons/compress/harmony/**</exclude>
                <exclude>org/apache/commons/codec/language/**</exclude>
              </excludes>
            </filter>
          </filters>
          <transformers>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
              <mainClass>sensornet.cli.PeerCommand</mainClass>
            </transformer>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
            <!-- Drops the copies of the libraries: META-INF/licenses has one text of each. -->
            <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer">
              <addHeader>false</addHeader>
            </transformer>
          </transformers>
        </configuration>
        <executions>
          <execution>
            <!-- First, because the other one replaces the program's own jar, which both begin with. -->
            <id>bridges</id>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/peer-bridges.jar</outputFile>
              <extraArtifacts>
                <extraArtifact>com.hivemq:hivemq-mqtt-client:${hivemq.version}</extraArtifact>
                <extraArtifact>com.google.dagger:dagger:2.42</extraArtifact>
                <extraArtifact>io.netty:netty-buffer:${netty.version}</extraArtifact>
                <extraArtifact>io.netty:netty-codec:${netty.version}</extraArtifact>
                <extraArtifact>io.netty:netty-common:${netty.version}</extraArtifact>
                <extraArtifact>io.netty:netty-handler:${netty.version}</extraArtifact>
                <extraArtifact>io.netty:netty-resolver:${netty.version}</extraArtifact>
                <extraArtifact>io.netty:netty-transport:${netty.version}</extraArtifact>
                <extraArtifact>io.netty:netty-transport-native-unix-common:${netty.version}</extraArtifact>
                <extraArtifact>io.reactivex.rxjava2:rxjava:2.2.21</extraArtifact>
                <extraArtifact>javax.inject:javax.inject:1</extraArtifact>
                <extraArtifact>org.apache.kafka:kafka-clients:${kafka.version}</extraArtifact>
                <extraArtifact>org.jctools:jctools-core:4.0.7</extraArtifact>
                <extraArtifact>org.jetbrains:annotations:26.1.0</extraArtifact>
                <extraArtifact>org.reactivestreams:reactive-streams:1.0.4</extraArtifact>
              </extraArtifacts>
              <filters combine.children="append">
                <filter>
                  <!-- It has a copy of some classes of JCTools, under other names. -->
                  <artifact>io.netty:netty-common</artifact>
                  <excludes><exclude>META-INF/maven/org.jctools/**</exclude></excludes>
                </filter>
                <filter>
                  <!-- What its classes were generated from. -->
                  <artifact>org.apache.kafka:kafka-clients</artifact>
                  <excludes><exclude>common/message/**</exclude></excludes>
                </filter>
              </filters>
              <transformers combine.children="append">
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/sbom/application.cdx.json</resource>
                  <file>${project.build.directory}/bom-bridges.json</file>
                </transformer>
              </transformers>
            </configuration>
          </execution>
          <execution>
            <id>peer</id>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <filters combine.children="append">
                <filter>
                  <artifact>${project.groupId}:${project.artifactId}</artifact>
                  <excludes>
                    <exclude>sensornet/bridge/**</exclude>
                    <exclude>META-INF/services/sensornet.cli.Subcommand</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers combine.children="append">
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/sbom/application.cdx.json</resource>
                  <file>${peer.bom}</file>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The Debian package, in pure Java. First what it contains that is made from other files. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.6.4</version>
        <executions>
          <execution>
            <id>package-texts</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>${project.basedir}/src/deb/PackageTexts.java</argument>
                <argument>${project.basedir}/CHANGELOG.md</argument>
                <argument>${project.build.directory}/peer-bridges.jar</argument>
                <argument>${project.build.directory}/deb</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.vafer</groupId>
        <artifactId>jdeb</artifactId>
        <version>1.15</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>jdeb</goal></goals>
            <configuration>
              <deb>${project.build.directory}/sensornet_${project.version}_all.deb</deb>
              <controlDir>${project.basedir}/src/deb/control</controlDir>
              <attach>false</attach>
              <changesEnabled>false</changesEnabled>
              <verbose>false</verbose>
              <dataSet>
                <data>
                  <type>files</type>
                  <paths>
                    <path>${project.build.directory}/peer.jar</path>
                    <path>${project.build.directory}/peer-bridges.jar</path>
                  </paths>
                  <dst>/usr/share/sensornet</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/scripts/peer</src>
                  <mapper><type>perm</type><prefix>/usr/bin</prefix><filemode>755</filemode></mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/scripts/sensornet-peer@.service</src>
                  <mapper><type>perm</type><prefix>/usr/lib/systemd/system</prefix></mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/src/deb/peer.env</src>
                  <mapper><type>perm</type><prefix>/usr/share/sensornet</prefix></mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.build.directory}/deb/peer.1.gz</src>
                  <mapper><type>perm</type><prefix>/usr/share/man/man1</prefix></mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.build.directory}/deb/peer</src>
                  <mapper><type>perm</type><prefix>/usr/share/bash-completion/completions</prefix></mapper>
                </data>
                <data>
                  <type>files</type>
                  <paths>
                    <path>${project.basedir}/src/deb/copyright</path>
                    <path>${project.build.directory}/deb/changelog.gz</path>
                    <path>${project.basedir}/THIRD-PARTY.md</path>
                    <path>${project.basedir}/CHANGELOG.md</path>
                    <path>${project.basedir}/README.md</path>
                  </paths>
                  <dst>/usr/share/doc/sensornet</dst>
                </data>
                <data>
                  <type>directory</type>
                  <src>${project.basedir}/docs</src>
                  <excludes>bench,bench/**</excludes>
                  <mapper><type>perm</type><prefix>/usr/share/doc/sensornet/docs</prefix></mapper>
                </data>
              </dataSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- After the package phase, so that a build of the jars alone does not wait for it. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-checkstyle-plugin</artifactId>
        <version>3.6.0</version>
        <dependencies>
          <dependency>
            <!-- The last release that runs on Java 17. -->
            <groupId>com.puppycrawl.tools</groupId>
            <artifactId>checkstyle</artifactId>
            <version>12.3.1</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <phase>pre-integration-test</phase>
            <goals><goal>check</goal></goals>
          </execution>
        </executions>
        <configuration>
          <configLocation>config/checkstyle.xml</configLocation>
          <propertiesLocation>config/checkstyle-exempt.properties</propertiesLocation>
          <sourceDirectories><sourceDirectory>${project.basedir}/src</sourceDirectory></sourceDirectories>
          <includeResources>false</includeResources>
          <includeTestResources>false</includeTestResources>
        </configuration>
      </plugin>
      <plugin>
        <!-- Process tests (*IT) start the real jar, so they run after the package phase. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>3.6.1</version>
        <executions>
          <execution>
            <goals><goal>integration-test</goal><goal>verify</goal></goals>
          </execution>
        </executions>
        <configuration>
          <!-- Process tests mostly wait. Each has a broadcast port and directories of its own. -->
          <forkCount>${test.forks}</forkCount>
          <!-- The same on every machine. The slow ones come first, so that none runs alone at the end. -->
          <runOrder>reversealphabetical</runOrder>
          <includesFile>${quick.processTests}</includesFile>
          <!-- The jar, which is the default, has no bridges. -->
          <classesDirectory>${project.build.outputDirectory}</classesDirectory>
        </configuration>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- Each new JDK brings new warnings, which must not keep a user from building. -->
      <id>warnings-fail</id>
      <activation><jdk>[17,18)</jdk></activation>
      <properties>
        <maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
      </properties>
    </profile>
    <profile>
      <!-- Only downloads Checkstyle, so that checkstyle-ahead below also works in the first build on a machine. -->
      <id>fetch-checkstyle</id>
      <activation>
        <property>
          <name>!skipTests</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-checkstyle-plugin</artifactId>
            <executions>
              <execution>
                <id>fetch</id>
                <phase>initialize</phase>
                <goals>
                  <goal>check</goal>
                </goals>
                <configuration>
                  <skip>true</skip>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Unless -Dtest names the tests. -->
      <id>all-tests</id>
      <activation><property><name>!test</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <!-- Compiling uses one core, so Checkstyle fills its cache of clean files on the other. This only saves time: the verdict is
                 that of the check above. Offline, so that two Mavens never download the same file. -->
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>checkstyle-ahead</id>
                <phase>process-resources</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <skip>${skipTests}</skip>
                  <async>true</async>
                  <executable>${maven.home}/bin/mvn</executable>
                  <arguments>
                    <argument>--offline</argument>
                    <argument>--fail-never</argument>
                    <argument>--log-file=${project.build.directory}/checkstyle-ahead.log</argument>
                    <argument>-Dmaven.repo.local=${settings.localRepository}</argument>
                    <argument>-Dcheckstyle.output.file=${project.build.directory}/checkstyle-ahead.xml</argument>
                    <argument>checkstyle:check</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <!-- What -Pfull adds to the unit tests. -->
                <id>long-tests</id>
                <phase>integration-test</phase>
                <goals><goal>test</goal></goals>
                <configuration>
                  <skip>${longTests.skip}</skip>
                  <forkCount>2</forkCount>
                  <!-- The slowest, FuzzTest, starts early. -->
                  <runOrder>alphabetical</runOrder>
                  <!-- These do run long enough for the optimising compiler, if it inlines little. -->
                  <argLine>-XX:+UseParallelGC -XX:FreqInlineSize=50 -XX:MaxInlineLevel=5 -XX:InlineSmallCode=500</argLine>
                  <excludes combine.self="override"/>
                  <includes>
                    <include>**/SimulationSweepTest.java</include>
                    <include>${longTests}</include>
                  </includes>
                  <systemPropertyVariables>
                    <sim.from>201</sim.from>
                    <sim.seeds>600</sim.seeds>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn verify -Pfull: also all other process tests, more seeds, fuzzing, the planted defects and SpotBugs. -->
      <id>full</id>
      <properties>
        <longTests.skip>false</longTests.skip>
      </properties>
      <dependencies>
        <dependency>
          <!-- A real broker, which tests run in processes of its own. -->
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka_2.13</artifactId>
          <version>${kafka.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>com.github.spotbugs</groupId>
            <artifactId>spotbugs-maven-plugin</artifactId>
            <version>4.10.2.0</version>
            <dependencies>
              <!-- The newest plugin needs Maven 3.8.9; what it runs does not. -->
              <dependency>
                <groupId>com.github.spotbugs</groupId>
                <artifactId>spotbugs</artifactId>
                <version>4.10.4</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <phase>pre-integration-test</phase>
                <goals><goal>check</goal></goals>
              </execution>
            </executions>
            <configuration>
              <excludeFilterFile>${project.basedir}/spotbugs-exclude.xml</excludeFilterFile>
              <!-- It ends before the optimising compiler pays. -->
              <jvmArgs>-XX:TieredStopAtLevel=1</jvmArgs>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <includesFile combine.self="override"/>
              <!-- Here the tests of the bridges are the slowest. -->
              <runOrder>alphabetical</runOrder>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- -Pfull,after-quick leaves out the process tests of the quick tier, which .ci/run has just run. -->
      <id>after-quick</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <excludesFile>${quick.processTests}</excludesFile>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn -Pjar package: only target/peer.jar, without its bill of materials and without any check. A step is taken out of its phase
           and not skipped, because Maven downloads a skipped plugin too. This must stand below the profiles whose steps it takes out. -->
      <id>jar</id>
      <properties>
        <!-- No step that is left asks for this scope, so the bridges' libraries are not downloaded. -->
        <bridges.scope>test</bridges.scope>
        <!-- No such file exists. The bill that an earlier build has left may be out of date. -->
        <peer.bom>${project.build.directory}/no-bom</peer.bom>
        <maven.compiler.failOnWarning>false</maven.compiler.failOnWarning>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <!-- With another set of sources, the next full build compiles all of them again, and so misses no warning. -->
              <excludes><exclude>sensornet/bridge/**</exclude></excludes>
              <!-- Of the usual arguments, only this one changes the classes. -->
              <compilerArgs combine.self="override"><arg>-XDstringConcat=inline</arg></compilerArgs>
            </configuration>
            <executions>
              <execution><id>default-testCompile</id><phase>none</phase></execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution><id>what-this-build-is-made-with</id><phase>none</phase></execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution><id>default-testResources</id><phase>none</phase></execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution><id>default-test</id><phase>none</phase></execution>
              <execution><id>long-tests</id><phase>none</phase></execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution><id>default</id><phase>none</phase></execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-checkstyle-plugin</artifactId>
            <executions>
              <execution><id>default</id><phase>none</phase></execution>
              <execution><id>fetch</id><phase>none</phase></execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <executions>
              <execution><id>default</id><phase>none</phase></execution>
              <execution><id>bridges</id><phase>none</phase></execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-shade-plugin</artifactId>
            <executions>
              <execution><id>bridges</id><phase>none</phase></execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution><id>package-texts</id><phase>none</phase></execution>
              <execution><id>checkstyle-ahead</id><phase>none</phase></execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.vafer</groupId>
            <artifactId>jdeb</artifactId>
            <executions>
              <execution><id>default</id><phase>none</phase></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn -Pimage package: a container image as a file, made without a container engine. It needs a registry for the image
           below it, or -Dimage.base=tar://FILE. -->
      <id>image</id>
      <properties>
        <image.base>eclipse-temurin:21-jre</image.base>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>com.google.cloud.tools</groupId>
            <artifactId>jib-maven-plugin</artifactId>
            <version>3.5.2</version>
            <dependencies>
              <dependency>
                <groupId>com.google.cloud.tools</groupId>
                <artifactId>jib-layer-filter-extension-maven</artifactId>
                <version>0.3.0</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <phase>package</phase>
                <goals><goal>buildTar</goal></goals>
              </execution>
            </executions>
            <configuration>
              <from><image>${image.base}</image></from>
              <to><image>sensornet:${project.version}</image></to>
              <outputPaths><tar>${project.build.directory}/sensornet_${project.version}_image.tar</tar></outputPaths>
              <extraDirectories>
                <paths>
                  <path>
                    <from>${project.build.directory}</from>
                    <into>/usr/share/sensornet</into>
                    <includes><include>peer.jar</include><include>peer-bridges.jar</include></includes>
                  </path>
                  <path>
                    <from>${project.basedir}/scripts</from>
                    <into>/usr/bin</into>
                    <includes><include>peer</include></includes>
                  </path>
                  <path><from>${project.basedir}/src/image</from></path>
                </paths>
                <permissions>
                  <permission><file>/usr/bin/peer</file><mode>755</mode></permission>
                  <!-- A volume takes over these rights, so that any user can write. -->
                  <permission><file>/data</file><mode>777</mode></permission>
                </permissions>
              </extraDirectories>
              <container>
                <format>OCI</format>
                <entrypoint>/usr/bin/peer</entrypoint>
                <user>10001:10001</user>
                <volumes><volume>/data</volume></volumes>
                <environment>
                  <PEER_KEEP_DATA>true</PEER_KEEP_DATA>
                  <PEER_DATA_DIR>/data</PEER_DATA_DIR>
                  <PEER_LOG_DIR>/data/logs</PEER_LOG_DIR>
                  <PEER_PORT>4711</PEER_PORT>
                  <PEER_HTTP_PORT>8080</PEER_HTTP_PORT>
                </environment>
              </container>
              <pluginExtensions>
                <pluginExtension>
                  <!-- The jars are in the image already. -->
                  <implementation>com.google.cloud.tools.jib.maven.extension.layerfilter.JibLayerFilterExtension</implementation>
                  <configuration implementation="com.google.cloud.tools.jib.maven.extension.layerfilter.Configuration">
                    <filters><filter><glob>/app/**</glob></filter></filters>
                  </configuration>
                </pluginExtension>
              </pluginExtensions>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- What scripts/bench.sh measures against. Only its class path comes from here, in scope test and never
           active in a build: neither the jar nor mvn verify sees, or downloads, any of it. -->
      <id>bench</id>
      <dependencies>
        <dependency>
          <groupId>org.jgroups</groupId>
          <artifactId>jgroups</artifactId>
          <version>5.5.7.Final</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

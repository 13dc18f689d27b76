<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.minikafka</groupId>
        <artifactId>mini-kafka</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>mini-kafka-broker</artifactId>
    <name>Mini Kafka: broker</name>
    <description>The server: partition logs, groups, metadata, network. One runnable jar.</description>

    <properties>
        <minikafka.brokerForks>2</minikafka.brokerForks>
        <minikafka.forks>${minikafka.brokerForks}</minikafka.forks>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.minikafka</groupId>
            <artifactId>mini-kafka-common</artifactId>
        </dependency>
        <dependency>
            <groupId>io.minikafka</groupId>
            <artifactId>mini-kafka-wire</artifactId>
        </dependency>
        <dependency>
            <!-- The runnable jar has only those of its modules that the broker uses: see the shade plugin. -->
            <groupId>io.netty</groupId>
            <artifactId>netty-all</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-core</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
        <dependency>
            <groupId>io.micrometer</groupId>
            <artifactId>micrometer-core</artifactId>
        </dependency>
        <dependency>
            <groupId>io.micrometer</groupId>
            <artifactId>micrometer-registry-prometheus</artifactId>
            <exclusions>
                <!-- Protobuf, which nobody is answered in; text comes below. -->
                <exclusion>
                    <groupId>io.prometheus</groupId>
                    <artifactId>prometheus-metrics-exposition-formats</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.prometheus</groupId>
            <artifactId>prometheus-metrics-exposition-textformats</artifactId>
            <version>${prometheus.version}</version>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.prometheus</groupId>
            <artifactId>prometheus-metrics-model</artifactId>
            <version>${prometheus.version}</version>
        </dependency>
        <dependency>
            <groupId>info.picocli</groupId>
            <artifactId>picocli</artifactId>
        </dependency>
        <dependency>
            <groupId>com.google.re2j</groupId>
            <artifactId>re2j</artifactId>
        </dependency>
        <dependency>
            <groupId>org.bitbucket.b_c</groupId>
            <artifactId>jose4j</artifactId>
            <!-- A broker inside a test has no need for it. -->
            <optional>true</optional>
        </dependency>
        <dependency>
            <!-- Files that the console loads: no Java. -->
            <groupId>org.webjars.npm</groupId>
            <artifactId>uplot</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
            <scope>compile</scope>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-core</artifactId>
        </dependency>
        <dependency>
            <groupId>com.tngtech.archunit</groupId>
            <artifactId>archunit</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.ow2.asm</groupId>
            <artifactId>asm</artifactId>
            <version>${asm.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.ow2.asm</groupId>
            <artifactId>asm-commons</artifactId>
            <version>${asm.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.minikafka</groupId>
            <artifactId>mini-kafka-test-support</artifactId>
        </dependency>
    </dependencies>

    <build>
        <resources>
            <resource>
                <directory>src/main/resources</directory>
            </resource>
            <resource>
                <directory>..</directory>
                <includes>
                    <include>NOTICE</include>
                </includes>
                <targetPath>META-INF</targetPath>
            </resource>
        </resources>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-jar-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- The faulty disks, the clock, and what metadata logs do, for the tests of other modules. Not the goal test-jar:
                             -Dmaven.test.skip would leave those modules without it. -->
                        <id>doubles</id>
                        <goals>
                            <goal>jar</goal>
                        </goals>
                        <configuration>
                            <classifier>tests</classifier>
                            <classesDirectory>${project.build.testOutputDirectory}</classesDirectory>
                            <includes>
                                <include>io/minikafka/broker/BrokerInternals.class</include>
                                <include>io/minikafka/broker/SettledCluster.class</include>
                                <include>io/minikafka/broker/TestCluster*.class</include>
                                <include>io/minikafka/broker/clock/**</include>
                                <include>io/minikafka/broker/cluster/*</include>
                                <include>io/minikafka/broker/connection/TestPeer*.class</include>
                                <include>io/minikafka/broker/disk/**</include>
                                <include>io/minikafka/broker/log/Batches*.class</include>
                                <include>io/minikafka/broker/log/CapturedLog.class</include>
                                <include>io/minikafka/broker/log/TestLogs*.class</include>
                                <include>io/minikafka/broker/ShiftedClockMain*.class</include>
                                <include>io/minikafka/broker/metadata/TestMirrors.class</include>
                                <include>io/minikafka/broker/network/TestListener.class</include>
                                <include>io/minikafka/broker/storage/Inodes*.class</include>
                                <include>io/minikafka/broker/simulation/runtime/**</include>
                            </includes>
                            <excludes>
                                <exclude>**/*Test.class</exclude>
                            </excludes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-shade-plugin</artifactId>
                <executions>
                    <execution>
                        <phase>package</phase>
                        <goals>
                            <goal>shade</goal>
                        </goals>
                        <configuration>
                            <finalName>mini-kafka-broker</finalName>
                            <!-- The jar that tests and benchmarks depend on stays as it is; this one is for running. -->
                            <shadedArtifactAttached>true</shadedArtifactAttached>
                            <shadedClassifierName>runnable</shadedClassifierName>
                            <createDependencyReducedPom>false</createDependencyReducedPom>
                            <artifactSet>
                                <excludes>
                                    <exclude>io.netty:netty-all</exclude>
                                    <exclude>io.netty:netty-codec</exclude>
                                    <exclude>io.netty:netty-codec-classes-quic</exclude>
                                    <exclude>io.netty:netty-codec-dns</exclude>
                                    <exclude>io.netty:netty-codec-haproxy</exclude>
                                    <exclude>io.netty:netty-codec-http2</exclude>
                                    <exclude>io.netty:netty-codec-http3</exclude>
                                    <exclude>io.netty:netty-codec-marshalling</exclude>
                                    <exclude>io.netty:netty-codec-memcache</exclude>
                                    <exclude>io.netty:netty-codec-mqtt</exclude>
                                    <exclude>io.netty:netty-codec-native-quic</exclude>
                                    <exclude>io.netty:netty-codec-protobuf</exclude>
                                    <exclude>io.netty:netty-codec-redis</exclude>
                                    <exclude>io.netty:netty-codec-smtp</exclude>
                                    <exclude>io.netty:netty-codec-socks</exclude>
                                    <exclude>io.netty:netty-codec-stomp</exclude>
                                    <exclude>io.netty:netty-codec-xml</exclude>
                                    <exclude>io.netty:netty-handler-*</exclude>
                                    <exclude>io.netty:netty-resolver-*</exclude>
                                    <exclude>io.netty:netty-transport-classes-io_uring</exclude>
                                    <exclude>io.netty:netty-transport-classes-kqueue</exclude>
                                    <exclude>io.netty:netty-transport-native-io_uring</exclude>
                                    <exclude>io.netty:netty-transport-native-kqueue</exclude>
                                    <exclude>io.netty:netty-transport-rxtx</exclude>
                                    <exclude>io.netty:netty-transport-sctp</exclude>
                                    <exclude>io.netty:netty-transport-udt</exclude>
                                </excludes>
                            </artifactSet>
                            <transformers>
                                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                                    <mainClass>io.minikafka.broker.JarMain</mainClass>
                                    <manifestEntries>
                                        <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                                        <Multi-Release>true</Multi-Release>
                                    </manifestEntries>
                                </transformer>
                                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                                <!-- Our notice first, then those of the libraries, which have files of the same name. -->
                                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                                    <resource>META-INF/NOTICE</resource>
                                </transformer>
                                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                                    <resource>META-INF/LICENSE.txt</resource>
                                </transformer>
                            </transformers>
                            <filters>
                                <filter>
                                    <artifact>*:*</artifact>
                                    <excludes>
                                        <exclude>module-info.class</exclude>
                                        <exclude>META-INF/versions/*/module-info.class</exclude>
                                        <exclude>META-INF/maven/**/pom.xml</exclude> <!-- scanners read pom.properties -->
                                        <exclude>META-INF/*.SF</exclude>
                                        <exclude>META-INF/*.DSA</exclude>
                                        <exclude>META-INF/*.RSA</exclude>
                                    </excludes>
                                </filter>
                            </filters>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>analyze</id>
                        <configuration>
                            <ignoredUsedUndeclaredDependencies combine.children="append">
                                <!-- They come with netty-all. -->
                                <dependency>io.netty:*</dependency>
                            </ignoredUsedUndeclaredDependencies>
                            <ignoredUnusedDeclaredDependencies combine.children="append">
                                <dependency>io.netty:netty-all</dependency>
                                <!-- What a browser runs. -->
                                <dependency>org.webjars.npm:uplot</dependency>
                                <!-- Found by the metrics library as a service. -->
                                <dependency>io.prometheus:prometheus-metrics-exposition-textformats</dependency>
                            </ignoredUnusedDeclaredDependencies>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.minikafka</groupId>
        <artifactId>mini-kafka</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>mini-kafka-quorum</artifactId>
    <name>Mini Kafka: quorum</name>
    <description>The metadata log of a cluster, on Apache Ratis. A broker loads it only in a cluster.</description>

    <properties>
        <!-- Its tests mostly wait for elections, and the integration tests wait for them. -->
        <minikafka.forks>3</minikafka.forks>
        <minikafka.concurrentTests>8</minikafka.concurrentTests>
    </properties>

    <dependencies>
        <!-- The broker loads this module, so the jar contains nothing of what the broker has. -->
        <dependency>
            <groupId>io.minikafka</groupId>
            <artifactId>mini-kafka-broker</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>io.minikafka</groupId>
            <artifactId>mini-kafka-common</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-common</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-core</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.ratis</groupId>
            <artifactId>ratis-server</artifactId>
            <version>${ratis.version}</version>
        </dependency>
        <dependency>
            <groupId>org.apache.ratis</groupId>
            <artifactId>ratis-server-api</artifactId>
            <version>${ratis.version}</version>
        </dependency>
        <dependency>
            <groupId>org.apache.ratis</groupId>
            <artifactId>ratis-common</artifactId>
            <version>${ratis.version}</version>
        </dependency>
        <dependency>
            <groupId>org.apache.ratis</groupId>
            <artifactId>ratis-proto</artifactId>
            <version>${ratis.version}</version>
        </dependency>
        <dependency>
            <groupId>org.apache.ratis</groupId>
            <artifactId>ratis-grpc</artifactId>
            <version>${ratis.version}</version>
        </dependency>
        <dependency>
            <!-- Protobuf, gRPC and Netty under names of their own. -->
            <groupId>org.apache.ratis</groupId>
            <artifactId>ratis-thirdparty-misc</artifactId>
            <version>${ratis.thirdparty.version}</version>
        </dependency>
        <dependency>
            <!-- Ratis does not start without it. -->
            <groupId>org.apache.ratis</groupId>
            <artifactId>ratis-metrics-default</artifactId>
            <version>${ratis.version}</version>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.minikafka</groupId>
            <artifactId>mini-kafka-broker</artifactId>
            <type>test-jar</type>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport</artifactId>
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
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <properties>
                        <!-- For the tests that ask for it. -->
                        <configurationParameters>
                            junit.jupiter.execution.parallel.enabled=true
                            junit.jupiter.execution.parallel.config.strategy=fixed
                            junit.jupiter.execution.parallel.config.fixed.parallelism=${minikafka.concurrentTests}
                            junit.jupiter.execution.parallel.config.fixed.max-pool-size=${minikafka.concurrentTests}
                        </configurationParameters>
                    </properties>
                </configuration>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>analyze</id>
                        <configuration>
                            <ignoredUnusedDeclaredDependencies combine.children="append">
                                <!-- Found by Ratis as a service. -->
                                <dependency>org.apache.ratis:ratis-metrics-default</dependency>
                            </ignoredUnusedDeclaredDependencies>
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
                            <!-- Lies beside mini-kafka-broker.jar, which opens it. -->
                            <finalName>mini-kafka-quorum</finalName>
                            <shadedArtifactAttached>true</shadedArtifactAttached>
                            <shadedClassifierName>runnable</shadedClassifierName>
                            <createDependencyReducedPom>false</createDependencyReducedPom>
                            <artifactSet>
                                <includes>
                                    <include>org.apache.ratis:*</include>
                                </includes>
                            </artifactSet>
                            <transformers>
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
                                        <exclude>META-INF/maven/**/pom.xml</exclude> <!-- scanners read pom.properties -->
                                        <exclude>META-INF/native-image/**</exclude>
                                        <exclude>**/module-info.class</exclude>
                                        <exclude>android/**</exclude> <!-- two annotations -->
                                        <!-- Native code for TLS and DNS, which are not used, and for macOS, where Java's sockets do. -->
                                        <exclude>META-INF/native/*tcnative*</exclude>
                                        <exclude>META-INF/native/*resolver*</exclude>
                                        <exclude>META-INF/native/*kqueue*</exclude>
                                        <exclude>org/apache/ratis/thirdparty/io/netty/channel/kqueue/**</exclude>
                                        <exclude>org/apache/ratis/thirdparty/io/netty/resolver/dns/**</exclude>
                                        <exclude>org/apache/ratis/thirdparty/io/netty/handler/codec/dns/**</exclude>
                                        <exclude>org/apache/ratis/thirdparty/io/netty/handler/codec/spdy/**</exclude>
                                        <exclude>org/apache/ratis/thirdparty/com/google/common/graph/**</exclude>
                                        <exclude>org/apache/ratis/thirdparty/com/google/protobuf/compiler/**</exclude>
                                    </excludes>
                                </filter>
                            </filters>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>

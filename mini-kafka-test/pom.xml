<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.minikafka</groupId>
        <artifactId>mini-kafka</artifactId>
        <version>0.1.0-SNAPSHOT</version>
    </parent>

    <artifactId>mini-kafka-test</artifactId>
    <name>Mini Kafka: test kit</name>
    <description>A real broker inside a test, for code that uses any Kafka client. One jar without dependencies.</description>

    <properties>
        <!-- As Spring Boot 3.5 has it: what is compiled with the older one runs with both. -->
        <spring.version>6.2.19</spring.version>
    </properties>

    <dependencies>
        <!-- These are in the jar, under other names: optional, so that nobody gets them twice. -->
        <dependency>
            <groupId>io.minikafka</groupId>
            <artifactId>mini-kafka-broker</artifactId>
            <optional>true</optional>
        </dependency>
        <dependency>
            <!-- The disk with faults, and the clock that can be moved. -->
            <groupId>io.minikafka</groupId>
            <artifactId>mini-kafka-broker</artifactId>
            <version>${project.version}</version>
            <classifier>tests</classifier>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>io.minikafka</groupId>
            <artifactId>mini-kafka-common</artifactId>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>io.minikafka</groupId>
            <artifactId>mini-kafka-wire</artifactId>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>io.minikafka</groupId>
            <artifactId>mini-kafka-formats</artifactId>
            <scope>runtime</scope>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-common</artifactId>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport</artifactId>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
            <optional>true</optional>
        </dependency>
        <!-- Tests that use the kit bring these, each in its own version. -->
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.junit.platform</groupId>
            <artifactId>junit-platform-commons</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework</groupId>
            <artifactId>spring-test</artifactId>
            <version>${spring.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework</groupId>
            <artifactId>spring-context</artifactId>
            <version>${spring.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework</groupId>
            <artifactId>spring-beans</artifactId>
            <version>${spring.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework</groupId>
            <artifactId>spring-core</artifactId>
            <version>${spring.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka-clients</artifactId>
        </dependency>
        <dependency>
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka-streams</artifactId>
        </dependency>
        <dependency>
            <groupId>io.minikafka</groupId>
            <artifactId>mini-kafka-test-doubles</artifactId>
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
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>analyze</id>
                        <configuration>
                            <ignoredUnusedDeclaredDependencies combine.children="append">
                                <!-- Found as a service. -->
                                <dependency>io.minikafka:mini-kafka-formats</dependency>
                            </ignoredUnusedDeclaredDependencies>
                            <ignoredNonTestScopedDependencies>
                                <!-- The formats need it. -->
                                <dependency>com.fasterxml.jackson.core:jackson-databind</dependency>
                            </ignoredNonTestScopedDependencies>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-jar-plugin</artifactId>
                <configuration>
                    <!-- The jar of the last build has the libraries in it already. -->
                    <forceCreation>${minikafka.shade}</forceCreation>
                </configuration>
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
                            <!-- Without what only a broker in production needs: metrics, logging, command line, console.
                                 Codecs have native code that cannot be relocated; Kafka's clients bring them. -->
                            <artifactSet>
                                <includes>
                                    <include>io.minikafka:*</include>
                                    <include>io.netty:netty-buffer</include>
                                    <include>io.netty:netty-codec-base</include>
                                    <include>io.netty:netty-codec-http</include>
                                    <include>io.netty:netty-common</include>
                                    <include>io.netty:netty-handler</include>
                                    <include>io.netty:netty-resolver</include>
                                    <include>io.netty:netty-transport</include>
                                    <include>io.netty:netty-transport-classes-epoll</include>
                                    <include>io.netty:netty-transport-native-unix-common</include>
                                    <include>com.fasterxml.jackson.core:*</include>
                                    <include>com.google.re2j:re2j</include>
                                    <include>org.slf4j:slf4j-api</include>
                                    <include>org.apache.avro:avro</include>
                                    <include>com.google.protobuf:*</include>
                                    <include>com.google.code.gson:gson</include>
                                    <include>com.networknt:json-schema-validator</include>
                                    <include>com.ethlo.time:itu</include>
                                </includes>
                            </artifactSet>
                            <minimizeJar>true</minimizeJar>
                            <!-- Nobody else sees these libraries, so an application may have any version of them. -->
                            <relocations>
                                <relocation>
                                    <pattern>io.minikafka.broker</pattern>
                                    <shadedPattern>io.minikafka.test.internal.broker</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>io.minikafka.common</pattern>
                                    <shadedPattern>io.minikafka.test.internal.common</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>io.minikafka.wire</pattern>
                                    <shadedPattern>io.minikafka.test.internal.wire</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>io.netty</pattern>
                                    <shadedPattern>io.minikafka.test.internal.netty</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>com.fasterxml.jackson</pattern>
                                    <shadedPattern>io.minikafka.test.internal.jackson</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>com.google.re2j</pattern>
                                    <shadedPattern>io.minikafka.test.internal.re2j</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>org.slf4j</pattern>
                                    <shadedPattern>io.minikafka.test.internal.slf4j</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>io.minikafka.formats</pattern>
                                    <shadedPattern>io.minikafka.test.internal.formats</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>org.apache.avro</pattern>
                                    <shadedPattern>io.minikafka.test.internal.avro</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>com.google.protobuf</pattern>
                                    <shadedPattern>io.minikafka.test.internal.protobuf</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>com.google.gson</pattern>
                                    <shadedPattern>io.minikafka.test.internal.gson</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>com.networknt</pattern>
                                    <shadedPattern>io.minikafka.test.internal.networknt</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>com.ethlo.time</pattern>
                                    <shadedPattern>io.minikafka.test.internal.ethlo</shadedPattern>
                                </relocation>
                                <relocation>
                                    <!-- The validator's messages, which would hide those of an application's own version. -->
                                    <pattern>jsv-messages</pattern>
                                    <shadedPattern>io.minikafka.test.internal.jsv-messages</shadedPattern>
                                </relocation>
                            </relocations>
                            <transformers>
                                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                                <!-- A service for the relocated SLF4J only: our own builds log as they like. -->
                                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                                    <resource>META-INF/services/io.minikafka.test.internal.slf4j.spi.SLF4JServiceProvider</resource>
                                    <file>${project.basedir}/src/main/relocated/SLF4JServiceProvider</file>
                                </transformer>
                                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                                    <manifestEntries>
                                        <Automatic-Module-Name>io.minikafka.test</Automatic-Module-Name>
                                    </manifestEntries>
                                </transformer>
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
                                    <artifact>io.minikafka:mini-kafka-test</artifact>
                                    <includes>
                                        <include>**</include>
                                    </includes>
                                </filter>
                                <!-- It finds classes by their names. -->
                                <filter>
                                    <artifact>com.google.protobuf:protobuf-java</artifact>
                                    <includes>
                                        <include>**</include>
                                    </includes>
                                </filter>
                                <filter>
                                    <artifact>io.minikafka:mini-kafka-formats</artifact>
                                    <excludes>
                                        <exclude>META-INF/NOTICE</exclude>
                                    </excludes>
                                </filter>
                                <filter>
                                    <artifact>io.minikafka:mini-kafka-broker</artifact>
                                    <excludes>
                                        <exclude>META-INF/NOTICE</exclude> <!-- the same as this module's -->
                                    </excludes>
                                </filter>
                                <filter>
                                    <artifact>*:*</artifact>
                                    <excludes>
                                        <exclude>META-INF/*.properties</exclude>
                                        <exclude>META-INF/maven/**</exclude>
                                        <exclude>META-INF/native-image/**</exclude>
                                        <exclude>META-INF/proguard/**</exclude>
                                        <exclude>META-INF/versions/**</exclude>
                                        <exclude>META-INF/services/com.fasterxml.*</exclude>
                                        <exclude>META-INF/services/ch.qos.*</exclude>
                                        <exclude>META-INF/services/reactor.*</exclude>
                                        <exclude>module-info.class</exclude>
                                        <exclude>console/**</exclude>
                                        <exclude>google/protobuf/**</exclude>
                                        <exclude>logback*.xml</exclude>
                                    </excludes>
                                </filter>
                            </filters>
                            <dependencyReducedPomLocation>${project.build.directory}/published-pom.xml</dependencyReducedPomLocation>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <phase>package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <!-- Unpacking its classes would be an eighth of the first start in a process. -->
                                <zip destfile="${project.build.directory}/stored.jar" compress="false">
                                    <zipfileset src="${project.build.directory}/${project.build.finalName}.jar"/>
                                </zip>
                                <move file="${project.build.directory}/stored.jar"
                                      tofile="${project.build.directory}/${project.build.finalName}.jar"/>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <!-- In this order: what is to be installed has to be there first. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-source-plugin</artifactId>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-javadoc-plugin</artifactId>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-install-plugin</artifactId>
            </plugin>
        </plugins>
    </build>
</project>

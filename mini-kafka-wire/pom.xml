<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.minikafka</groupId>
        <artifactId>mini-kafka</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>mini-kafka-wire</artifactId>
    <name>Mini Kafka: wire</name>
    <description>Apache Kafka's messages over Netty buffers, generated from its specifications.</description>

    <properties>
        <!-- The keys of the APIs that the broker serves: a request and a response class for each. -->
        <wire.apis>
            0,1,2,3,8,9,10,11,12,13,14,15,16,17,18,19,20,21,22,23,24,25,26,27,28,29,30,31,32,33,35,36,37,42,43,44,45,46,47,
            48,49,50,51,55,60,61,64,65,66,68,69,74,75,76,77,78,79,88,89,90,91,92
        </wire.apis>
        <!-- Messages that belong to no API. -->
        <wire.messages>
            RequestHeader,ConsumerProtocolSubscription,ConsumerProtocolAssignment
        </wire.messages>
        <!-- The keys of the APIs that the broker calls at the source of a mirror. -->
        <wire.client.apis>1,2,3,9,16,17,18,23,29,32,36,74,90</wire.client.apis>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-buffer</artifactId>
        </dependency>
        <dependency>
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka-clients</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>exec-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <id>generate-messages</id>
                        <phase>generate-sources</phase>
                        <goals>
                            <goal>java</goal>
                        </goals>
                        <configuration>
                            <mainClass>io.minikafka.wire.generator.Generator</mainClass>
                            <arguments>
                                <argument>${project.build.directory}/generated-sources/wire</argument>
                                <argument>${wire.apis}</argument>
                                <argument>${wire.messages}</argument>
                                <argument>${wire.client.apis}</argument>
                            </arguments>
                            <sourceRoot>${project.build.directory}/generated-sources/wire</sourceRoot>
                            <includeProjectDependencies>false</includeProjectDependencies>
                            <includePluginDependencies>true</includePluginDependencies>
                        </configuration>
                    </execution>
                </executions>
                <dependencies>
                    <dependency>
                        <groupId>io.minikafka</groupId>
                        <artifactId>mini-kafka-wire-generator</artifactId>
                        <version>${project.version}</version>
                    </dependency>
                </dependencies>
            </plugin>
        </plugins>
    </build>
</project>

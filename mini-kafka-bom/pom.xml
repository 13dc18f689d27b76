<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.minikafka</groupId>
        <artifactId>mini-kafka</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>mini-kafka-bom</artifactId>
    <packaging>pom</packaging>
    <name>Mini Kafka: bill of materials</name>
    <description>One version for the client jars, the test kit and its bridges.</description>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>io.minikafka</groupId>
                <artifactId>mini-kafka-common</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.minikafka</groupId>
                <artifactId>mini-kafka-producer</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.minikafka</groupId>
                <artifactId>mini-kafka-consumer</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.minikafka</groupId>
                <artifactId>mini-kafka-admin</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.minikafka</groupId>
                <artifactId>mini-kafka-serializers</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.minikafka</groupId>
                <artifactId>mini-kafka-test</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.minikafka</groupId>
                <artifactId>mini-kafka-test-spring</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.minikafka</groupId>
                <artifactId>mini-kafka-test-testcontainers</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.minikafka</groupId>
                <artifactId>mini-kafka-test-quarkus</artifactId>
                <version>${project.version}</version>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <build>
        <plugins>
            <plugin>
                <!-- The installed POM has only the list above, so nobody imports the versions of our libraries. -->
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>flatten-maven-plugin</artifactId>
                <configuration>
                    <pomElements>
                        <dependencyManagement>keep</dependencyManagement>
                    </pomElements>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>

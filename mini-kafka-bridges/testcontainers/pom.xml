<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.minikafka</groupId>
        <artifactId>mini-kafka-bridges</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>mini-kafka-test-testcontainers</artifactId>
    <name>Mini Kafka: bridge for Testcontainers</name>
    <description>Takes the place of Testcontainers' Kafka module, and runs Mini Kafka instead of a container.</description>

    <dependencies>
        <dependency>
            <groupId>org.testcontainers</groupId>
            <artifactId>testcontainers</artifactId>
            <!-- The oldest that the bridge supports. The application chooses the version. -->
            <version>1.19.0</version>
        </dependency>
        <dependency>
            <groupId>org.junit.platform</groupId>
            <artifactId>junit-platform-launcher</artifactId>
            <scope>provided</scope>
        </dependency>
    </dependencies>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.minikafka</groupId>
        <artifactId>mini-kafka-bridges</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>mini-kafka-test-quarkus</artifactId>
    <name>Mini Kafka: bridge for Quarkus</name>
    <description>Gives the tests of a Quarkus application Mini Kafka instead of the Dev Service for Kafka.</description>

    <dependencies>
        <dependency>
            <groupId>io.smallrye.config</groupId>
            <artifactId>smallrye-config-core</artifactId>
            <!-- As in Quarkus 3.15, the oldest that the bridge supports. -->
            <version>3.9.1</version>
            <scope>provided</scope>
        </dependency>
    </dependencies>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.minikafka.sample</groupId>
        <artifactId>samples-junit</artifactId>
        <version>1</version>
        <relativePath>../junit/pom.xml</relativePath>
    </parent>

    <artifactId>junit-5</artifactId>
    <name>Mini Kafka: sample with JUnit 5 and Kafka's clients 2.8</name>

    <properties>
        <!-- Old on purpose: JUnit as in Spring Boot 3.5, and the oldest clients that are tested. -->
        <junit.version>5.12.2</junit.version>
        <kafka.version>2.8.2</kafka.version>
    </properties>

    <dependencies>
        <dependency>
            <!-- The broker needs a newer one than these clients bring. -->
            <groupId>com.github.luben</groupId>
            <artifactId>zstd-jni</artifactId>
            <version>1.6.0-3</version>
        </dependency>
    </dependencies>
</project>

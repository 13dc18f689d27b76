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

    <artifactId>junit-6</artifactId>
    <name>Mini Kafka: sample with JUnit 6 and Kafka's clients 4.4</name>

    <properties>
        <junit.version>6.1.3</junit.version>
        <kafka.version>4.4.0</kafka.version>
    </properties>
</project>

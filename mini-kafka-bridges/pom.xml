<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.minikafka</groupId>
        <artifactId>mini-kafka</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>mini-kafka-bridges</artifactId>
    <packaging>pom</packaging>
    <name>Mini Kafka: bridges</name>
    <description>Jars that run existing tests on the test kit. Each is compiled with the oldest version of its framework.</description>

    <modules>
        <module>spring</module>
        <module>testcontainers</module>
        <module>quarkus</module>
    </modules>

    <properties>
        <!-- The frameworks load these jars for all tests, also for those that need no broker and run on an older Java. -->
        <maven.compiler.release>17</maven.compiler.release>
        <!-- The order and the scopes of the dependencies are for the class path of applications. -->
        <mdep.analyze.skip>true</mdep.analyze.skip>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.minikafka</groupId>
            <artifactId>mini-kafka-test</artifactId>
            <version>${project.version}</version>
        </dependency>
    </dependencies>

    <build>
        <plugins>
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

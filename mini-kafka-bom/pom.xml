<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <!-- No parent: whoever imports this would get the versions of all our libraries too. -->
    <groupId>io.minikafka</groupId>
    <artifactId>mini-kafka-bom</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <packaging>pom</packaging>
    <name>Mini Kafka: bill of materials</name>
    <description>One version for the client jars and the test kit.</description>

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
        </dependencies>
    </dependencyManagement>

    <build>
        <pluginManagement>
            <plugins>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-clean-plugin</artifactId>
                    <version>3.5.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-install-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
            </plugins>
        </pluginManagement>
        <plugins>
            <!-- Lets "mvn spotless:apply" pass this module, which has no parent and no Java. -->
            <plugin>
                <groupId>com.diffplug.spotless</groupId>
                <artifactId>spotless-maven-plugin</artifactId>
                <version>3.11.0</version>
                <configuration>
                    <skip>true</skip>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.minikafka.sample</groupId>
        <artifactId>samples</artifactId>
        <version>1</version>
    </parent>

    <artifactId>spring-boot-3.5</artifactId>
    <name>Mini Kafka: sample with Spring Boot 3.5</name>

    <properties>
        <spring-boot.version>3.5.16</spring-boot.version>
        <netty.line>4.1</netty.line>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.springframework.kafka</groupId>
            <artifactId>spring-kafka</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-compiler-plugin</artifactId>
                <configuration>
                    <!-- This Spring Kafka has no listener for share groups. -->
                    <testExcludes>
                        <testExclude>**/ShareListenerTest.java</testExclude>
                    </testExcludes>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <!-- No parent, and no part of the build: these projects use the installed jars, as applications do. -->
    <groupId>io.minikafka.projects</groupId>
    <artifactId>projects</artifactId>
    <version>1</version>
    <packaging>pom</packaging>
    <name>Mini Kafka: projects that use the bridges</name>
    <description>The same tests with the oldest and the newest version of each framework. Run them with: .ci/run projects</description>

    <modules>
        <module>boot-3.2</module>
        <module>boot-3.5</module>
        <module>boot-4</module>
        <module>java-17</module>
        <module>quarkus-3.15</module>
        <module>quarkus-3.38</module>
        <module>tracing</module>
    </modules>

    <properties>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <maven.compiler.release>25</maven.compiler.release>
        <maven.compiler.parameters>true</maven.compiler.parameters>
        <mini-kafka.version>0.1.0-SNAPSHOT</mini-kafka.version>
        <!-- The folder whose sources a project shares with the other versions. -->
        <sources>${project.basedir}</sources>
        <jvm.options/>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>io.minikafka</groupId>
                <artifactId>mini-kafka-bom</artifactId>
                <version>${mini-kafka.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <build>
        <testSourceDirectory>${sources}/java</testSourceDirectory>
        <testResources>
            <testResource>
                <directory>${sources}/resources</directory>
            </testResource>
        </testResources>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-resources-plugin</artifactId>
                <version>3.5.0</version>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-compiler-plugin</artifactId>
                <version>3.16.0</version>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <version>3.7.0</version>
                <configuration>
                    <argLine>-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dminikafka.test.timeout=60s ${jvm.options}</argLine>
                    <redirectTestOutputToFile>true</redirectTestOutputToFile>
                    <forkedProcessTimeoutInSeconds>600</forkedProcessTimeoutInSeconds>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>

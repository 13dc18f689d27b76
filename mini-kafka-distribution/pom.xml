<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.minikafka</groupId>
        <artifactId>mini-kafka</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>mini-kafka-distribution</artifactId>
    <packaging>pom</packaging>
    <name>Mini Kafka: distribution</name>
    <description>One archive that runs anywhere without Maven: jars, launcher, config and docs.</description>

    <dependencies>
        <dependency>
            <groupId>io.minikafka</groupId>
            <artifactId>mini-kafka-broker</artifactId>
        </dependency>
        <dependency>
            <groupId>io.minikafka</groupId>
            <artifactId>mini-kafka-quorum</artifactId>
        </dependency>
        <dependency>
            <groupId>io.minikafka</groupId>
            <artifactId>mini-kafka-formats</artifactId>
        </dependency>
        <dependency>
            <groupId>io.minikafka</groupId>
            <artifactId>mini-kafka-s3</artifactId>
        </dependency>
        <dependency>
            <groupId>io.minikafka</groupId>
            <artifactId>mini-kafka-cli</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- In our jars, files of the same name hide each other. Here each library has a folder. -->
                        <id>licenses</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>unpack-dependencies</goal>
                        </goals>
                        <configuration>
                            <includeScope>runtime</includeScope>
                            <!-- NOTICE has the first two, and the next execution the third. -->
                            <excludeGroupIds>io.minikafka,io.netty,software.amazon.awssdk</excludeGroupIds>
                            <includes>META-INF/**/*LICENSE*,META-INF/NOTICE*</includes>
                            <outputDirectory>${project.build.directory}/licenses</outputDirectory>
                            <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
                            <stripVersion>true</stripVersion>
                            <stripType>true</stripType>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- The 30 jars of the AWS SDK have the same files, and its copy of Jackson has some more. -->
                        <id>aws-licenses</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>unpack-dependencies</goal>
                        </goals>
                        <configuration>
                            <includeArtifactIds>sdk-core,third-party-jackson-core</includeArtifactIds>
                            <includes>META-INF/**/*LICENSE*,META-INF/NOTICE*</includes>
                            <outputDirectory>${project.build.directory}/licenses</outputDirectory>
                            <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
                            <stripVersion>true</stripVersion>
                            <stripType>true</stripType>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-assembly-plugin</artifactId>
                <executions>
                    <execution>
                        <id>archive</id>
                        <phase>package</phase>
                        <goals>
                            <goal>single</goal>
                        </goals>
                        <configuration>
                            <descriptors>
                                <descriptor>archive.xml</descriptor>
                            </descriptors>
                            <finalName>mini-kafka-${project.version}</finalName>
                            <appendAssemblyId>false</appendAssemblyId>
                            <tarLongFileMode>posix</tarLongFileMode>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>

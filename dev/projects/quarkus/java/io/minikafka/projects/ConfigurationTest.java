package io.minikafka.projects;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.minikafka.bridge.quarkus.BrokerSourceFactory;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigurationTest {
    @ParameterizedTest
    @CsvSource({
        "kafka.bootstrap.servers, kafka:9092, 0",
        "%test.kafka.bootstrap.servers, kafka:9092, 0",
        "quarkus.kafka.devservices.enabled, false, 0",
        "%prod.kafka.bootstrap.servers, kafka:9092, 1"
    })
    void aBrokerIsAddedOnlyWhereQuarkusWouldStartOne(String name, String value, int brokers) {
        List<String> sources = new ArrayList<>();

        new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withProfile("test")
                .withSources(new PropertiesConfigSource(Map.of(name, value), "application", 250))
                .withSources(new BrokerSourceFactory())
                .build()
                .getConfigSources()
                .forEach(source -> sources.add(source.getName()));

        assertEquals(brokers, Collections.frequency(sources, "Mini Kafka"));
    }
}

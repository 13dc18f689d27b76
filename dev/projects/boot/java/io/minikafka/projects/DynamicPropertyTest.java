package io.minikafka.projects;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.kafka.ConfluentKafkaContainer;

@SpringBootTest
@Testcontainers
@DirtiesContext
class DynamicPropertyTest {
    @Container
    static final ConfluentKafkaContainer KAFKA =
            new ConfluentKafkaContainer("confluentinc/cp-kafka:7.8.0").withEnv("KAFKA_NUM_PARTITIONS", "3");

    @DynamicPropertySource
    static void connect(DynamicPropertyRegistry properties) {
        properties.add("spring.kafka.bootstrap-servers", KAFKA::getBootstrapServers);
    }

    @Test
    void theApplicationUsesTheBrokerWhoseVariablesAreSettings(@Autowired Shop shop) throws Exception {
        assertThat(shop.order("one tea")).isEqualTo("one tea");
        assertThat(Clients.partitions(KAFKA.getBootstrapServers(), "orders")).hasSize(3);
    }
}

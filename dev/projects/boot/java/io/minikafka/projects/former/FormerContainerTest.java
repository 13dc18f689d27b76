package io.minikafka.projects.former;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.projects.Clients;
import io.minikafka.projects.Shop;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.test.annotation.DirtiesContext;
import org.testcontainers.containers.KafkaContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.utility.DockerImageName;

@SpringBootTest
@Testcontainers
@DirtiesContext
class FormerContainerTest {
    @Container
    @ServiceConnection
    static final KafkaContainer KAFKA = new KafkaContainer(DockerImageName.parse("confluentinc/cp-kafka:7.4.0"));

    @Test
    void theApplicationUsesTheBroker(@Autowired Shop shop) throws Exception {
        assertThat(shop.order("one tea")).isEqualTo("one tea");
        assertThat(Clients.send(KAFKA.getBootstrapServers(), "orders")).isEqualTo(1);
    }
}

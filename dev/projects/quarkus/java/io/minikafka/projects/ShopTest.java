package io.minikafka.projects;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;

@QuarkusTest
class ShopTest {
    @Inject
    Shop shop;

    @ConfigProperty(name = "kafka.bootstrap.servers")
    String servers;

    @Test
    void theApplicationHasABroker() throws Exception {
        assertEquals("one tea", shop.order("one tea"));
    }

    @Test
    void theBrokerHasTheTopicsOfTheDevService() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            assertEquals(3, admin.describeTopics(List.of("bills")).allTopicNames().get().get("bills").partitions().size());
        }
    }
}

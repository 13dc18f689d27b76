package io.minikafka.projects;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusIntegrationTest;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Test;

/** The application runs in a process of its own. */
@QuarkusIntegrationTest
class PackagedShopIT {
    @Test
    void itsConsumerCreatesItsTopicInTheBrokerOfTheTest() throws Exception {
        String servers = ConfigProvider.getConfig().getValue("kafka.bootstrap.servers", String.class);
        Instant deadline = Instant.now().plus(Duration.ofMinutes(1));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            while (!admin.listTopics().names().get().contains("orders")) {
                assertTrue(Instant.now().isBefore(deadline), "the application has not reached " + servers);
            }
        }
    }
}

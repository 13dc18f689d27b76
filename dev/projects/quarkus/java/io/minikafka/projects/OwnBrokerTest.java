package io.minikafka.projects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.minikafka.test.MiniKafka;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(value = OwnBrokerTest.Resource.class, restrictToAnnotatedClass = true)
class OwnBrokerTest {
    @Inject
    Shop shop;

    @Test
    void theBrokerOfATestResourceTakesPrecedence() throws Exception {
        assertEquals("one tea", shop.order("one tea"));
        String servers = ConfigProvider.getConfig().getValue("own.servers", String.class);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            assertTrue(admin.listTopics().names().get().contains("orders"));
        }
    }

    public static class Resource implements QuarkusTestResourceLifecycleManager {
        private MiniKafka kafka;

        @Override
        public Map<String, String> start() {
            kafka = MiniKafka.start();
            return Map.of("kafka.bootstrap.servers", kafka.bootstrapServers(), "own.servers", kafka.bootstrapServers());
        }

        @Override
        public void stop() {
            kafka.close();
        }
    }
}

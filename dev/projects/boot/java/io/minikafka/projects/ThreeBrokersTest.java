package io.minikafka.projects;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;

/** Without a Spring context. */
@EmbeddedKafka(count = 3, partitions = 1, topics = "orders")
class ThreeBrokersTest {
    @Test
    void theAnnotationGivesEachBrokerAReplica(EmbeddedKafkaBroker broker) throws Exception {
        assertThat(Clients.partitions(broker.getBrokersAsString(), "orders").get(0).isr())
                .extracting(Node::id)
                .containsExactlyInAnyOrder(0, 1, 2);
    }

    @Test
    void aTestCanStopAndStartTheLeader() throws Exception {
        EmbeddedKafkaKraftBroker broker = new EmbeddedKafkaKraftBroker(3, 1, "orders");
        broker.afterPropertiesSet();
        try {
            String servers = broker.getBrokersAsString();
            int leader = Clients.partitions(servers, "orders").get(0).leader().id();
            Clients.send(servers, "orders");

            broker.getCluster().brokers().get(leader).shutdown();
            assertThat(Clients.send(servers, "orders")).isEqualTo(1);
            assertThat(Clients.partitions(servers, "orders").get(0).isr()).hasSize(2);

            broker.getCluster().brokers().get(leader).startup();
            assertThat(Clients.partitions(servers, "orders").get(0).isr()).hasSize(3);
        } finally {
            broker.destroy();
        }
    }
}

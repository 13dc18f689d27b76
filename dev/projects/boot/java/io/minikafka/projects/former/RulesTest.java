package io.minikafka.projects.former;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.projects.Clients;
import java.util.List;
import org.apache.kafka.common.Node;
import org.junit.ClassRule;
import org.junit.Test;
import org.springframework.kafka.test.EmbeddedKafkaZKBroker;
import org.springframework.kafka.test.rule.EmbeddedKafkaRule;
import org.testcontainers.containers.KafkaContainer;
import org.testcontainers.utility.DockerImageName;

/** With JUnit 4. */
public class RulesTest {
    private static final int PORT = Clients.freePort();

    @ClassRule
    public static final EmbeddedKafkaRule RULE = new EmbeddedKafkaRule(2, false, "orders").kafkaPorts(PORT, 0);

    private static final String BEFORE_START = RULE.getEmbeddedKafka().getBrokersAsString();

    @ClassRule
    public static final KafkaContainer CONTAINER =
            new KafkaContainer(DockerImageName.parse("confluentinc/cp-kafka:7.4.0")).withKraft();

    @Test
    public void theBrokersOfTheRuleHaveTheirPortsAndCanBounce() throws Exception {
        EmbeddedKafkaZKBroker broker = (EmbeddedKafkaZKBroker) RULE.getEmbeddedKafka();
        String servers = broker.getBrokersAsString();
        assertThat(List.of(BEFORE_START, servers)).allMatch(text -> text.startsWith("127.0.0.1:" + PORT + ","));

        broker.bounce(broker.getBrokerAddress(0));
        assertThat(Clients.send(servers, "orders")).isZero();
        assertThat(Clients.partitions(servers, "orders").get(0).isr()).extracting(Node::id).containsExactly(1);

        broker.restart(0);
        assertThat(Clients.partitions(servers, "orders")).hasSize(2).allMatch(partition -> partition.isr().size() == 2);
        assertThatThrownBy(broker::getZookeeper).hasMessageContaining("no ZooKeeper");
    }

    @Test
    public void theContainerIsARule() throws Exception {
        assertThat(CONTAINER.getBootstrapServers())
                .isEqualTo("PLAINTEXT://localhost:" + CONTAINER.getMappedPort(KafkaContainer.KAFKA_PORT));
        assertThat(Clients.send(CONTAINER.getBootstrapServers(), "orders")).isZero();
    }
}

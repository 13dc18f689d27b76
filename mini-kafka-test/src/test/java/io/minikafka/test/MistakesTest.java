package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a message says to someone who uses the kit for the first time. */
final class MistakesTest {
    @Test
    void aFolderOfTheTestsOwnIsToBeLeftOut() {
        assertThatThrownBy(() -> MiniKafka.start(Map.of("log.dirs", "/tmp/kafka")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("leave out log.dirs=/tmp/kafka: the broker has a temporary folder");
    }

    @Test
    void otherSettingsOfKafkaAreTaken() {
        try (MiniKafka kafka = MiniKafka.start(
                Map.of("node.id", "7", "offsets.topic.replication.factor", "1", "num.io.threads", "2"))) {
            kafka.createTopic("orders").send("orders", "ann", "one coffee");

            assertThat(kafka.topic("orders").records()).hasSize(1);
        }
    }

    @Test
    void aClosedBrokerSaysThatItIsClosed() {
        MiniKafka kafka = MiniKafka.start().createTopic("orders");
        kafka.close();

        assertThatThrownBy(() -> kafka.send("orders", "ann", "one coffee")).hasMessage("this broker is closed");
        assertThatThrownBy(() -> kafka.topic("orders").records()).hasMessage("this broker is closed");
        assertThatThrownBy(() -> kafka.awaitAssigned("billing")).hasMessage("this broker is closed");
        assertThatThrownBy(kafka::restart).hasMessage("this broker is closed");
        kafka.close();
    }
}

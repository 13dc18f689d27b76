package io.minikafka.test.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.test.MiniKafka;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class KafkaSettingsTest {
    private final List<String> warnings = new ArrayList<>();

    @Test
    void theSettingsOfAKafkaNodeStartABroker() {
        Map<String, String> settings = KafkaSettings.adapt(
                Map.of(
                        "listeners", "QUORUM://localhost:9094, OUTSIDE://localhost:0,INSIDE://localhost:0",
                        "advertised.listeners", "GONE://kafka:9092",
                        "controller.listener.names", "quorum",
                        "controller.quorum.voters", "1@localhost:9094",
                        "listener.name.gone.sasl.enabled.mechanisms", "PLAIN",
                        "log.dir", "/tmp/kafka",
                        "log.cleaner.enable", "false",
                        "no.such.setting", "1",
                        "num.partitions", "3"),
                warnings::add);

        try (MiniKafka kafka = MiniKafka.start(settings)) {
            kafka.send("orders", "ann", "one coffee").createTopic("orders", 3);
        }
        assertThat(settings).containsEntry("listeners", "OUTSIDE://localhost:0,INSIDE://localhost:0");
        assertThat(warnings)
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("Mini Kafka ignores log.cleaner.enable: "),
                        second -> assertThat(second).startsWith("Mini Kafka ignores no.such.setting: "));
    }

    @Test
    void aPluginIsRefused() {
        Map<String, String> given =
                Map.of("listeners", "PLAINTEXT://localhost:0", "create.topic.policy.class.name", "shop.Policy");

        assertThatThrownBy(() -> KafkaSettings.adapt(given))
                .hasMessageContaining("loads no plugins")
                .hasMessageEndingWith("Leave out create.topic.policy.class.name, or run this test with Apache Kafka");
    }
}

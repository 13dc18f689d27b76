package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.config.kafka.KafkaSetting;
import io.minikafka.broker.config.kafka.KafkaSetting.Fate;
import io.minikafka.broker.config.kafka.KafkaTable;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.common.config.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The tables at the end of the page are made from the broker's own. People write the text before them. */
final class KafkaSettingsDocTest {
    private static final String FILE = "docs/reference/kafka-settings.md";
    private static final String BEGIN = "<!-- the generated tables -->\n";

    @Test
    void thePageSaysWhatTheTablesSay() throws IOException {
        Map<String, String> brokerDefaults = new HashMap<>();
        for (Key<?> key : BrokerConfig.KEYS) {
            brokerDefaults.put(key.name(), key.defaultText());
        }
        String page = Papers.read(FILE);
        String expected = page.substring(0, page.indexOf(BEGIN))
                + BEGIN
                + section("Broker settings", KafkaTable.broker(), brokerDefaults)
                + section("Topic configs", KafkaTable.topic(), TopicConfig.defaults(Map.of()))
                + section("Former broker settings", KafkaTable.formerBroker(), Map.of())
                + section("Former topic configs", KafkaTable.formerTopic(), Map.of());

        if (Boolean.getBoolean("minikafka.writeDocs")) {
            Files.writeString(Papers.file(FILE), expected);
        }

        assertThat(Papers.read(FILE)).isEqualTo(expected);
    }

    private static String section(String title, KafkaTable table, Map<String, String> ourDefaults) {
        String head = "\n### " + title + "\n\n| name | support | default, if it differs | notes |\n|---|---|---|---|\n";
        return table.rows().stream()
                .sorted(Comparator.comparing(KafkaSetting::name))
                .map(row -> "| `" + row.name() + "` | " + support(row) + " | "
                        + defaults(row, ourDefaults.get(row.name())) + " | " + row.reason() + " |\n")
                .collect(Collectors.joining("", head, ""));
    }

    private static String support(KafkaSetting row) {
        return switch (row.fate()) {
            case OBEYED -> "supported";
            case WITHOUT_EFFECT -> "no effect";
            case REFUSED -> "unsupported; only " + row.allowed() + " is accepted";
        };
    }

    private static String defaults(KafkaSetting row, String ourDefault) {
        boolean differs = row.fate() == Fate.OBEYED
                && ourDefault != null
                && !row.defaultText().isEmpty()
                && !ourDefault.equals(row.defaultText());
        return differs
                ? (ourDefault.isEmpty() ? "none" : "`" + ourDefault + "`") + " (Kafka: `" + row.defaultText() + "`)"
                : "";
    }
}

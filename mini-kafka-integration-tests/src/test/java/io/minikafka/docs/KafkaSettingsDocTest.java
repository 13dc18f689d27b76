package io.minikafka.docs;

import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.config.kafka.KafkaSetting;
import io.minikafka.broker.config.kafka.KafkaSetting.Fate;
import io.minikafka.broker.config.kafka.KafkaTable;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.common.config.Key;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The lists at the end of the page are made from the broker's own. People write the text before them. */
final class KafkaSettingsDocTest {
    private static final String FILE = "docs/reference/kafka-settings.md";

    @Test
    void thePageSaysWhatTheTablesSay() throws IOException {
        Map<String, String> brokerDefaults = new HashMap<>();
        for (Key<?> key : BrokerConfig.KEYS) {
            brokerDefaults.put(key.name(), key.defaultText());
        }
        String expected = section("Broker settings", KafkaTable.broker(), brokerDefaults)
                + section("Topic configs", KafkaTable.topic(), TopicConfig.defaults(Map.of()))
                + section("Former broker settings", KafkaTable.formerBroker(), Map.of())
                + section("Former topic configs", KafkaTable.formerTopic(), Map.of());

        Papers.assertGeneratedPart(FILE, expected);
    }

    private static String section(String title, KafkaTable table, Map<String, String> ourDefaults) {
        StringBuilder text = new StringBuilder("\n### " + title + "\n");
        for (Fate fate : Fate.values()) {
            Map<String, String> namesByNote = new LinkedHashMap<>();
            table.rows().stream()
                    .filter(row -> row.fate() == fate)
                    .sorted(Comparator.comparing(
                                    (KafkaSetting row) -> !row.reason().isEmpty())
                            .thenComparing(KafkaSetting::name))
                    .forEach(row -> namesByNote.merge(
                            row.reason(),
                            "    " + row.name() + remark(row, ourDefaults.get(row.name())) + "\n",
                            String::concat));
            if (!namesByNote.isEmpty()) {
                text.append("\n#### " + support(fate) + "\n");
            }
            namesByNote.forEach(
                    (note, names) -> text.append((note.isEmpty() ? "" : "\n" + note + "\n") + "\n" + names));
        }
        return text.toString();
    }

    private static String support(Fate fate) {
        return switch (fate) {
            case OBEYED -> "Supported";
            case WITHOUT_EFFECT -> "No effect";
            case REFUSED -> "Unsupported";
        };
    }

    private static String remark(KafkaSetting row, String ourDefault) {
        if (row.fate() == Fate.REFUSED) {
            return "  (only " + row.allowed() + ")";
        }
        boolean differs = row.fate() == Fate.OBEYED
                && ourDefault != null
                && !row.defaultText().isEmpty()
                && !ourDefault.equals(row.defaultText());
        return differs
                ? "  (default: " + (ourDefault.isEmpty() ? "none" : ourDefault) + "; Kafka: " + row.defaultText() + ")"
                : "";
    }
}

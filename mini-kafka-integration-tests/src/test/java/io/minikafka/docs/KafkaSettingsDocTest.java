package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.BrokerConfig;
import io.minikafka.broker.config.KafkaSetting;
import io.minikafka.broker.config.KafkaSetting.Fate;
import io.minikafka.broker.config.KafkaTable;
import io.minikafka.broker.topic.TopicConfig;
import io.minikafka.common.config.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The table at the end of the page is made from the broker's own. People write the text before it. */
final class KafkaSettingsDocTest {
    private static final String FILE = "docs/reference/kafka-settings.md";
    private static final String HEAD = "| configs | of | fate | notes |\n|---|---|---|---|\n";

    @Test
    void thePageSaysWhatTheTablesSay() throws IOException {
        Map<String, String> brokerDefaults = new HashMap<>();
        for (Key<?> key : BrokerConfig.KEYS) {
            brokerDefaults.put(key.name(), key.defaultText());
        }
        String page = Papers.read(FILE);
        StringBuilder expected = new StringBuilder(page.substring(0, page.indexOf(HEAD)) + HEAD);
        for (Fate fate : Fate.values()) {
            expected.append(lines("broker", KafkaTable.broker(), fate, brokerDefaults));
            expected.append(lines("topic", KafkaTable.topic(), fate, TopicConfig.defaults(Map.of())));
        }
        for (Fate fate : Fate.values()) {
            expected.append(lines("broker, former", KafkaTable.formerBroker(), fate, Map.of()));
            expected.append(lines("topic, former", KafkaTable.formerTopic(), fate, Map.of()));
        }

        if (Boolean.getBoolean("minikafka.writeDocs")) {
            Files.writeString(Papers.file(FILE), expected);
        }

        assertThat(Papers.read(FILE)).isEqualTo(expected.toString());
    }

    /** Configs with the same notes share a line. */
    private static String lines(String of, KafkaTable table, Fate fate, Map<String, String> ourDefaults) {
        Map<String, List<String>> namesByNotes = new LinkedHashMap<>();
        for (KafkaSetting row : table.rows()) {
            if (row.fate() == fate) {
                String notes = (row.reason() + values(row, ourDefaults.get(row.name()))).strip();
                namesByNotes.computeIfAbsent(notes, none -> new ArrayList<>()).add("`" + row.name() + "`");
            }
        }
        StringBuilder lines = new StringBuilder();
        namesByNotes.forEach((notes, names) ->
                lines.append("| " + String.join(" | ", String.join(", ", names), of, fate.text(), notes) + " |\n"));
        return lines.toString();
    }

    private static String values(KafkaSetting row, String ourDefault) {
        if (row.fate() == Fate.REFUSED) {
            return " Accepted: " + row.allowed() + ".";
        }
        boolean differs = row.fate() == Fate.OBEYED
                && ourDefault != null
                && !row.defaultText().isEmpty()
                && !ourDefault.equals(row.defaultText());
        return differs
                ? " The default is " + (ourDefault.isEmpty() ? "none" : "`" + ourDefault + "`") + "; Kafka's is `"
                        + row.defaultText() + "`."
                : "";
    }
}

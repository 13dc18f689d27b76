package io.minikafka.broker.topic.config;

import io.minikafka.broker.config.kafka.KafkaSetting;
import io.minikafka.broker.config.kafka.KafkaTable;
import io.minikafka.common.api.DescribeConfigs.Entry;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What Kafka's tools look up among the configs of a broker: facts that we have too, and what the broker was given under Kafka's names. */
final class KafkaNames {
    private final Map<String, ConfigView> views = new TreeMap<>();

    private KafkaNames() {}

    static List<ConfigView> of(BrokerSettings settings, int brokerId, Path dataDir) {
        KafkaNames names = new KafkaNames();
        for (KafkaSetting setting : KafkaTable.broker().rows()) {
            String value = settings.given().get(setting.name());
            if (value != null) {
                String doc = ("A setting of Apache Kafka: " + setting.fate().text() + ". " + setting.reason()).strip();
                names.add(
                        setting.name(),
                        setting.isSecret() ? "" : value,
                        setting.type(),
                        settings.sourceOf(setting.name()),
                        doc);
            }
        }
        String folder = dataDir.toAbsolutePath().normalize().toString();
        names.fact("node.id", brokerId, "int", "The same as broker.id");
        names.fact("log.dir", folder, "list", "The data folder; see data.dir");
        names.fact("log.dirs", folder, "list", "The data folder; see data.dir");
        names.fact("process.roles", "broker,controller", "list", "Each broker can be the controller");
        names.fact("log.cleaner.enable", true, "boolean", "Compaction is always on");
        return List.copyOf(names.views.values());
    }

    private void fact(String name, Object value, String type, String doc) {
        add(name, value.toString(), type, ConfigSource.BROKER, doc);
    }

    private void add(String name, String value, String type, ConfigSource source, String doc) {
        views.put(name, ConfigView.of(new Entry(name, value, "", source.wireName(), true, type, doc), source));
    }
}

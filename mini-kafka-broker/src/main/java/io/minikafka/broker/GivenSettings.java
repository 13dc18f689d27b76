package io.minikafka.broker;

import io.minikafka.broker.config.KafkaTable;
import io.minikafka.broker.config.Synonyms;
import io.minikafka.broker.topic.ConfigSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings from files, variables and the command line. They are added in layers. A layer overrides those before it, also
 * where it has another name for a setting.
 */
final class GivenSettings {
    private final Map<String, Value> values = new TreeMap<>();
    private final List<String> overrides = new ArrayList<>();

    /** @param origin the file, variable or option that has the value */
    record Value(String name, String text, ConfigSource source, String origin) {
        private String shown() {
            return name + (isSecret(name) ? "" : "=" + text) + " from " + origin;
        }
    }

    void addLayer(List<Value> layer) {
        for (Value value : layer) {
            String setting = Synonyms.settingOf(value.name());
            for (Value weaker : List.copyOf(values.values())) {
                if (Synonyms.settingOf(weaker.name()).equals(setting)) {
                    values.remove(weaker.name());
                    noteOverride(value, weaker);
                }
            }
        }
        for (Value value : layer) {
            Value earlier = values.put(value.name(), value);
            if (earlier != null) {
                noteOverride(value, earlier);
            }
        }
    }

    /** Adds a value below all layers. */
    void addDefault(Value value) {
        values.putIfAbsent(value.name(), value);
    }

    Map<String, String> properties() {
        Map<String, String> properties = new HashMap<>();
        values.forEach((name, value) -> properties.put(name, value.text()));
        return properties;
    }

    Map<String, ConfigSource> sources() {
        Map<String, ConfigSource> sources = new HashMap<>();
        values.forEach((name, value) -> sources.put(name, value.source()));
        return sources;
    }

    /** A line for the log about each value that another one has replaced. */
    List<String> overrides() {
        return List.copyOf(overrides);
    }

    private void noteOverride(Value stronger, Value weaker) {
        if (!stronger.name().equals(weaker.name()) || !stronger.text().equals(weaker.text())) {
            overrides.add(stronger.shown() + " overrides " + weaker.shown());
        }
    }

    /** A name that is in no table may be a secret, as those of a listener are. */
    private static boolean isSecret(String name) {
        return BrokerConfig.KEYS.stream()
                .filter(key -> key.name().equals(name))
                .map(key -> key.isSecret())
                .findFirst()
                .or(() -> KafkaTable.broker().find(name).map(row -> row.isSecret()))
                .orElse(true);
    }
}

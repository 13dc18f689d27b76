package io.minikafka.broker.config;

import io.minikafka.broker.config.kafka.KafkaTable;
import io.minikafka.broker.config.kafka.Synonyms;
import io.minikafka.broker.config.kafka.Translation;
import io.minikafka.broker.config.kafka.Variables.Variable;
import io.minikafka.broker.topic.config.ConfigSource;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.References;
import io.minikafka.common.config.SettingText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
        static Value of(Variable variable) {
            return new Value(variable.name(), variable.value(), ConfigSource.ENVIRONMENT, variable.variable());
        }

        /** Whether it comes from a variable with this prefix. */
        boolean isFrom(String prefix) {
            return source == ConfigSource.ENVIRONMENT && origin.startsWith(prefix);
        }

        /** The text for the broker's own name of the setting, without references and units. Empty if it is not valid. */
        Optional<String> meaning() {
            Map<String, String> one = new HashMap<>(Map.of(name, text));
            try {
                References.resolve(one);
            } catch (ConfigException e) {
                return Optional.empty();
            }
            one.replaceAll(SettingText::toNumber);
            return Optional.ofNullable(
                            Translation.of(BrokerConfig.KEYS, one).settings().get(Synonyms.settingOf(name)))
                    .map(String::strip);
        }

        /** Kafka's default for both names of the id is -1. */
        boolean meansNoId() {
            return Synonyms.settingOf(name).equals("broker.id") && text.strip().equals("-1");
        }

        String shown() {
            return name + (isSecret(name) ? "" : "=" + text) + " from " + origin;
        }
    }

    void addLayer(List<Value> all) {
        all.stream().filter(Value::meansNoId).forEach(value -> overrides.add(value.shown() + " gives no id"));
        List<Value> layer = all.stream().filter(value -> !value.meansNoId()).toList();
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

    void remove(Value value) {
        values.remove(value.name(), value);
    }

    List<Value> values() {
        return List.copyOf(values.values());
    }

    /** The value that applies for a setting, under whichever of its names it was given. */
    Optional<Value> get(String setting) {
        return Synonyms.namesOf(setting).stream()
                .map(values::get)
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** The {@link Value#meaning} of a setting; empty if it is not given, or not valid. */
    String text(String setting) {
        return get(setting).flatMap(Value::meaning).orElse("");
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

    /** A line for the log about each value that another one has replaced, or that means no value. */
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
                .or(() -> KafkaTable.formerBroker().find(name).map(row -> row.isSecret()))
                .orElse(true);
    }
}

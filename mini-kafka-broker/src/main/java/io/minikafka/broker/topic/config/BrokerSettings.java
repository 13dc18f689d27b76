package io.minikafka.broker.topic.config;

import io.minikafka.common.config.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings with which the broker was started.
 *
 * @param keys all settings that exist
 * @param given the values that were set, by name; secrets are empty
 * @param sources where each value that was set comes from, by name
 */
public record BrokerSettings(List<Key<?>> keys, Map<String, String> given, Map<String, ConfigSource> sources) {
    public BrokerSettings {
        given = withoutSecrets(keys, given);
        sources = Map.copyOf(sources);
    }

    private static Map<String, String> withoutSecrets(List<Key<?>> keys, Map<String, String> given) {
        Map<String, String> shown = new HashMap<>(given);
        for (Key<?> key : keys) {
            if (key.isSecret()) {
                shown.replace(key.name(), "");
            }
        }
        return Map.copyOf(shown);
    }

    public Optional<Key<?>> key(String name) {
        return keys.stream().filter(key -> key.name().equals(name)).findFirst();
    }

    /** The setting that is the default of a config of groups. */
    Optional<Key<?>> defaultOf(Key<?> groupConfig) {
        return key(GroupDefaults.PREFIX + groupConfig.name());
    }

    ConfigSource sourceOf(String name) {
        return given.containsKey(name) ? sources.getOrDefault(name, ConfigSource.BROKER) : ConfigSource.DEFAULT;
    }

    public String valueOf(Key<?> key) {
        return given.getOrDefault(key.name(), key.defaultText());
    }
}

package io.minikafka.common.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The parsed values of a list of keys. Immutable. */
public final class Settings {
    private final Map<Key<?>, Object> values;
    private final Set<String> given;

    private Settings(Map<Key<?>, Object> values, Set<String> given) {
        this.values = values;
        this.given = given;
    }

    /**
     * Parses and checks all settings.
     *
     * @throws ConfigException with one line for each unknown name, wrong value and missing key
     */
    public static Settings parse(List<Key<?>> keys, Map<String, String> properties) {
        Map<String, String> problems = unknown(keys, properties);
        Map<Key<?>, Object> values = new HashMap<>();
        for (Key<?> key : keys) {
            String text = properties.getOrDefault(key.name(), key.required() ? null : key.defaultText());
            if (text == null) {
                problems.put(
                        key.name(), key.name() + " is missing; allowed: " + key.allowed() + " (" + key.meaning() + ")");
                continue;
            }
            try {
                values.put(key, key.parse(text));
            } catch (ConfigException e) {
                problems.put(key.name(), e.getMessage());
            }
        }
        if (!problems.isEmpty()) {
            throw new ConfigException(String.join(System.lineSeparator(), problems.values()))
                    .about(problems.keySet().iterator().next());
        }
        return new Settings(values, Set.copyOf(properties.keySet()));
    }

    /** A sentence for each unknown name, which suggests the key that it misspells. */
    public static Map<String, String> unknown(List<Key<?>> keys, Map<String, String> properties) {
        Set<String> names = namesOf(keys);
        Map<String, String> problems = new LinkedHashMap<>();
        for (String name : new TreeMap<>(properties).keySet()) {
            if (!names.contains(name)) {
                problems.put(name, name + " is not a setting" + Nearest.settingSuffix(name, names));
            }
        }
        return problems;
    }

    /** The keys of all these lists, in their order. */
    @SafeVarargs
    public static List<Key<?>> keysOf(List<Key<?>>... lists) {
        List<Key<?>> all = new ArrayList<>();
        for (List<Key<?>> keys : lists) {
            all.addAll(keys);
        }
        return List.copyOf(all);
    }

    public static Set<String> namesOf(List<Key<?>> keys) {
        return keys.stream().map(Key::name).collect(Collectors.toSet());
    }

    @SuppressWarnings("unchecked") // parse() has stored the value of this key's parser
    public <T> T get(Key<T> key) {
        return (T) values.get(key);
    }

    /** Whether the setting was named, whatever its value. */
    public boolean isGiven(Key<?> key) {
        return given.contains(key.name());
    }
}

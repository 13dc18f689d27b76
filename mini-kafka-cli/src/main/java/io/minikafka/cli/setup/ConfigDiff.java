package io.minikafka.cli.setup;

import io.minikafka.admin.ConfigChanges;
import io.minikafka.admin.ConfigEntry;
import io.minikafka.common.api.AlterConfigs;
import io.minikafka.common.config.SettingText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * How the configs of a topic or group change.
 *
 * @param after the values that apply afterwards, including defaults
 */
record ConfigDiff(ConfigChanges changes, Map<String, String> after, List<Change.Field> fields) {
    /** A wanted value that equals the broker's default is set too, because that default may change. */
    static ConfigDiff of(List<ConfigEntry> current, Map<String, String> wanted, boolean prune) {
        Map<String, String> own = own(current);
        Map<String, String> before = values(current);
        Map<String, String> after = new HashMap<>(before);
        after.putAll(wanted);
        ConfigChanges changes = ConfigChanges.NONE;
        List<Change.Field> fields = new ArrayList<>();
        for (String name : new TreeSet<>(wanted.keySet())) {
            if (!wanted.get(name).equals(own.get(name))) {
                changes = changes.set(name, wanted.get(name));
                String old = before.containsKey(name)
                        ? shown(name, before) + (own.containsKey(name) ? "" : " (default)")
                        : "";
                fields.add(new Change.Field(name, old, shown(name, after)));
            }
        }
        for (ConfigEntry config : current) {
            String name = config.name();
            if (prune && own.containsKey(name) && !wanted.containsKey(name)) {
                changes = changes.unset(name);
                after.put(name, normalized(name, config.defaultValue()));
                fields.add(new Change.Field(name, shown(name, before), shown(name, after) + " (default)"));
            }
        }
        return new ConfigDiff(changes, after, fields);
    }

    /** The configs that were set for the topic or group itself. */
    static Map<String, String> own(List<ConfigEntry> configs) {
        return values(configs.stream()
                .filter(config ->
                        config.source() == ConfigEntry.Source.TOPIC || config.source() == ConfigEntry.Source.GROUP)
                .toList());
    }

    static Map<String, String> values(List<ConfigEntry> configs) {
        Map<String, String> values = new TreeMap<>();
        configs.forEach(config -> values.put(config.name(), normalized(config.name(), config.value())));
        return values;
    }

    /** Without units, and without spaces around the elements of a list. */
    static String normalized(String name, String value) {
        return elements(value).stream()
                .map(element -> SettingText.toNumber(name, element))
                .collect(Collectors.joining(","));
    }

    static String withUnits(String name, String value) {
        return elements(value).stream()
                .map(element -> SettingText.shortest(name, element))
                .collect(Collectors.joining(","));
    }

    static List<String> elements(String value) {
        return value.isBlank()
                ? List.of()
                : Arrays.stream(value.split(",", -1)).map(String::strip).toList();
    }

    private static String shown(String name, Map<String, String> values) {
        return values.get(name).isEmpty() ? "''" : withUnits(name, values.get(name));
    }

    /** As a request has it, for the topic or group with this name. */
    List<AlterConfigs.Topic> asRequest(String name) {
        return List.of(new AlterConfigs.Topic(name, changes.toSet(), List.copyOf(changes.toUnset())));
    }
}

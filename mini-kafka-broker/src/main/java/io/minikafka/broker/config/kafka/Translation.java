package io.minikafka.broker.config.kafka;

import io.minikafka.broker.config.kafka.KafkaSetting.Fate;
import io.minikafka.broker.config.kafka.Synonyms.Synonym;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Nearest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Turns the settings that a user has given, with Kafka's names among them, into those of the broker's keys. */
public final class Translation {
    /** Of the settings of one listener. Their names have no end, so they are in no table. */
    static final String LISTENER_PREFIX = "listener.name.";

    /** Its reason applies to all settings of Kafka's plugins for tiered storage, and is shown in the log. */
    private static final String STORAGE_PLUGIN = "remote.log.storage.manager.class.name";

    private final Map<String, Key<?>> keys = new HashMap<>();
    private final Map<String, String> settings = new HashMap<>();
    private final Map<String, String> givenNames = new HashMap<>();
    private final Map<String, String> others = new HashMap<>();
    private final List<String> withoutEffect = new ArrayList<>();
    private final Map<String, List<String>> namesByReason = new TreeMap<>();
    private final List<String> overrides = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    private Translation() {}

    /** Reads Kafka's tables only for a name that is neither a key nor a synonym. */
    public static Translation of(List<Key<?>> keys, Map<String, String> given) {
        Translation translation = new Translation();
        keys.forEach(key -> translation.keys.put(key.name(), key));
        new TreeMap<>(given).forEach(translation::add);
        Stream.concat(Synonyms.ALL.stream(), Synonyms.SPLIT.stream())
                .filter(synonym -> given.containsKey(synonym.name()))
                .forEach(synonym -> translation.add(synonym, given));
        return translation;
    }

    /** The values of keys, and the settings of single listeners. */
    public Map<String, String> settings() {
        return settings;
    }

    /** The name under which the user has given a setting. */
    public String givenName(String setting) {
        return givenNames.getOrDefault(setting, setting);
    }

    /** The values that are accepted under other names of Kafka, without secrets. */
    public Map<String, String> others() {
        return others;
    }

    /** A line for each name that is unknown, and for each value that is refused. */
    public List<String> problems() {
        return problems;
    }

    /** Lines for the log, about the values that do not count. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>(overrides);
        if (!withoutEffect.isEmpty()) {
            notes.add("These settings of Kafka have no effect here (docs/reference/kafka-settings.md says why): "
                    + String.join(", ", withoutEffect));
        }
        namesByReason.forEach((reason, names) ->
                notes.add(String.join(", ", names) + (names.size() == 1 ? " has" : " have") + " no effect. " + reason));
        return notes;
    }

    private void add(String name, String value) {
        Key<?> key = keys.get(name);
        if (key != null || name.startsWith(LISTENER_PREFIX)) {
            settings.put(name, value);
            if (key != null && key.meaning().startsWith("Without effect:")) {
                withoutEffect.add(name);
            }
        } else if (!Synonyms.isSynonym(name)) {
            addByTable(name, value);
        }
    }

    private void addByTable(String name, String value) {
        String pluginReason =
                KafkaTable.broker().find(STORAGE_PLUGIN).orElseThrow().reason();
        if (name.startsWith("rsm.config.") || name.startsWith("rlmm.config.")) {
            explain(name, pluginReason); // the value is not kept, because it may be a credential
            return;
        }
        Optional<KafkaSetting> row = KafkaTable.broker().find(name).filter(found -> found.fate() != Fate.OBEYED);
        if (row.isEmpty()) {
            KafkaTable.formerBroker()
                    .find(name)
                    .ifPresentOrElse(
                            former -> addFormer(former, value),
                            () -> problems.add(name + " is not a setting" + hint(name)));
            return;
        }
        row.get().problem(value).ifPresent(problems::add);
        if (row.get().reason().equals(pluginReason)) {
            explain(name, pluginReason);
        } else {
            withoutEffect.add(name);
        }
        others.put(name, row.get().isSecret() ? "" : value);
    }

    private void addFormer(KafkaSetting row, String value) {
        row.problem(value).ifPresent(problems::add);
        explain(row.name(), row.reason());
    }

    private void explain(String name, String reason) {
        namesByReason.computeIfAbsent(reason, none -> new ArrayList<>()).add(name);
    }

    private String hint(String name) {
        if (KafkaTable.topic().find(name).isPresent()) {
            return "; it is a config of topics, and docs/reference/settings.md names the setting for its default";
        }
        Set<String> names = new HashSet<>(keys.keySet());
        names.addAll(KafkaTable.broker().names());
        names.addAll(KafkaTable.formerBroker().names());
        return Nearest.settingSuffix(name, names);
    }

    private void add(Synonym synonym, Map<String, String> given) {
        String name = synonym.name();
        if (Synonyms.isReplaced(name, given)) {
            addFormer(KafkaTable.formerBroker().find(name).orElseThrow(), given.get(name));
            return;
        }
        String value;
        try {
            value = synonym.convert(given.get(name));
        } catch (ConfigException e) {
            if (!problems.contains(e.getMessage())) { // a name for two settings is converted twice
                problems.add(e.getMessage());
            }
            return;
        }
        String stronger = settings.putIfAbsent(synonym.setting(), value);
        if (stronger == null) {
            givenNames.put(synonym.setting(), name);
        } else if (!stronger.strip().equals(value)) {
            String winner = givenName(synonym.setting()) + "=" + given.get(givenName(synonym.setting()));
            String loser = name + "=" + given.get(name);
            if (name.equals("node.id")) {
                problems.add(winner + " and " + loser + " contradict each other");
            } else {
                overrides.add(winner + " overrides " + loser);
            }
            return;
        }
        others.put(name, given.get(name));
    }
}

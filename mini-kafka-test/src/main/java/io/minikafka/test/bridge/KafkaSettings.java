package io.minikafka.test.bridge;

import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.config.kafka.Translation;
import io.minikafka.common.config.SettingText;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Adapts the settings that a test has written for Apache Kafka to a broker of the kit. */
public final class KafkaSettings {
    private static final String ADVERTISED = "advertised.listeners";
    private static final String PROTOCOLS = "listener.security.protocol.map";
    private static final String OF_LISTENER = "listener.name.";

    /** The kit decides where the files are, and how the nodes reach each other. */
    private static final Pattern OF_THE_KIT =
            Pattern.compile("log\\.dirs?|process\\.roles|port|(controller|zookeeper)\\..*"
                    + "|inter\\.broker\\.listener\\.name|security\\.inter\\.broker\\.protocol");

    /** A test that names a plugin tests that plugin, and would be wrong without it. */
    private static final Pattern PLUGIN = Pattern.compile("(?!confluent\\.).*\\.class(\\.name)?");

    private static final Map<String, String> KAFKAS_DEFAULTS = Map.ofEntries(
            Map.entry("min.insync.replicas", "1"),
            Map.entry("log.cleaner.backoff.ms", "15000"),
            Map.entry("offsets.retention.minutes", "10080"),
            Map.entry("group.share.auto.offset.reset", "latest"),
            Map.entry("group.share.isolation.level", "read_uncommitted"),
            Map.entry("group.share.dead.letters.enable", "false"));

    private KafkaSettings() {}

    /**
     * Leaves out what only Kafka's own nodes need. Logs a warning for each other setting that the broker would refuse, and leaves it out.
     *
     * @param given must have {@code listeners}
     * @throws IllegalArgumentException if a setting names a plugin
     */
    public static Map<String, String> adapt(Map<String, String> given) {
        return adapt(given, KafkaSettings::warn);
    }

    static Map<String, String> adapt(Map<String, String> given, Consumer<String> warnings) {
        List<String> controllers = SettingText.elements(
                given.getOrDefault("controller.listener.names", "CONTROLLER").toUpperCase(Locale.ROOT));
        Map<String, String> listeners = byName(given.get("listeners"));
        listeners.keySet().removeAll(controllers);
        if (listeners.isEmpty()) {
            throw new IllegalArgumentException(
                    "listeners is \"" + given.get("listeners") + "\"; allowed: at least one for clients");
        }
        Map<String, String> settings = new HashMap<>(KAFKAS_DEFAULTS);
        new TreeMap<>(given).forEach((name, value) -> {
            if (!OF_THE_KIT.matcher(name).matches()
                    && !isOfOtherListener(name, listeners.keySet())
                    && isAccepted(name, value, warnings)) {
                settings.put(name, value);
            }
        });
        settings.putAll(ofListeners(listeners, given));
        settings.remove(ADVERTISED, "");
        return settings;
    }

    /** Logs a warning about the settings of a test. */
    public static void warn(String warning) {
        System.getLogger("io.minikafka.test").log(System.Logger.Level.WARNING, warning);
    }

    private static Map<String, String> ofListeners(Map<String, String> listeners, Map<String, String> given) {
        Map<String, String> advertised = byName(given.getOrDefault(ADVERTISED, ""));
        advertised.keySet().retainAll(listeners.keySet());
        Map<String, String> protocols = byName(given.getOrDefault(PROTOCOLS, ""));
        for (String name : listeners.keySet()) {
            protocols.putIfAbsent(
                    name, name + ":" + (name.matches("SSL|SASL_PLAINTEXT|SASL_SSL") ? name : "PLAINTEXT"));
        }
        return Map.of(
                "listeners",
                String.join(",", listeners.values()),
                ADVERTISED,
                String.join(",", advertised.values()),
                PROTOCOLS,
                String.join(",", protocols.values()),
                "inter.broker.listener.name",
                (advertised.isEmpty() ? listeners : advertised)
                        .keySet()
                        .iterator()
                        .next());
    }

    private static boolean isOfOtherListener(String name, Set<String> listeners) {
        return name.startsWith(OF_LISTENER)
                && listeners.stream()
                        .noneMatch(own -> name.startsWith(OF_LISTENER + own.toLowerCase(Locale.ROOT) + "."));
    }

    private static boolean isAccepted(String name, String value, Consumer<String> warnings) {
        List<String> problems =
                Translation.of(BrokerConfig.KEYS, Map.of(name, value)).problems();
        if (!problems.isEmpty() && PLUGIN.matcher(name).matches()) {
            throw new IllegalArgumentException(problems.get(0) + System.lineSeparator() + "Leave out " + name
                    + ", or run this test with Apache Kafka");
        }
        problems.forEach(problem -> warnings.accept("Mini Kafka ignores " + name + ": " + problem));
        return problems.isEmpty();
    }

    /** The entries of a list, by the name of the listener with which each begins. */
    private static Map<String, String> byName(String list) {
        return SettingText.elements(list).stream()
                .collect(Collectors.toMap(
                        entry -> entry.split(":", 2)[0].toUpperCase(Locale.ROOT),
                        entry -> entry,
                        (first, second) -> first + "," + second, // the broker says what is wrong with that
                        LinkedHashMap::new));
    }
}

package io.minikafka.test;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Settings of the broker and of its clients that suit tests. */
final class TestSettings {
    private static final Pattern PORT = Pattern.compile(":(\\d+)\\s*$");

    private TestSettings() {}

    /** The smallest and quickest broker, with what a test wants to be different. */
    static Map<String, String> ofBroker(TestFolder folder, Map<String, String> wanted) {
        for (String name : List.of("log.dir", "log.dirs")) {
            if (wanted.containsKey(name)) {
                throw new IllegalArgumentException("leave out " + name + "=" + wanted.get(name)
                        + ": the broker has a temporary folder of its own");
            }
        }
        Map<String, String> settings = new HashMap<>(Map.of(
                "broker.id", "1",
                "num.network.threads", "1",
                "log.flush.policy", "os", // the data is thrown away
                "offsets.topic.num.partitions", "1",
                "log.cleaner.backoff.ms", "300000", // a jump of the clock takes its time for each look
                "offsets.retention.check.interval.ms", "3600000",
                "group.consumer.heartbeat.interval.ms", "1000", // Kafka's clients learn of a rebalance by a heartbeat
                "group.initial.rebalance.delay.ms", "0"));
        if (wanted.containsKey("node.id")) {
            settings.remove("broker.id");
        }
        if (wanted.getOrDefault("listeners", "").isBlank()) {
            Matcher advertised = PORT.matcher(wanted.getOrDefault("advertised.listeners", ""));
            settings.put("port", advertised.find() ? advertised.group(1) : "0");
        }
        String tiering = wanted.getOrDefault("remote.log.storage.system.enable", "");
        if (Boolean.parseBoolean(tiering.trim()) && !wanted.containsKey("bucket.url")) {
            settings.put("bucket.url", folder.bucket().toUri().toString());
            settings.put("bucket.interval.ms", "100");
        }
        settings.putAll(wanted);
        settings.put("data.dir", folder.data().toString());
        return settings;
    }

    /** Reads {@code name=value}, as annotations have it. */
    static Map<String, String> parse(String[] settings) {
        Map<String, String> parsed = new HashMap<>();
        for (String setting : settings) {
            int equals = setting.indexOf('=');
            if (equals < 0) {
                throw new IllegalArgumentException("broker property \"" + setting + "\"; allowed: name=value");
            }
            parsed.put(
                    setting.substring(0, equals).strip(),
                    setting.substring(equals + 1).strip());
        }
        return parsed;
    }

    /** For all clients: producers, consumers and Kafka Streams each ignore what is for the others. */
    static Properties ofClients(
            String bootstrapServers, String registryUrl, String streamsFolder, String[] namesAndValues) {
        Properties properties = new Properties();
        properties.putAll(Map.of(
                "bootstrap.servers", bootstrapServers,
                "key.serializer", "org.apache.kafka.common.serialization.StringSerializer",
                "value.serializer", "org.apache.kafka.common.serialization.StringSerializer",
                "key.deserializer", "org.apache.kafka.common.serialization.StringDeserializer",
                "value.deserializer", "org.apache.kafka.common.serialization.StringDeserializer",
                "default.key.serde", "org.apache.kafka.common.serialization.Serdes$StringSerde",
                "default.value.serde", "org.apache.kafka.common.serialization.Serdes$StringSerde",
                "auto.offset.reset", "earliest",
                "commit.interval.ms", "100",
                "state.dir", streamsFolder));
        properties.put("schema.registry.url", registryUrl);
        properties.putAll(pairs(namesAndValues));
        return properties;
    }

    /** Reads a name, its value, the next name … */
    static Map<String, String> pairs(String[] namesAndValues) {
        if (namesAndValues.length % 2 != 0) {
            throw new IllegalArgumentException(
                    "there is no value for the last of these names, each of which needs one: "
                            + Arrays.toString(namesAndValues));
        }
        Map<String, String> pairs = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            pairs.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return pairs;
    }
}

package io.minikafka.cli.records;

import io.minikafka.admin.ConfigEntry;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.records.RecordSource.Place;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The configs of a topic for which the broker refuses a record. A config that is not known refuses nothing. */
final class TopicLimits {
    private static final String MAX_BYTES = "max.message.bytes";
    private static final String BEFORE = "message.timestamp.before.max.ms";
    private static final String AFTER = "message.timestamp.after.max.ms";

    private final String topic;
    private final Map<String, String> configs = new HashMap<>();

    /** @param entries empty if the user may not read the configs */
    TopicLimits(String topic, List<ConfigEntry> entries) {
        this.topic = topic;
        entries.forEach(entry -> configs.put(entry.name(), entry.value()));
    }

    Retention retention() {
        return new Retention(topic, configs);
    }

    void requireSize(Place place, long bytes) {
        if (bytes > number(MAX_BYTES)) {
            throw CliException.failed(
                    place + ": the record takes " + bytes + " bytes; allowed: " + MAX_BYTES + " " + number(MAX_BYTES)
                            + " (MESSAGE_TOO_LARGE)",
                    "mini-kafka configs set " + topic + " " + MAX_BYTES + "=BYTES raises this limit of the topic");
        }
    }

    boolean isCompacted() {
        return configs.getOrDefault("cleanup.policy", "").contains("compact");
    }

    void requireNoKeyNeeded(Place place) {
        if (isCompacted()) {
            throw CliException.failed(
                    place + " has no key; allowed: records with a key, because " + topic + " is compacted",
                    "--key-field, --key-separator, --key or \"key\" of --json gives a record a key");
        }
    }

    void requireTimestamp(Place place, long timestamp, long nowMs) {
        String limit = timestamp < nowMs ? BEFORE : AFTER;
        if ("CreateTime".equals(configs.get("message.timestamp.type")) && Math.abs(timestamp - nowMs) > number(limit)) {
            throw CliException.failed(
                    place + " has the timestamp " + timestamp + "; allowed: at most " + number(limit) + " ms "
                            + (timestamp < nowMs ? "before" : "after") + " the present time (INVALID_TIMESTAMP)",
                    "mini-kafka configs set " + topic + " " + limit + "=MS raises this limit of the topic");
        }
    }

    private long number(String name) {
        return configs.containsKey(name) ? Long.parseLong(configs.get(name)) : Long.MAX_VALUE;
    }
}

package io.minikafka.cli.queues;

import io.minikafka.admin.ConfigChanges;
import io.minikafka.cli.configs.ConfigChange;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.config.DurationText;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code queues create} and {@code queues set}. Each stands for a config of the group. */
final class QueueOptions {
    private static final String NONE = "none";

    @Option(
            names = "--backoff",
            paramLabel = "TIME,...",
            description = "How long a record waits after its first, second and later failures, for example 1s,10s,1m. "
                    + "The last duration applies to all further failures.")
    private String backoff;

    @Option(
            names = "--deliveries",
            paramLabel = "N",
            description =
                    "Number of failed deliveries after which a record is dead, from 2 to 1000. The broker's default is 5.")
    private String deliveries;

    @Option(
            names = "--lock",
            paramLabel = "TIME",
            description = "How long a worker may hold a record without renewing its lock. The broker's default is 30s.")
    private String lock;

    @Option(
            names = "--ordering",
            paramLabel = "key|none",
            description = "With key, a record waits until the earlier records of its key are finished.")
    private String ordering;

    @Option(
            names = "--dead-letters",
            paramLabel = "TOPIC|none",
            description =
                    "The dead-letter topic, which is created if necessary. With the value none, dead records are dropped.")
    private String deadLetters;

    /** The configs of the options that are given, without the dead-letter topic. */
    Map<String, String> configs() {
        Map<String, String> configs = new HashMap<>();
        configs.put("share.redelivery.backoff.ms", withUnits("--backoff", backoff));
        configs.put("share.delivery.count.limit", deliveries);
        configs.put("share.record.lock.duration.ms", withUnits("--lock", lock));
        configs.put("share.ordering", ordering);
        configs.values().removeIf(Objects::isNull);
        configs.replaceAll(ConfigChange::toNumbers);
        return configs;
    }

    /** A bare 5 would be 5 ms. Null and empty text pass. */
    private static String withUnits(String option, String times) {
        if (times != null
                && !times.isEmpty()
                && !Arrays.stream(times.split(",", -1))
                        .map(String::strip)
                        .allMatch(time ->
                                time.equals("0") || DurationText.parse(time).isPresent())) {
            throw CliException.usage(option + " is '" + times + "'", "allowed: times such as " + DurationText.EXAMPLES);
        }
        return times;
    }

    /** Empty if the option is not given; empty text for no topic. */
    Optional<String> deadLetterTopic() {
        return Optional.ofNullable(deadLetters).map(name -> name.equals(NONE) ? "" : name);
    }

    static ConfigChanges setting(Map<String, String> configs) {
        ConfigChanges changes = ConfigChanges.NONE;
        for (Map.Entry<String, String> config : configs.entrySet()) {
            changes = changes.set(config.getKey(), config.getValue());
        }
        return changes;
    }
}

package io.minikafka.cli.queues;

import io.minikafka.common.config.SettingText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Why a topic can delete records that a queue has not finished.
 *
 * @param cause such as {@code retention.ms=7d}
 * @param remedy how to keep the records
 */
public record JobExpiry(String cause, String remedy) {
    private static final String POLICY = "cleanup.policy";
    private static final List<String> LIMITS = List.of("retention.ms", "retention.bytes");

    /** Judges the configs of a topic, which must include the defaults. */
    public static Optional<JobExpiry> of(Map<String, String> configs) {
        String policy = configs.getOrDefault(POLICY, "").toLowerCase(Locale.ROOT);
        if (policy.contains("compact")) {
            return Optional.of(new JobExpiry(POLICY + "=" + policy, "use a topic without compaction"));
        }
        List<String> limits = LIMITS.stream()
                .filter(name -> policy.contains("delete")
                        && !configs.getOrDefault(name, "-1").startsWith("-"))
                .toList();
        return limits.isEmpty()
                ? Optional.empty()
                : Optional.of(new JobExpiry(
                        all(limits.stream().map(name -> name + "=" + SettingText.shortest(name, configs.get(name)))),
                        "set " + all(limits.stream().map(name -> name + "=-1")) + " for the topic"));
    }

    /** The remedy for the topic of a queue, which would otherwise grow without limit. */
    public String remedyFor(String queue) {
        return remedy + ", with " + QueueQuery.CONSUMED_BY + "=" + queue;
    }

    private static String all(Stream<String> texts) {
        return texts.collect(Collectors.joining(" and "));
    }
}

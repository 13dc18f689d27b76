package io.minikafka.broker.feature.loss;

import io.minikafka.common.api.QueueDefaults;
import io.minikafka.common.config.SettingText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Finds the config changes after which the broker deletes records that it keeps now. An invalid number is no such change.
 *
 * <p>Both maps include the defaults.
 */
record LossCauses(Map<String, String> before, Map<String, String> after) {
    /** The topic configs that matter here, by the broker setting that is their default. */
    static final Map<String, String> DEFAULTS = Map.of(
            "log.cleanup.policy", "cleanup.policy",
            "log.retention.ms", "retention.ms",
            "log.retention.bytes", "retention.bytes",
            "log.cleaner.delete.retention.ms", "delete.retention.ms",
            "log.cleaner.min.compaction.lag.ms", "min.compaction.lag.ms");

    /** Whether a change of these defaults can delete records of a topic whose own configs are unknown. */
    static boolean endangerAnyTopic(Map<String, String> before, Map<String, String> after) {
        return !list(before, "cleanup.policy").containsAll(list(after, "cleanup.policy"))
                || !new LossCauses(before, after)
                        .lowered(after.keySet().toArray(new String[0]))
                        .isEmpty();
    }

    Optional<String> ofTopic() {
        List<String> causes = new ArrayList<>();
        List<String> policy = list(after, "cleanup.policy");
        if (!list(before, "cleanup.policy").containsAll(policy)) {
            causes.add("cleanup.policy");
        }
        if (policy.contains("delete")) {
            causes.addAll(lowered("retention.ms", "retention.bytes"));
        }
        if (policy.contains("compact")) {
            causes.addAll(lowered("delete.retention.ms", "min.compaction.lag.ms"));
            if (isTurnedOff(QueueDefaults.TAKES_DEAD_LETTERS)) {
                causes.add(QueueDefaults.TAKES_DEAD_LETTERS);
            }
        }
        List<String> awaited = list(before, QueueDefaults.CONSUMED_BY);
        List<String> awaitedAfter = list(after, QueueDefaults.CONSUMED_BY);
        if (!awaitedAfter.isEmpty() && (awaited.isEmpty() || !awaitedAfter.containsAll(awaited))) {
            causes.add(QueueDefaults.CONSUMED_BY);
        }
        if (isTurnedOff("remote.storage.enable")) {
            causes.add("remote.storage.enable");
        }
        return causes.isEmpty()
                ? Optional.empty()
                : Optional.of("the new " + String.join(" and ", causes) + " can delete records");
    }

    boolean startsCompaction() {
        return list(after, "cleanup.policy").contains("compact")
                && !list(before, "cleanup.policy").contains("compact");
    }

    Optional<String> ofQueue() {
        boolean drops = list(after, QueueDefaults.DEAD_LETTER_TOPIC).isEmpty()
                || isTurnedOff("errors.deadletterqueue.copy.record.enable");
        return drops && !list(before, QueueDefaults.DEAD_LETTER_TOPIC).isEmpty()
                ? Optional.of("the queue no longer keeps its dead records")
                : Optional.empty();
    }

    /** The value of {@code retention.ms} or {@code retention.bytes}, if it deletes more after the change than before. */
    OptionalLong tightened(String name) {
        long limit = retention(after, name);
        return limit < retention(before, name) ? OptionalLong.of(limit) : OptionalLong.empty();
    }

    private static long retention(Map<String, String> configs, String name) {
        return list(configs, "cleanup.policy").contains("delete") ? limit(configs, name) : Long.MAX_VALUE;
    }

    private List<String> lowered(String... names) {
        return Arrays.stream(names)
                .filter(name -> limit(after, name) < limit(before, name))
                .toList();
    }

    private static long limit(Map<String, String> configs, String name) {
        try {
            long limit = Long.parseLong(
                    SettingText.toNumber(name, configs.getOrDefault(name, "")).strip());
            return limit < 0 ? Long.MAX_VALUE : limit;
        } catch (NumberFormatException invalid) {
            return Long.MAX_VALUE;
        }
    }

    private boolean isTurnedOff(String name) {
        return Boolean.parseBoolean(before.get(name))
                && !Boolean.parseBoolean(after.getOrDefault(name, "").strip());
    }

    private static List<String> list(Map<String, String> configs, String name) {
        String value = configs.getOrDefault(name, "");
        return SettingText.elements(name.equals("cleanup.policy") ? value.toLowerCase(Locale.ROOT) : value);
    }
}

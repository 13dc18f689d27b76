package io.minikafka.cli.setup;

import io.minikafka.cli.queues.QueueQuery;
import io.minikafka.common.queue.QueueDefaults;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Finds the config changes after which the broker deletes records that it keeps now. */
final class RecordLoss {
    private RecordLoss() {}

    /** The values must be valid. */
    static Optional<String> ofTopic(ConfigDiff diff) {
        List<String> causes = new ArrayList<>();
        List<String> policy = list(diff.after(), "cleanup.policy");
        if (!list(diff.before(), "cleanup.policy").containsAll(policy)) {
            causes.add("cleanup.policy");
        }
        if (policy.contains("delete")) {
            causes.addAll(lowered(diff, "retention.ms", "retention.bytes"));
        }
        if (policy.contains("compact")) {
            causes.addAll(lowered(diff, "delete.retention.ms", "min.compaction.lag.ms"));
            if (isTurnedOff(diff, QueueDefaults.TAKES_DEAD_LETTERS)) {
                causes.add(QueueDefaults.TAKES_DEAD_LETTERS);
            }
        }
        List<String> awaited = list(diff.before(), QueueQuery.CONSUMED_BY);
        List<String> awaitedAfter = list(diff.after(), QueueQuery.CONSUMED_BY);
        if (!awaitedAfter.isEmpty() && (awaited.isEmpty() || !awaitedAfter.containsAll(awaited))) {
            causes.add(QueueQuery.CONSUMED_BY);
        }
        if (isTurnedOff(diff, "remote.storage.enable")) {
            causes.add("remote.storage.enable");
        }
        return causes.isEmpty()
                ? Optional.empty()
                : Optional.of("the new " + String.join(" and ", causes) + " can delete records");
    }

    static Optional<String> ofQueue(ConfigDiff diff) {
        boolean drops = list(diff.after(), QueueQuery.DEAD_LETTER_TOPIC).isEmpty()
                || isTurnedOff(diff, "errors.deadletterqueue.copy.record.enable");
        return drops && !list(diff.before(), QueueQuery.DEAD_LETTER_TOPIC).isEmpty()
                ? Optional.of("the queue no longer keeps its dead records")
                : Optional.empty();
    }

    private static List<String> lowered(ConfigDiff diff, String... names) {
        return Arrays.stream(names)
                .filter(name ->
                        limit(diff.after().get(name)) < limit(diff.before().get(name)))
                .toList();
    }

    private static long limit(String value) {
        long limit = Long.parseLong(value);
        return limit < 0 ? Long.MAX_VALUE : limit;
    }

    private static boolean isTurnedOff(ConfigDiff diff, String name) {
        return Boolean.parseBoolean(diff.before().get(name))
                && !Boolean.parseBoolean(diff.after().get(name));
    }

    private static List<String> list(Map<String, String> configs, String name) {
        String value = configs.getOrDefault(name, "");
        return ConfigDiff.elements(name.equals("cleanup.policy") ? value.toLowerCase(Locale.ROOT) : value);
    }
}

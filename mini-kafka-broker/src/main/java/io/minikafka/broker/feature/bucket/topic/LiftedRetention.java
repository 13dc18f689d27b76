package io.minikafka.broker.feature.bucket.topic;

import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Turns off each limit of retention that would delete restored records at once or soon. */
final class LiftedRetention {
    private static final String TIME = "retention.ms";
    private static final String SIZE = "retention.bytes";
    private static final String NO_LIMIT = "-1";

    private LiftedRetention() {}

    /**
     * Returns the configs to set.
     *
     * @param ageMs of the oldest record. It is too old with nine tenths of the retention
     * @param bytes of the largest partition
     */
    static Map<String, String> of(RetentionConfig retention, long ageMs, long bytes) {
        Map<String, String> lifted = new TreeMap<>();
        if (retention.retentionMs() >= 0 && ageMs >= retention.retentionMs() / 10 * 9) {
            lifted.put(TIME, NO_LIMIT);
        }
        if (retention.retentionBytes() >= 0 && bytes >= Math.max(1, retention.retentionBytes())) {
            lifted.put(SIZE, NO_LIMIT);
        }
        return lifted;
    }

    /** Says how to get each lifted limit back. */
    static List<String> todo(TopicImage saved, TopicImage restored) {
        return Stream.of(TIME, SIZE)
                .filter(name -> NO_LIMIT.equals(restored.configs().get(name))
                        && !NO_LIMIT.equals(saved.configs().get(name)))
                .map(name -> name + " is -1 for now, because it would delete restored records. When they may go, run"
                        + " \"mini-kafka configs "
                        + (saved.configs().containsKey(name)
                                ? "set " + restored.name() + " " + name + "="
                                        + saved.configs().get(name).trim()
                                : "unset " + restored.name() + " " + name)
                        + "\"")
                .toList();
    }
}

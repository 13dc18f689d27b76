package io.minikafka.broker.topic.config;

import static io.minikafka.broker.log.segment.RetentionConfig.UNLIMITED;
import static io.minikafka.broker.topic.config.TopicSettings.LOCAL_RETENTION_BYTES;
import static io.minikafka.broker.topic.config.TopicSettings.LOCAL_RETENTION_MS;
import static io.minikafka.broker.topic.config.TopicSettings.RETENTION_BYTES;
import static io.minikafka.broker.topic.config.TopicSettings.RETENTION_MS;

import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What the topic configs of tiered storage mean, and which combinations are allowed. */
public final class TieringConfigs {
    private static final long SAME_AS_TOTAL = -2;
    private static final Limit TIME = new Limit(LOCAL_RETENTION_MS, RETENTION_MS);
    private static final Limit SIZE = new Limit(LOCAL_RETENTION_BYTES, RETENTION_BYTES);
    private static final List<Limit> LIMITS = List.of(TIME, SIZE);

    private TieringConfigs() {}

    /** As in Kafka, the limits also apply with an empty {@code cleanup.policy}. */
    static RetentionConfig localRetention(Settings settings, RetentionConfig total) {
        return settings.get(TopicOnlyConfigs.COPY_DISABLED)
                ? total
                : new RetentionConfig(TIME.effective(settings), SIZE.effective(settings));
    }

    /** Returns what Kafka does not allow in the configs of a tiered topic. */
    static List<String> problems(Settings settings) {
        List<String> problems = new ArrayList<>();
        if (settings.get(TopicSettings.CLEANUP_POLICY.topicKey()).contains(TopicSettings.COMPACT)) {
            problems.add(TopicOnlyConfigs.REMOTE_STORAGE.name()
                    + " is true, and cleanup.policy has compact; allowed: one of them");
        }
        LIMITS.forEach(limit -> limit.problem(settings, TopicSetting::topicKey).ifPresent(problems::add));
        return problems;
    }

    /** The same for the broker's defaults, under the names of its settings. */
    static List<String> problemsOfDefaults(Settings settings) {
        return LIMITS.stream()
                .flatMap(limit -> limit.problem(settings, TopicSetting::brokerKey).stream())
                .toList();
    }

    /**
     * Refuses a change that adds a problem. A topic can already have one, from the source of its mirror or from a restart with
     * other defaults, and that must not block unrelated changes.
     *
     * @throws BrokerException {@link ErrorCode#INVALID_CONFIG}
     */
    public static void requireNoNewProblem(String topic, List<String> before, List<String> after) {
        if (!before.containsAll(after)) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_CONFIG, "topic " + topic + ": " + String.join("; ", after));
        }
    }

    /** A limit of the local retention, and the one that also covers the bucket. */
    private record Limit(TopicSetting<Long> localSetting, TopicSetting<Long> totalSetting) {
        /** The local value can exceed the total one if a default has changed since the configs were checked. */
        long effective(Settings settings) {
            long local = settings.get(localSetting.topicKey());
            long total = Math.max(UNLIMITED, settings.get(totalSetting.topicKey()));
            return local == SAME_AS_TOTAL || exceeds(local, total) ? total : local;
        }

        Optional<String> problem(Settings settings, Function<TopicSetting<Long>, Key<Long>> shown) {
            long local = settings.get(localSetting.topicKey());
            long total = settings.get(totalSetting.topicKey());
            String given =
                    shown.apply(localSetting).name() + " is " + local + (local == UNLIMITED ? " (no limit)" : "");
            String bound = shown.apply(totalSetting).name() + ", which is " + total;
            if (settings.get(TopicOnlyConfigs.COPY_DISABLED) && local != SAME_AS_TOTAL && local != total) {
                return Optional.of(given + ", and " + TopicOnlyConfigs.COPY_DISABLED.name()
                        + " is true; allowed: -2, or the same as " + bound);
            }
            return exceeds(local, total) ? Optional.of(given + "; allowed: at most " + bound) : Optional.empty();
        }
    }

    private static boolean exceeds(long local, long total) {
        return total >= 0 && (local == UNLIMITED || local > total);
    }
}

package io.minikafka.broker.group.model;

import io.minikafka.broker.topic.config.StreamsSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** What the metadata says about groups now. The defaults are for a broker without metadata. For any thread; never blocks. */
public interface LiveSettings {
    LiveSettings DEFAULTS = new LiveSettings() {};

    /** The rules for the members of one share group, of which it may have {@code maxSize}. */
    record ShareMembership(int sessionTimeoutMs, int heartbeatIntervalMs, int maxSize) {}

    /** The group's own {@code consumer.session.timeout.ms}. */
    default OptionalInt consumerSessionTimeoutMs(String groupId) {
        return OptionalInt.empty();
    }

    /** The group's own {@code consumer.heartbeat.interval.ms}. */
    default OptionalInt consumerHeartbeatIntervalMs(String groupId) {
        return OptionalInt.empty();
    }

    default ShareMembership share(String groupId) {
        return new ShareMembership(45_000, 5_000, 1_000);
    }

    default StreamsSettings streams(String groupId) {
        return new StreamsSettings(
                45_000, 5_000, false, 0, 100, 1_000, List.of(), StreamsSettings.OffsetReports.DEFAULT);
    }

    /** How long committed offsets are kept, if that differs from the setting with which the broker was started. */
    default Optional<Duration> offsetsRetention() {
        return Optional.empty();
    }

    /** Whether no offset and no group may expire now. */
    default boolean isDeletionPaused() {
        return false;
    }

    /** Whether a mirror copies the topic. */
    default boolean isMirrored(String topic) {
        return false;
    }

    /** The topic that gets the dead records of a share group. */
    default Optional<String> deadLetterTopic(String groupId) {
        return Optional.empty();
    }

    /** Throws until the metadata says that there may be streams groups. */
    default void requireStreamsGroups() {}
}

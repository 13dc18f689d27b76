package io.minikafka.broker.group;

import io.minikafka.broker.group.model.LiveSettings;
import io.minikafka.broker.topic.config.StreamsSettings;
import java.util.List;

/** Settings of streams groups that a test can change. */
final class TestLiveSettings implements LiveSettings {
    int sessionMs = 30_000;
    boolean isIntervalSet;
    int standbys;
    int delayMs;
    int maxSize = 100;
    List<String> acceptedGrownTopics = List.of();

    @Override
    public StreamsSettings streams(String groupId) {
        return new StreamsSettings(
                sessionMs,
                5_000,
                isIntervalSet,
                standbys,
                delayMs,
                maxSize,
                acceptedGrownTopics,
                StreamsSettings.OffsetReports.DEFAULT);
    }
}

package io.minikafka.consumer.listener;

import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Settings;
import io.minikafka.consumer.ConsumerConfig;
import io.minikafka.consumer.ShareConsumerConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The consumer's settings that the listener reads or overrides. The consumer checks all others. Immutable. */
final class ListenerConfig {
    final String groupId;
    final Duration commitInterval;
    final Duration maxPollInterval;
    /** At most half of the buffer, so that a poll has room before the handlers run out of records. */
    final int maxPollRecords;

    private final Map<String, Object> given;

    ListenerConfig(Map<String, Object> given, int bufferRecords) {
        Settings settings = ClientSettings.of(given, ConsumerConfig.FETCH_SEARCH, ConsumerConfig.FETCH_WHERE)
                .parse(
                        List.of(
                                ConsumerConfig.GROUP_ID,
                                ConsumerConfig.AUTO_COMMIT_INTERVAL_MS,
                                ConsumerConfig.MAX_POLL_INTERVAL_MS,
                                ConsumerConfig.MAX_POLL_RECORDS),
                        (name, problem) -> {});
        this.given = given;
        this.groupId = settings.get(ConsumerConfig.GROUP_ID);
        this.commitInterval = Duration.ofMillis(settings.get(ConsumerConfig.AUTO_COMMIT_INTERVAL_MS));
        this.maxPollInterval = Duration.ofMillis(settings.get(ConsumerConfig.MAX_POLL_INTERVAL_MS));
        this.maxPollRecords = Math.min(settings.get(ConsumerConfig.MAX_POLL_RECORDS), Math.max(1, bufferRecords / 2));
        if (groupId.isBlank()) {
            throw new ConfigException("group.id is missing; allowed: the name of the listener's group");
        }
    }

    /** Auto commit would commit records that are still in the buffer. */
    Map<String, Object> ofConsumer() {
        Map<String, Object> all = new HashMap<>(given);
        all.put(ConsumerConfig.ENABLE_AUTO_COMMIT.name(), "false");
        all.put(ConsumerConfig.MAX_POLL_RECORDS.name(), Integer.toString(maxPollRecords));
        return all;
    }

    Map<String, Object> ofShareConsumer() {
        Map<String, Object> all = new HashMap<>(given);
        all.put(ShareConsumerConfig.SHARE_ACKNOWLEDGEMENT_MODE.name(), "explicit");
        all.put(ShareConsumerConfig.SHARE_ACQUIRE_MODE.name(), "record_limit");
        return all;
    }
}

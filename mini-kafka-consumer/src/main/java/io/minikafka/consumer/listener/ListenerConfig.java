package io.minikafka.consumer.listener;

import io.minikafka.common.client.ClientConfig;
import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Settings;
import io.minikafka.consumer.ConsumerConfig;
import io.minikafka.consumer.ShareConsumerConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The consumer's settings that the listener reads or overrides. The consumer checks all others. Immutable. */
final class ListenerConfig {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
    private static final String TRACING = "io.minikafka.consumer.opentelemetry.TracingConsumerInterceptor";

    final ClientSettings resolved;
    final String groupId;
    final Duration commitInterval;
    final Duration maxPollInterval;
    final int bufferRecords;
    /** At most half of the buffer, so that a poll has room before the handlers run out of records. */
    final int maxPollRecords;

    final boolean createsTopics;
    final boolean isExactlyOnce;
    final Map<String, Object> given;

    private final List<String> interceptors;

    ListenerConfig(Map<String, Object> given, int bufferRecords, boolean isExactlyOnce) {
        this.isExactlyOnce = isExactlyOnce;
        this.resolved = ClientSettings.of(given, ConsumerConfig.FETCH_SEARCH, ConsumerConfig.FETCH_WHERE);
        Settings settings = resolved.parse(
                List.of(
                        ConsumerConfig.GROUP_ID,
                        ConsumerConfig.AUTO_COMMIT_INTERVAL_MS,
                        ConsumerConfig.MAX_POLL_INTERVAL_MS,
                        ConsumerConfig.MAX_POLL_RECORDS,
                        ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS,
                        ConsumerConfig.INTERCEPTOR_CLASSES),
                (name, problem) -> {});
        this.given = given;
        this.bufferRecords = bufferRecords;
        this.groupId = settings.get(ConsumerConfig.GROUP_ID);
        this.commitInterval = Duration.ofMillis(settings.get(ConsumerConfig.AUTO_COMMIT_INTERVAL_MS));
        this.maxPollInterval = Duration.ofMillis(settings.get(ConsumerConfig.MAX_POLL_INTERVAL_MS));
        this.maxPollRecords = Math.min(settings.get(ConsumerConfig.MAX_POLL_RECORDS), Math.max(1, bufferRecords / 2));
        this.createsTopics = settings.get(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS);
        this.interceptors = settings.get(ConsumerConfig.INTERCEPTOR_CLASSES);
        if (groupId.isBlank()) {
            throw new ConfigException("group.id is missing; allowed: the name of the listener's group");
        }
    }

    boolean isTraced() {
        return interceptors.contains(TRACING);
    }

    Map<String, Object> ofConsumer() {
        Map<String, Object> all = new HashMap<>(given);
        override(all, ConsumerConfig.ENABLE_AUTO_COMMIT, "false", "it commits finished records itself");
        override(all, ConsumerConfig.MAX_POLL_RECORDS, Integer.toString(maxPollRecords), "that is half of its buffer");
        if (isExactlyOnce) {
            override(all, ConsumerConfig.ISOLATION_LEVEL, "read_committed", "it must not process aborted records");
        }
        return all;
    }

    Map<String, Object> ofShareConsumer() {
        Map<String, Object> all = new HashMap<>(given);
        if (interceptors.equals(List.of(TRACING))) { // it is for the listener: a share consumer takes none
            all.put(ConsumerConfig.INTERCEPTOR_CLASSES.name(), "");
        }
        override(all, ShareConsumerConfig.SHARE_ACKNOWLEDGEMENT_MODE, "explicit", "it accepts only finished records");
        override(all, ShareConsumerConfig.SHARE_ACQUIRE_MODE, "record_limit", "it takes records for free handlers");
        return all;
    }

    /** Those of the given settings that all clients have. */
    Map<String, Object> ofProducer() {
        Map<String, Object> shared = new HashMap<>(given);
        shared.keySet().retainAll(Settings.namesOf(ClientConfig.KEYS));
        return shared;
    }

    /** The settings that all clients have. Call it after the consumer has accepted them. */
    Settings common() {
        return resolved.parse(ClientConfig.KEYS, (name, problem) -> {});
    }

    private void override(Map<String, Object> all, Key<?> key, String value, String reason) {
        String asked = resolved.text(key);
        if (!asked.isEmpty() && !asked.equalsIgnoreCase(value)) {
            LOG.warn(
                    "the listener of group {} ignores {}={} and uses {}, because {}",
                    groupId,
                    key,
                    asked,
                    value,
                    reason);
        }
        all.put(key.name(), value);
    }
}

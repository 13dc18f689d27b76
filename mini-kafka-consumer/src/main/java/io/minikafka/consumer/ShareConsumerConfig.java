package io.minikafka.consumer;

import io.minikafka.common.client.ClientConfig;
import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Settings;
import io.minikafka.common.metrics.ClientMetrics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The settings of a share consumer, with Kafka's names and defaults. Immutable. */
public final class ShareConsumerConfig {
    public static final Key<String> GROUP_ID =
            new Key<>("group.id", "", Parser.text(), "Share group to join; required");
    public static final Key<String> SHARE_ACKNOWLEDGEMENT_MODE = new Key<>(
            "share.acknowledgement.mode",
            "implicit",
            Parser.oneOf("implicit", "explicit"),
            "With implicit, the next poll or commit accepts all delivered records. With explicit, the application must"
                    + " acknowledge each record");
    public static final Key<String> SHARE_ACQUIRE_MODE = new Key<>(
            "share.acquire.mode",
            "batch_optimized",
            Parser.oneOfInAnyCase("batch_optimized", "record_limit"), // as in Kafka
            "With record_limit, a poll returns at most max.poll.records. With batch_optimized, it may return more in"
                    + " order to complete a batch");

    /** All settings, in the order of {@code docs/reference/settings.md}. */
    public static final List<Key<?>> KEYS = Settings.keysOf(
            ClientConfig.KEYS,
            List.of(
                    GROUP_ID,
                    SHARE_ACKNOWLEDGEMENT_MODE,
                    SHARE_ACQUIRE_MODE,
                    ConsumerConfig.MAX_POLL_RECORDS,
                    ConsumerConfig.MAX_POLL_INTERVAL_MS,
                    ConsumerConfig.FETCH_MAX_BYTES,
                    ConsumerConfig.FETCH_MAX_WAIT_MS,
                    ConsumerConfig.KEY_DESERIALIZER,
                    ConsumerConfig.VALUE_DESERIALIZER,
                    ConsumerConfig.CHECK_CRCS,
                    ConsumerConfig.DEFAULT_API_TIMEOUT_MS,
                    ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS));

    /** Settings of other consumers that would mislead here, and what to use. Kafka refuses them, too. */
    private static final Map<String, String> REFUSED = Map.of(
            "auto.offset.reset", "the group's config share.auto.offset.reset",
            "isolation.level", "the group's config share.isolation.level",
            "session.timeout.ms", "the group's config share.session.timeout.ms",
            "heartbeat.interval.ms", "the group's config share.heartbeat.interval.ms",
            "enable.auto.commit", "share.acknowledgement.mode",
            "group.instance.id", "client.id to name a worker",
            "group.protocol", "none: share groups have one protocol",
            "group.remote.assignor", "none: each worker has all partitions",
            "partition.assignment.strategy", "none: each worker has all partitions");

    final ClientConfig client;
    final String metricsId;
    final String groupId;
    final boolean explicit;
    final boolean batchOptimized;
    final int maxPollRecords;
    final Duration maxPollInterval;
    final int fetchMaxBytes;
    final int fetchMaxWaitMs;
    final boolean checkCrcs;
    final Duration defaultApiTimeout;
    final boolean allowAutoCreateTopics;

    private ShareConsumerConfig(ClientSettings given) {
        Settings settings = ConsumerConfig.parse(KEYS, given);
        this.client = ClientConfig.of(settings);
        this.metricsId = given.text(ClientConfig.CLIENT_ID).isEmpty()
                ? ClientMetrics.uniqueId(client.clientId)
                : client.clientId;
        this.groupId = settings.get(GROUP_ID);
        this.explicit = settings.get(SHARE_ACKNOWLEDGEMENT_MODE).equals("explicit");
        this.batchOptimized = settings.get(SHARE_ACQUIRE_MODE).equals("batch_optimized");
        this.maxPollRecords = settings.get(ConsumerConfig.MAX_POLL_RECORDS);
        this.maxPollInterval = Duration.ofMillis(settings.get(ConsumerConfig.MAX_POLL_INTERVAL_MS));
        this.fetchMaxBytes = settings.get(ConsumerConfig.FETCH_MAX_BYTES);
        this.fetchMaxWaitMs = settings.get(ConsumerConfig.FETCH_MAX_WAIT_MS);
        this.checkCrcs = settings.get(ConsumerConfig.CHECK_CRCS);
        this.defaultApiTimeout = Duration.ofMillis(settings.get(ConsumerConfig.DEFAULT_API_TIMEOUT_MS));
        this.allowAutoCreateTopics = settings.get(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS);
    }

    /** As {@link ConsumerConfig#of}. */
    static ShareConsumerConfig of(ClientSettings settings) {
        String refused = new TreeMap<>(REFUSED)
                .entrySet().stream()
                        .filter(entry -> settings.originals().containsKey(entry.getKey()))
                        .map(entry -> entry.getKey() + " is not for a share consumer; use " + entry.getValue())
                        .collect(Collectors.joining("\n"));
        if (!refused.isEmpty()) {
            throw new ConfigException(refused);
        }
        ShareConsumerConfig config = new ShareConsumerConfig(settings);
        if (config.groupId.isBlank()) {
            throw new ConfigException("group.id is missing; allowed: the name of a share group");
        }
        return config;
    }
}

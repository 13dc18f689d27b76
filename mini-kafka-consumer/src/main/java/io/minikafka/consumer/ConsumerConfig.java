package io.minikafka.consumer;

import io.minikafka.common.IsolationLevel;
import io.minikafka.common.client.ClientConfig;
import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Settings;
import io.minikafka.common.filter.Search;
import io.minikafka.common.serialization.SchemaSettings;
import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The settings of a consumer, with Kafka's names. Immutable. */
public final class ConsumerConfig {
    public static final Key<String> GROUP_ID = new Key<>(
            "group.id",
            "",
            Parser.text(),
            "Consumer group to join. It is required to subscribe to topics and to commit offsets");
    public static final Key<String> GROUP_INSTANCE_ID = new Key<>(
            "group.instance.id",
            "",
            Parser.text(),
            "Id that makes the consumer a static member, which keeps its partitions if it restarts within the session timeout");
    public static final Key<String> AUTO_OFFSET_RESET = new Key<>(
            "auto.offset.reset",
            "earliest",
            OffsetReset.PARSER,
            "Where to start reading if there is no committed offset or the offset is out of range. With none, the"
                    + " consumer throws an exception. With by_duration, it starts at the first record that is not older than that");
    public static final Key<Boolean> ENABLE_AUTO_COMMIT = new Key<>(
            "enable.auto.commit",
            "true",
            Parser.bool(),
            "Whether offsets of processed records are committed automatically");
    public static final Key<Integer> AUTO_COMMIT_INTERVAL_MS = new Key<>(
            "auto.commit.interval.ms",
            "5000",
            Parser.int32(0, Integer.MAX_VALUE),
            "Interval between automatic commits, in ms. The consumer also commits during a rebalance and in close()");
    public static final Key<Integer> MAX_POLL_RECORDS = new Key<>(
            "max.poll.records",
            "500",
            Parser.int32(1, Integer.MAX_VALUE),
            "Maximum number of records that one poll returns");
    public static final Key<Integer> MAX_POLL_INTERVAL_MS = new Key<>(
            "max.poll.interval.ms",
            "300000",
            Parser.int32(1, Integer.MAX_VALUE),
            "Maximum time between two polls, in ms. A consumer that exceeds it leaves the group");
    public static final Key<Integer> SESSION_TIMEOUT_MS = new Key<>(
            "session.timeout.ms",
            "45000",
            Parser.int32(1, Integer.MAX_VALUE),
            "Time without a heartbeat after which the broker removes the member, in ms");
    public static final Key<String> GROUP_REMOTE_ASSIGNOR = new Key<>(
            "group.remote.assignor",
            "uniform",
            Parser.oneOf("uniform", "range"),
            "Assignor that the broker uses for the group. If members disagree, the most common choice applies");
    public static final Key<Integer> FETCH_MIN_BYTES = new Key<>(
            "fetch.min.bytes",
            "1",
            Parser.int32(0, Integer.MAX_VALUE),
            "Number of bytes that the broker waits for before it responds to a fetch");
    public static final Key<Integer> FETCH_MAX_BYTES = new Key<>(
            "fetch.max.bytes",
            "52428800",
            Parser.int32(0, Integer.MAX_VALUE),
            "Maximum amount of data that one fetch returns, in bytes. prefetch.max.bytes can lower it");
    public static final Key<Integer> MAX_PARTITION_FETCH_BYTES = new Key<>(
            "max.partition.fetch.bytes",
            "1048576",
            Parser.int32(0, Integer.MAX_VALUE),
            "About how many bytes are buffered for each partition; a larger batch is still fetched");
    public static final Key<Integer> FETCH_MAX_WAIT_MS = new Key<>(
            "fetch.max.wait.ms",
            "500",
            Parser.int32(0, Integer.MAX_VALUE),
            "Longest time that a fetch waits for records in the broker, in ms");
    public static final Key<String> KEY_DESERIALIZER = new Key<>(
            "key.deserializer",
            "",
            Parser.text(),
            "Class that deserializes keys; needed unless the constructor is given one");
    public static final Key<String> VALUE_DESERIALIZER = new Key<>(
            "value.deserializer",
            "",
            Parser.text(),
            "Class that deserializes values; needed unless the constructor is given one");
    public static final Key<Boolean> CHECK_CRCS =
            new Key<>("check.crcs", "true", Parser.bool(), "Whether the CRC of each batch is checked");
    public static final Key<Integer> DEFAULT_API_TIMEOUT_MS = new Key<>(
            "default.api.timeout.ms",
            "60000",
            Parser.int32(0, Integer.MAX_VALUE),
            "Timeout for calls that have no timeout argument, in ms");
    public static final Key<String> ISOLATION_LEVEL = new Key<>(
            "isolation.level",
            "read_committed",
            Parser.oneOf("read_uncommitted", "read_committed"),
            "With read_committed, the consumer waits for each transaction to end and skips aborted records. With"
                    + " read_uncommitted, it reads all records");
    public static final Key<String> CLIENT_RACK = new Key<>(
            "client.rack",
            "",
            Parser.text(),
            "Location of this consumer, which then reads from a replica with a matching broker.rack. If unset, it"
                    + " reads from the leaders");
    public static final Key<String> FETCH_SEARCH = new Key<>(
            "fetch.search",
            "",
            Parser.text(),
            "Broker-side filter that returns only records whose key, value or headers contain this text. The"
                    + " consumer's position advances past the other records");
    public static final Key<String> FETCH_WHERE = new Key<>(
            "fetch.where",
            "",
            Parser.text(),
            "Broker-side filter that returns only records that meet this condition, such as value.total > 100");
    public static final Key<Boolean> FETCH_MATCH_CASE = new Key<>(
            "fetch.match.case", "false", Parser.bool(), "Whether fetch.search and fetch.where are case-sensitive");
    public static final Key<Boolean> FETCH_SKIP_UNTESTABLE = new Key<>(
            "fetch.skip.untestable",
            "false",
            Parser.bool(),
            "Whether a record that exceeds the search limits is skipped with a warning. With false, poll fails at that record");
    public static final Key<Boolean> ALLOW_AUTO_CREATE_TOPICS = new Key<>(
            "allow.auto.create.topics",
            "true",
            Parser.bool(),
            "Whether a subscribed topic that does not exist is created, if the broker allows it");

    public static final Key<Long> PREFETCH_MAX_BYTES = new Key<>(
            "prefetch.max.bytes",
            "67108864",
            Parser.int64(1 << 16, Long.MAX_VALUE),
            "Total memory for records that were fetched but not yet returned, for all partitions and brokers, in bytes");
    public static final Key<Boolean> EXCLUDE_INTERNAL_TOPICS = new Key<>(
            "exclude.internal.topics", "true", Parser.bool(), "Whether a subscribed pattern ignores internal topics");
    public static final Key<List<String>> PARTITION_ASSIGNMENT_STRATEGY = new Key<>(
            "partition.assignment.strategy",
            "",
            Parser.anyNumberOf(Parser.text()),
            "Kafka's client-side assignors. If the first one is RangeAssignor and group.remote.assignor is not set, the"
                    + " group uses range. Any other value is ignored with a warning");
    public static final Key<List<String>> INTERCEPTOR_CLASSES = new Key<>(
            "interceptor.classes",
            "",
            Parser.anyNumberOf(Parser.text()),
            "Classes that implement ConsumerInterceptor, in the order in which they are called");

    /** All settings, in the order of {@code docs/reference/settings.md}. */
    public static final List<Key<?>> KEYS = Settings.keysOf(
            ClientConfig.KEYS,
            List.of(
                    GROUP_ID,
                    GROUP_INSTANCE_ID,
                    AUTO_OFFSET_RESET,
                    ENABLE_AUTO_COMMIT,
                    AUTO_COMMIT_INTERVAL_MS,
                    MAX_POLL_RECORDS,
                    MAX_POLL_INTERVAL_MS,
                    SESSION_TIMEOUT_MS,
                    GROUP_REMOTE_ASSIGNOR,
                    FETCH_MIN_BYTES,
                    FETCH_MAX_BYTES,
                    MAX_PARTITION_FETCH_BYTES,
                    FETCH_MAX_WAIT_MS,
                    KEY_DESERIALIZER,
                    VALUE_DESERIALIZER,
                    CHECK_CRCS,
                    DEFAULT_API_TIMEOUT_MS,
                    ISOLATION_LEVEL,
                    CLIENT_RACK,
                    FETCH_SEARCH,
                    FETCH_WHERE,
                    FETCH_MATCH_CASE,
                    FETCH_SKIP_UNTESTABLE,
                    ALLOW_AUTO_CREATE_TOPICS,
                    PREFETCH_MAX_BYTES,
                    EXCLUDE_INTERNAL_TOPICS,
                    PARTITION_ASSIGNMENT_STRATEGY,
                    INTERCEPTOR_CLASSES));

    private static final Logger LOG = LoggerFactory.getLogger(ConsumerConfig.class);

    final ClientSettings originals;
    final ClientConfig client;
    final Optional<String> groupId;
    final Optional<String> groupInstanceId;
    final OffsetReset autoOffsetReset;

    final boolean enableAutoCommit;
    final Duration autoCommitInterval;
    final int maxPollRecords;
    final Duration maxPollInterval;
    final Duration sessionTimeout;
    final String assignor;
    final int fetchMinBytes;
    final int fetchMaxBytes;
    final int maxPartitionFetchBytes;
    final int fetchMaxWaitMs;
    final boolean checkCrcs;
    final Duration defaultApiTimeout;
    final IsolationLevel isolationLevel;
    final Optional<String> rack;
    final Optional<Search> search;
    final boolean allowAutoCreateTopics;
    final long prefetchMaxBytes;
    final boolean excludeInternalTopics;
    final List<String> interceptorClasses;

    private ConsumerConfig(ClientSettings originals) {
        Settings settings = parse(KEYS, originals);
        this.originals = originals;
        this.client = ClientConfig.of(settings);
        this.groupId = given(settings.get(GROUP_ID));
        this.groupInstanceId = given(settings.get(GROUP_INSTANCE_ID));
        this.autoOffsetReset = new OffsetReset(settings.get(AUTO_OFFSET_RESET));
        this.enableAutoCommit = settings.get(ENABLE_AUTO_COMMIT);
        this.autoCommitInterval = Duration.ofMillis(settings.get(AUTO_COMMIT_INTERVAL_MS));
        this.maxPollRecords = settings.get(MAX_POLL_RECORDS);
        this.maxPollInterval = Duration.ofMillis(settings.get(MAX_POLL_INTERVAL_MS));
        this.sessionTimeout = Duration.ofMillis(settings.get(SESSION_TIMEOUT_MS));
        this.assignor = assignor(settings, originals);
        this.fetchMinBytes = settings.get(FETCH_MIN_BYTES);
        this.fetchMaxBytes = settings.get(FETCH_MAX_BYTES);
        this.maxPartitionFetchBytes = settings.get(MAX_PARTITION_FETCH_BYTES);
        this.fetchMaxWaitMs = settings.get(FETCH_MAX_WAIT_MS);
        this.checkCrcs = settings.get(CHECK_CRCS);
        this.defaultApiTimeout = Duration.ofMillis(settings.get(DEFAULT_API_TIMEOUT_MS));
        this.isolationLevel =
                IsolationLevel.valueOf(settings.get(ISOLATION_LEVEL).toUpperCase(Locale.ROOT));
        this.rack = given(settings.get(CLIENT_RACK));
        String text = settings.get(FETCH_SEARCH);
        String condition = settings.get(FETCH_WHERE);
        this.search = text.isEmpty() && condition.isEmpty()
                ? Optional.empty()
                : Optional.of(new Search(
                        text, condition, settings.get(FETCH_MATCH_CASE), settings.get(FETCH_SKIP_UNTESTABLE)));
        this.allowAutoCreateTopics = settings.get(ALLOW_AUTO_CREATE_TOPICS);
        this.prefetchMaxBytes = settings.get(PREFETCH_MAX_BYTES);
        this.excludeInternalTopics = settings.get(EXCLUDE_INTERNAL_TOPICS);
        this.interceptorClasses = settings.get(INTERCEPTOR_CLASSES);
    }

    /**
     * Parses and checks the settings. An unknown name is logged with the most similar setting, unless it belongs to a
     * deserializer ({@code key.deserializer.*}, {@code value.deserializer.*}, {@link SchemaSettings}).
     *
     * @throws io.minikafka.common.config.ConfigException naming every wrong or missing setting
     */
    static ConsumerConfig of(Map<?, ?> properties) {
        return new ConsumerConfig(ClientSettings.of(properties, FETCH_SEARCH, FETCH_WHERE));
    }

    /** As {@link #of}, for the settings of any kind of consumer. */
    static Settings parse(List<Key<?>> keys, ClientSettings settings) {
        return namedAfterGroup(settings).parse(keys, (name, problem) -> {
            if (!SchemaSettings.has(name)
                    && !name.startsWith(KEY_DESERIALIZER.name() + ".")
                    && !name.startsWith(VALUE_DESERIALIZER.name() + ".")) {
                LOG.warn("consumer: {}", problem);
            }
        });
    }

    /** As Kafka's consumer. Otherwise people would see only the member id, which is a UUID. */
    private static ClientSettings namedAfterGroup(ClientSettings settings) {
        String group = settings.text(GROUP_ID);
        return !group.isEmpty() && settings.text(ClientConfig.CLIENT_ID).isEmpty()
                ? settings.with(ClientConfig.CLIENT_ID, "consumer-" + group)
                : settings;
    }

    /** Reads the settings from a properties file. */
    static Map<String, Object> read(Path file) {
        try {
            return ClientSettings.byName(UserText.readSettings(file));
        } catch (IOException e) {
            throw new UncheckedIOException("the consumer's settings cannot be read: " + e.getMessage(), e);
        }
    }

    /** An application that joins topics relies on range to give it the same partitions of each. */
    private static String assignor(Settings settings, ClientSettings originals) {
        String remote = settings.get(GROUP_REMOTE_ASSIGNOR);
        List<String> classes = settings.get(PARTITION_ASSIGNMENT_STRATEGY);
        if (classes.indexOf("org.apache.kafka.clients.consumer.RangeAssignor") == 0
                && originals.text(GROUP_REMOTE_ASSIGNOR).isEmpty()) {
            return "range";
        }
        if (!classes.isEmpty()) {
            LOG.warn(
                    "consumer: partition.assignment.strategy {} is ignored; the broker assigns with group.remote.assignor={}",
                    classes,
                    remote);
        }
        return remote;
    }

    private static Optional<String> given(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }
}

package io.minikafka.broker;

import io.minikafka.broker.cluster.ClusterConfig;
import io.minikafka.broker.group.GroupConfig;
import io.minikafka.broker.http.HttpConfig;
import io.minikafka.broker.log.CleanerConfig;
import io.minikafka.broker.network.AdvertisedAddress;
import io.minikafka.broker.network.NetworkConfig;
import io.minikafka.broker.security.JwtConfig;
import io.minikafka.broker.security.SecurityConfig;
import io.minikafka.broker.tls.TlsConfig;
import io.minikafka.broker.topic.BrokerSettings;
import io.minikafka.broker.topic.ConfigSource;
import io.minikafka.broker.topic.TopicConfig;
import io.minikafka.broker.topic.TopicNameRule;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.References;
import io.minikafka.common.config.SettingText;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The settings of a broker. Immutable. They are parsed and checked once; each part of the broker gets those that it needs. */
public record BrokerConfig(
        int brokerId,
        Path dataDir,
        NetworkConfig network,
        TlsConfig tls,
        SecurityConfig security,
        AdvertisedAddress advertised,
        HttpConfig http,
        boolean autoCreateTopics,
        int defaultPartitions,
        TopicNameRule topicNames,
        Map<String, String> topicDefaults,
        Duration retentionCheckInterval,
        CleanerConfig cleaner,
        Duration producerIdExpiration,
        Duration checkpointInterval,
        Duration watchdogTimeout,
        int flushThreads,
        int offsetsPartitions,
        int offsetsSegmentBytes,
        GroupConfig groups,
        TransactionSettings transactions,
        Optional<ClusterConfig> cluster,
        BrokerSettings settings) {

    static final Key<Integer> BROKER_ID = new Key<>(
            "broker.id", null, Parser.int32(0, Integer.MAX_VALUE), "Id of this broker, for example --broker-id 1");
    static final Key<String> HOST =
            new Key<>("host", "127.0.0.1", Parser.word(), "Address to listen at; 0.0.0.0 for all, see protected.mode");
    static final Key<Integer> PORT = new Key<>("port", "9092", Parser.int32(0, 65_535), "TCP port; 0 takes a free one");
    static final Key<Boolean> PROTECTED_MODE = new Key<>(
            "protected.mode",
            "true",
            Parser.bool(),
            "Whether a broker without logins refuses to start where other machines could reach it");
    static final Key<String> ADVERTISED_HOST = new Key<>(
            "advertised.host",
            "",
            AdvertisedAddress.hostParser(),
            "Host that clients get for this broker; none means the address at which they reached it");
    static final Key<Integer> ADVERTISED_PORT = new Key<>(
            "advertised.port",
            "0",
            Parser.int32(0, 65_535),
            "Port that clients get for this broker; 0 means the port at which they reached it");
    static final Key<String> DATA_DIR =
            new Key<>("data.dir", "", Parser.text(), "Folder for all data; none means data/broker-ID");
    static final Key<Integer> NETWORK_THREADS = new Key<>(
            "num.network.threads", "2", Parser.int32(1, 256), "Number of event loops; they share all connections");
    static final Key<Integer> REQUEST_MAX_BYTES = new Key<>(
            "socket.request.max.bytes",
            "104857600",
            Parser.int32(1024, Integer.MAX_VALUE),
            "Largest request, also after its batches are decompressed, and largest JSON answer, in bytes");
    static final Key<Long> QUEUED_MAX_BYTES = new Key<>(
            "queued.max.request.bytes",
            "-1",
            Parser.int64(-1, Long.MAX_VALUE),
            "Memory outside the heap for requests that are read and for answers that clients have not read, in bytes; -1 for"
                    + " two thirds of what the Java virtual machine may use (-XX:MaxDirectMemorySize, or as much as the heap)."
                    + " When it is used up, further requests wait, and clients that hold it and do not go on are"
                    + " disconnected");
    static final Key<Integer> MAX_CONNECTIONS = new Key<>(
            "max.connections",
            "10000",
            Parser.int32(1, Integer.MAX_VALUE),
            "Most connections at once; a further one replaces one of the address that has the most, or is closed");
    static final Key<Integer> MAX_CONNECTIONS_PER_IP = new Key<>(
            "max.connections.per.ip",
            "2147483647",
            Parser.int32(1, Integer.MAX_VALUE),
            "Most connections at once from one IP address, or from one IPv6 network (/64); further ones are closed");
    static final Key<Long> MAX_IDLE_MS = new Key<>(
            "connections.max.idle.ms",
            "600000",
            Parser.int64(1, Integer.MAX_VALUE),
            "An idle connection is closed after this time, in ms");
    static final Key<Integer> HTTP_HEADER_BYTES = new Key<>(
            "http.max.header.bytes",
            "16384",
            Parser.int32(256, 1 << 20),
            "Largest headers of an HTTP request, and longest first line, in bytes");
    static final Key<Integer> HTTP_BODY_BYTES = new Key<>(
            "http.max.body.bytes", "4194304", Parser.int32(1024, 1 << 30), "Largest body of an HTTP request, in bytes");
    static final Key<Long> HTTP_REQUEST_TIMEOUT_MS = new Key<>(
            "http.request.timeout.ms",
            "30000",
            Parser.int64(10, Integer.MAX_VALUE),
            "Longest time from the first byte of an HTTP request to its last, in ms");
    static final Key<Integer> HTTP_MAX_STREAMS = new Key<>(
            "http.max.streams",
            "32",
            Parser.int32(0, 100_000),
            "Most record streams over HTTP at once; each may hold one batch in memory");
    static final Key<Long> HTTP_HEARTBEAT_MS = new Key<>(
            "http.stream.heartbeat.ms",
            "15000",
            Parser.int64(10, Integer.MAX_VALUE),
            "How often an idle record stream sends a comment, in ms");
    static final Key<String> HTTP_ALLOWED_HOSTS = new Key<>(
            "http.allowed.hosts",
            "",
            Parser.text(),
            "Further names of this broker that HTTP clients may use, separated by commas. localhost, host, advertised.host and"
                    + " the address that the client reached need not be listed. * allows any name, which gives up the"
                    + " protection against DNS rebinding; with logins, it is refused");
    static final Key<Boolean> AUTO_CREATE = new Key<>(
            "auto.create.topics.enable",
            "true",
            Parser.bool(),
            "Whether a topic is created when a client first uses it");
    static final Key<Integer> NUM_PARTITIONS = new Key<>(
            "num.partitions", "1", Parser.int32(1, 10_000), "Number of partitions of new topics that do not set it");
    static final Key<String> TOPIC_NAME_TEMPLATE = new Key<>(
            "topic.name.template",
            "",
            TopicNameRule.templateParser(),
            "Rule for the names of new topics, for example <env>.<team>.<application>.<type>; other names are refused, but for"
                    + " those that Kafka Streams makes (-changelog, -repartition)");
    static final Key<String> TOPIC_NAME_CASE = new Key<>(
            "topic.name.case",
            "kebab-case",
            TopicNameRule.caseParser(),
            "With topic.name.template: how each <part> is written");
    static final Key<Long> CHECKPOINT_MS = new Key<>(
            "log.flush.offset.checkpoint.interval.ms",
            "5000",
            Parser.int64(10, 3_600_000),
            "How often all logs are synced to disk and their recovery points are written, in ms");
    static final Key<Long> WATCHDOG_TIMEOUT_MS = new Key<>(
            "watchdog.timeout.ms",
            "120000",
            Parser.int64(10, 3_600_000),
            "How late a periodic task of the broker may be, such as the sync of all logs, before /health/ready says so, in ms");
    static final Key<Integer> FLUSH_THREADS = new Key<>(
            "num.flush.threads",
            "4",
            Parser.int32(1, 256),
            "Threads that sync topics with flush.messages, flush.ms, or flush policy interval or commit; they only start if there is such a topic");
    static final Key<Long> RETENTION_CHECK_MS = new Key<>(
            "log.retention.check.interval.ms",
            "300000",
            Parser.int64(10, 86_400_000),
            "How often the broker looks for segments to delete, in ms");
    static final Key<Integer> CLEANER_DEDUPE_BYTES = new Key<>(
            "log.cleaner.dedupe.buffer.size",
            "8388608",
            Parser.int32(1024, Integer.MAX_VALUE),
            "Memory for the keys of the log that is being compacted, in bytes; only used during compaction");
    static final Key<Long> CLEANER_IO_BYTES = new Key<>(
            "log.cleaner.io.max.bytes.per.second",
            "9223372036854775807",
            Parser.int64(1, Long.MAX_VALUE),
            "Most bytes that compaction reads and writes in a second");
    static final Key<Long> CLEANER_BACKOFF_MS = new Key<>(
            "log.cleaner.backoff.ms",
            "15000",
            Parser.int64(10, 3_600_000),
            "How long compaction waits when no log is dirty enough, in ms");
    static final Key<Long> PRODUCER_ID_EXPIRATION_MS = new Key<>(
            "producer.id.expiration.ms",
            "86400000",
            Parser.int64(1, Long.MAX_VALUE),
            "How long a partition remembers the id of an inactive idempotent producer, in ms");
    static final Key<Integer> OFFSETS_PARTITIONS = new Key<>(
            "offsets.topic.num.partitions",
            "16",
            Parser.int32(1, 1000),
            "Number of partitions of __consumer_offsets; only used at the first start, which creates the topic");
    static final Key<Integer> OFFSETS_SEGMENT_BYTES = new Key<>(
            "offsets.topic.segment.bytes",
            "104857600",
            Parser.int32(1024, Integer.MAX_VALUE),
            "log.segment.bytes of __consumer_offsets");
    static final Key<Integer> OFFSETS_RETENTION_MINUTES = new Key<>(
            "offsets.retention.minutes",
            "10080",
            Parser.int32(1, Integer.MAX_VALUE),
            "How long committed offsets are kept, in minutes, counted from the commit or from the moment when the group became"
                    + " empty, whichever is later");
    static final Key<Long> OFFSETS_CHECK_MS = new Key<>(
            "offsets.retention.check.interval.ms",
            "600000",
            Parser.int64(1, Integer.MAX_VALUE),
            "How often the broker looks for expired offsets, in ms");
    static final Key<Integer> OFFSET_METADATA_MAX_BYTES = new Key<>(
            "offset.metadata.max.bytes",
            "4096",
            Parser.int32(0, 1 << 20),
            "Largest metadata that may be committed with an offset, in bytes");
    static final Key<Integer> MIN_SESSION_MS = new Key<>(
            "group.min.session.timeout.ms",
            "1000",
            Parser.int32(1, Integer.MAX_VALUE),
            "Shortest session timeout that a group member may request, in ms. In a cluster it is at least"
                    + " broker.session.timeout.ms, so that no session ends during a failover");
    static final Key<Integer> MAX_SESSION_MS = new Key<>(
            "group.max.session.timeout.ms",
            "1800000",
            Parser.int32(1, Integer.MAX_VALUE),
            "Longest session timeout that a group member may request, in ms");
    static final Key<Integer> HEARTBEAT_MS = new Key<>(
            "group.consumer.heartbeat.interval.ms",
            "5000",
            Parser.int32(1, Integer.MAX_VALUE),
            "Heartbeat interval of group members, in ms; at most a third of their session timeout");
    static final Key<Integer> GROUP_MAX_SIZE =
            new Key<>("group.max.size", "1000", Parser.int32(1, Integer.MAX_VALUE), "Most members of a group");
    static final Key<Integer> INITIAL_REBALANCE_DELAY_MS = new Key<>(
            "group.initial.rebalance.delay.ms",
            "100",
            Parser.int32(0, Integer.MAX_VALUE),
            "How long an empty group of the classic protocol waits for further members after the first one, in ms");
    static final Key<Long> GROUP_MEMORY_BYTES = new Key<>(
            "group.memory.max.bytes",
            "0",
            Parser.int64(0, Long.MAX_VALUE),
            "Memory for the members and offsets of all groups, in bytes, of which one group may take a quarter; 0 for a"
                    + " quarter of the heap");

    /** All settings, in the order of {@code docs/config.md}. */
    public static final List<Key<?>> KEYS = withTopicDefaults(List.of(
            BROKER_ID,
            HOST,
            PORT,
            PROTECTED_MODE,
            ADVERTISED_HOST,
            ADVERTISED_PORT,
            DATA_DIR,
            NETWORK_THREADS,
            REQUEST_MAX_BYTES,
            QUEUED_MAX_BYTES,
            MAX_CONNECTIONS,
            MAX_CONNECTIONS_PER_IP,
            MAX_IDLE_MS,
            HTTP_HEADER_BYTES,
            HTTP_BODY_BYTES,
            HTTP_REQUEST_TIMEOUT_MS,
            HTTP_MAX_STREAMS,
            HTTP_HEARTBEAT_MS,
            HTTP_ALLOWED_HOSTS,
            AUTO_CREATE,
            NUM_PARTITIONS,
            TOPIC_NAME_TEMPLATE,
            TOPIC_NAME_CASE,
            CHECKPOINT_MS,
            WATCHDOG_TIMEOUT_MS,
            FLUSH_THREADS,
            RETENTION_CHECK_MS,
            CLEANER_DEDUPE_BYTES,
            CLEANER_IO_BYTES,
            CLEANER_BACKOFF_MS,
            PRODUCER_ID_EXPIRATION_MS,
            OFFSETS_PARTITIONS,
            OFFSETS_SEGMENT_BYTES,
            OFFSETS_RETENTION_MINUTES,
            OFFSETS_CHECK_MS,
            OFFSET_METADATA_MAX_BYTES,
            MIN_SESSION_MS,
            MAX_SESSION_MS,
            HEARTBEAT_MS,
            GROUP_MAX_SIZE,
            INITIAL_REBALANCE_DELAY_MS,
            GROUP_MEMORY_BYTES));

    private static List<Key<?>> withTopicDefaults(List<Key<?>> own) {
        List<Key<?>> all = new ArrayList<>(own);
        all.addAll(TlsConfig.KEYS);
        all.addAll(SecurityConfig.KEYS);
        all.addAll(JwtConfig.KEYS);
        all.addAll(TransactionSettings.KEYS);
        all.addAll(ClusterKeys.KEYS);
        all.addAll(TopicConfig.BROKER_KEYS);
        return List.copyOf(all);
    }

    /**
     * Parses and checks all settings.
     *
     * @throws ConfigException that names every unknown, wrong or missing setting
     */
    public static BrokerConfig of(Map<String, String> properties) {
        return of(properties, Map.of());
    }

    /** The same, with the source of each property. */
    static BrokerConfig of(Map<String, String> given, Map<String, ConfigSource> sources) {
        Map<String, String> properties = new HashMap<>(given);
        References.resolve(properties);
        properties.replaceAll(SettingText::toNumber);
        Settings s = Settings.parse(KEYS, properties);
        SecurityConfig security = SecurityConfig.of(s);
        TlsConfig tls = TlsConfig.of(s);
        if (!s.get(ClusterKeys.BROKERS).isEmpty()) {
            ClusterKeys.requireKey(tls, security);
        }
        if (s.get(PROTECTED_MODE) && !security.hasLogins()) {
            ProtectedMode.check(s.get(HOST), s.get(PORT));
        }
        Map<String, String> topicDefaults = topicDefaults(properties);
        int id = s.get(BROKER_ID);
        return new BrokerConfig(
                id,
                Path.of(s.get(DATA_DIR).isEmpty() ? "data/broker-" + id : s.get(DATA_DIR)),
                network(s),
                tls,
                security,
                new AdvertisedAddress(s.get(ADVERTISED_HOST), s.get(ADVERTISED_PORT)),
                http(s, security),
                s.get(AUTO_CREATE),
                s.get(NUM_PARTITIONS),
                new TopicNameRule(s.get(TOPIC_NAME_TEMPLATE), TopicNameRule.Case.of(s.get(TOPIC_NAME_CASE))),
                topicDefaults,
                Duration.ofMillis(s.get(RETENTION_CHECK_MS)),
                new CleanerConfig(s.get(CLEANER_DEDUPE_BYTES), s.get(CLEANER_IO_BYTES), s.get(CLEANER_BACKOFF_MS)),
                Duration.ofMillis(s.get(PRODUCER_ID_EXPIRATION_MS)),
                Duration.ofMillis(s.get(CHECKPOINT_MS)),
                Duration.ofMillis(s.get(WATCHDOG_TIMEOUT_MS)),
                s.get(FLUSH_THREADS),
                s.get(OFFSETS_PARTITIONS),
                s.get(OFFSETS_SEGMENT_BYTES),
                groups(s),
                TransactionSettings.of(s),
                ClusterKeys.of(s, topicDefaults),
                new BrokerSettings(KEYS, properties, sources));
    }

    /** Validates the defaults together, so that they cannot make a topic invalid later. */
    private static Map<String, String> topicDefaults(Map<String, String> properties) {
        Map<String, String> defaults = TopicConfig.defaults(properties);
        try {
            TopicConfig.of("of the broker's defaults", Map.of(), defaults);
            return defaults;
        } catch (BrokerException e) {
            throw new ConfigException(e.getMessage(), e);
        }
    }

    private static NetworkConfig network(Settings s) {
        return new NetworkConfig(
                s.get(HOST),
                s.get(PORT),
                s.get(NETWORK_THREADS),
                s.get(REQUEST_MAX_BYTES),
                s.get(QUEUED_MAX_BYTES),
                s.get(MAX_CONNECTIONS),
                s.get(MAX_CONNECTIONS_PER_IP),
                Duration.ofMillis(s.get(MAX_IDLE_MS)));
    }

    private static HttpConfig http(Settings s, SecurityConfig security) {
        List<String> hosts = new ArrayList<>();
        String all = String.join(",", s.get(HOST), s.get(ADVERTISED_HOST), s.get(HTTP_ALLOWED_HOSTS));
        for (String host : all.split(",", -1)) {
            if (!host.isBlank() && !host.strip().equals("0.0.0.0")) { // that is not a name of this broker
                hosts.add(host.strip());
            }
        }
        if (security.hasLogins() && hosts.contains("*")) {
            throw new ConfigException(HTTP_ALLOWED_HOSTS.name()
                    + " is *; allowed with authentication=required: the names of this broker, because browsers send the"
                    + " logins of their users to every page that could pass for it");
        }
        return new HttpConfig(
                s.get(HTTP_HEADER_BYTES),
                s.get(HTTP_BODY_BYTES),
                Duration.ofMillis(s.get(HTTP_REQUEST_TIMEOUT_MS)),
                s.get(HTTP_MAX_STREAMS),
                Duration.ofMillis(s.get(HTTP_HEARTBEAT_MS)),
                List.copyOf(hosts));
    }

    private static long groupMemoryBytes(Settings s) {
        return s.get(GROUP_MEMORY_BYTES) > 0
                ? s.get(GROUP_MEMORY_BYTES)
                : Runtime.getRuntime().maxMemory() / 4;
    }

    private static GroupConfig groups(Settings s) {
        if (s.get(MIN_SESSION_MS) > s.get(MAX_SESSION_MS)) {
            throw new ConfigException(MIN_SESSION_MS.name() + " is " + s.get(MIN_SESSION_MS) + "; allowed: at most "
                    + MAX_SESSION_MS.name() + ", which is " + s.get(MAX_SESSION_MS));
        }
        return new GroupConfig(
                s.get(MIN_SESSION_MS),
                s.get(MAX_SESSION_MS),
                s.get(HEARTBEAT_MS),
                s.get(INITIAL_REBALANCE_DELAY_MS),
                new GroupConfig.Limits(s.get(GROUP_MAX_SIZE), s.get(OFFSET_METADATA_MAX_BYTES), groupMemoryBytes(s)),
                new GroupConfig.Expiry(
                        Duration.ofMinutes(s.get(OFFSETS_RETENTION_MINUTES)),
                        Duration.ofMillis(s.get(OFFSETS_CHECK_MS))));
    }
}

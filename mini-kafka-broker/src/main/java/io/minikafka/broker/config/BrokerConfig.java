package io.minikafka.broker.config;

import io.minikafka.broker.cluster.ClusterConfig;
import io.minikafka.broker.config.kafka.Translation;
import io.minikafka.broker.connection.AdvertisedAddress;
import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.http.HttpConfig;
import io.minikafka.broker.log.cleaner.CheckConfig;
import io.minikafka.broker.log.cleaner.CleanerConfig;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.network.NetworkConfig;
import io.minikafka.broker.overload.ThreadCounts;
import io.minikafka.broker.security.JwtConfig;
import io.minikafka.broker.security.OidcConfig;
import io.minikafka.broker.security.SecurityConfig;
import io.minikafka.broker.tls.TlsConfig;
import io.minikafka.broker.topic.InitialTopics;
import io.minikafka.broker.topic.Topics;
import io.minikafka.broker.topic.config.BrokerSettings;
import io.minikafka.broker.topic.config.ConfigSource;
import io.minikafka.broker.topic.config.GroupDefaults;
import io.minikafka.broker.topic.config.InternalConfigs;
import io.minikafka.broker.topic.config.TieringSupport;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.broker.topic.config.TopicNameRule;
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
import java.util.stream.Stream;

/**
 * The settings of a broker. Immutable. They are parsed and checked once; each part of the broker gets those that it needs.
 *
 * @param notes lines for the log, about given values that do not count
 */
public record BrokerConfig(
        int brokerId,
        Path dataDir,
        NetworkConfig network,
        TlsConfig tls,
        SecurityConfig security,
        Listeners listeners,
        HttpConfig http,
        boolean autoCreateTopics,
        boolean deletesTopics,
        List<Topics.Spec> initialTopics,
        int defaultPartitions,
        TopicNameRule topicNames,
        Map<String, String> topicDefaults,
        Duration retentionCheckInterval,
        CleanerConfig cleaner,
        CheckConfig logCheck,
        Duration producerIdExpiration,
        Duration checkpointInterval,
        Duration watchdogTimeout,
        Duration diskTimeout,
        int flushThreads,
        int journalFileBytes,
        int offsetsPartitions,
        int offsetsSegmentBytes,
        int offsetsReplicas,
        GroupConfig groups,
        int batchingPauseMs,
        boolean offersConsumerProtocol,
        boolean offersStreamsProtocol,
        int maxStreamsMembers,
        QueueLimits queues,
        TransactionSettings transactions,
        long schemasMaxBytes,
        Optional<ClusterConfig> cluster,
        Optional<BucketConfig> bucket,
        TieringSupport tiering,
        BrokerSettings settings,
        List<String> notes,
        Invocation invocation) {

    /** The least that a topic takes. Kafka has no such limit for the settings of its internal topics. */
    static final int SMALLEST_SEGMENT_BYTES = 1024;

    static final Key<Integer> BROKER_ID = new Key<>(
            "broker.id", null, Parser.int32(0, Integer.MAX_VALUE), "Id of this broker, for example --broker-id 1");
    static final Key<String> HOST = new Key<>(
            "host",
            "127.0.0.1",
            Parser.word(),
            "Address to listen on. 0.0.0.0 means all interfaces; see also protected.mode");
    static final Key<Integer> PORT =
            new Key<>("port", "9092", Parser.int32(0, 65_535), "TCP port to listen on; 0 selects a free port");
    static final Key<Boolean> PROTECTED_MODE = new Key<>(
            "protected.mode",
            "true",
            Parser.bool(),
            "Whether a broker without authentication refuses to start on an address that other machines can reach");
    static final Key<String> ADVERTISED_HOST = new Key<>(
            "advertised.host",
            "",
            AdvertisedAddress.hostParser(),
            "Host that the broker advertises to clients. If unset, each client is given the address that it connected to");
    static final Key<Integer> ADVERTISED_PORT = new Key<>(
            "advertised.port",
            "0",
            Parser.int32(0, 65_535),
            "Port that the broker advertises to clients. With 0, each client is given the port that it connected to");
    static final Key<String> DATA_DIR = new Key<>(
            "data.dir", "", Parser.text(), "Directory for all data. If unset, the broker uses data/broker-ID");
    static final Key<Integer> NETWORK_THREADS = new Key<>(
            "num.network.threads",
            "-1",
            Parser.int32Or(-1, 1, Integer.MAX_VALUE),
            "Number of event loop threads, among which the connections are distributed. With -1, there is one per core, up"
                    + " to one per 30 MB of heap, and at least 2");
    static final Key<Integer> REQUEST_MAX_BYTES = new Key<>(
            "socket.request.max.bytes",
            "104857600",
            Parser.int32(1, Integer.MAX_VALUE),
            "Maximum size of a request or a JSON response, in bytes. The limit also applies after the batches of a"
                    + " request are decompressed");
    static final Key<Long> QUEUED_MAX_BYTES = new Key<>(
            "queued.max.request.bytes",
            "-1",
            Parser.int64(Long.MIN_VALUE, Long.MAX_VALUE),
            "Off-heap memory for incoming requests and unread responses, in bytes; 0 or less means two thirds of the"
                    + " JVM's limit (-XX:MaxDirectMemorySize, by default the heap size). When it is exhausted, new requests wait,"
                    + " and stalled clients that hold memory are disconnected");
    static final Key<Integer> BATCHING_PAUSE_MS = new Key<>(
            "produce.batching.pause.ms",
            "50",
            Parser.int32(0, 1000),
            "Pause that the broker asks of a Kafka producer with more than 1,024 small batches in flight, so that its next"
                    + " batches fill, in ms. The broker does not enforce it. With 0, only quotas cause a throttle time");
    static final Key<Integer> MAX_CONNECTIONS = new Key<>(
            "max.connections",
            "10000",
            Parser.int32(0, Integer.MAX_VALUE),
            "Maximum number of open connections. At the limit, a new connection either replaces one from the address"
                    + " with the most connections, or is closed");
    static final Key<Integer> MAX_CONNECTIONS_PER_IP = new Key<>(
            "max.connections.per.ip",
            "2147483647",
            Parser.int32(0, Integer.MAX_VALUE),
            "Maximum number of open connections from one IP address or one IPv6 network (/64). Additional connections are closed");
    static final Key<Long> MAX_IDLE_MS = new Key<>(
            "connections.max.idle.ms",
            "600000",
            Parser.int64(Long.MIN_VALUE, Long.MAX_VALUE),
            "Time after which an idle connection is closed, in ms. A negative value disables the timeout");
    static final Key<Boolean> AUTO_CREATE = new Key<>(
            "auto.create.topics.enable",
            "true",
            Parser.bool(),
            "Whether a topic is created when a client first uses it");
    static final Key<Boolean> DELETE_TOPICS = new Key<>(
            "delete.topic.enable",
            "true",
            Parser.bool(),
            "Whether clients can delete topics. In a cluster, it must be true on both the controller and the broker"
                    + " that receives the request");
    static final Key<String> CREATE_TOPICS = new Key<>(
            "create.topics",
            "",
            Parser.text(),
            "Topics to create at startup if they do not exist, separated by semicolons. Each entry gives the name,"
                    + " partitions, replicas and optional cleanup policy, as in orders:3:1;prices:1:1:compact");
    public static final Key<Integer> NUM_PARTITIONS =
            new Key<>("num.partitions", "1", Parser.int32(1, 10_000), "Default number of partitions for new topics");
    static final Key<String> TOPIC_NAME_TEMPLATE = new Key<>(
            "topic.name.template",
            "",
            TopicNameRule.templateParser(),
            "Template that the names of new topics must match, for example <env>.<team>.<application>.<type>. The"
                    + " internal topics of Kafka Streams (-changelog, -repartition) are exempt");
    static final Key<String> TOPIC_NAME_CASE = new Key<>(
            "topic.name.case",
            "kebab-case",
            TopicNameRule.caseParser(),
            "Naming style required for each variable part of topic.name.template");
    static final Key<Long> CHECKPOINT_MS = new Key<>(
            "log.flush.offset.checkpoint.interval.ms",
            "5000",
            Parser.int64(0, Integer.MAX_VALUE),
            "How often all logs are synced to disk, and a twelfth of the recovery points advance, in ms. Values below 10 are treated as 10");
    static final Key<Long> WATCHDOG_TIMEOUT_MS = new Key<>(
            "watchdog.timeout.ms",
            "120000",
            Parser.int64(10, 3_600_000),
            "How long a periodic task, such as syncing all logs, may be overdue before /health/ready reports it, in ms");
    static final Key<Long> DISK_TIMEOUT_MS = new Key<>(
            "disk.timeout.ms",
            "10000",
            Parser.int64(1_000, Integer.MAX_VALUE),
            "Time after which a read, write or fsync counts as hanging, in ms. The broker then reports it, and in a"
                    + " cluster leaves its partitions to brokers with healthy disks");
    static final Key<Integer> FLUSH_THREADS = new Key<>(
            "num.flush.threads",
            "4",
            Parser.int32(1, 256),
            "Number of threads that sync segments for a flush policy: writes that are too large for the journal, and topics with flush.ms");
    static final Key<Integer> JOURNAL_FILE_BYTES = new Key<>(
            "log.journal.file.bytes",
            "4194304",
            Parser.int32(0, 128 << 20),
            "Size of the two files of the journal, in which small writes to all partitions share one fsync. They grow under"
                    + " heavy traffic. With 0, the broker writes no journal, and syncs each partition separately");
    static final Key<Long> RETENTION_CHECK_MS = new Key<>(
            "log.retention.check.interval.ms",
            "300000",
            Parser.int64(1, Long.MAX_VALUE),
            "How often the broker looks for segments to delete, in ms");
    static final Key<Long> CLEANER_DEDUPE_BYTES = new Key<>(
            "log.cleaner.dedupe.buffer.size",
            "8388608",
            Parser.int64(1024, Long.MAX_VALUE),
            "Memory for deduplicating keys during compaction, in bytes; at most 2 GiB are used. Further keys go into a temporary file. Overdue logs and internal topics take up to 8 MiB more");
    static final Key<Double> CLEANER_IO_BYTES = new Key<>(
            "log.cleaner.io.max.bytes.per.second",
            "1.7976931348623157E308",
            Parser.float64(1, Double.MAX_VALUE),
            "Maximum rate at which compaction reads and writes, in bytes per second");
    static final Key<Long> CLEANER_BACKOFF_MS = new Key<>(
            "log.cleaner.backoff.ms",
            "15000",
            Parser.int64(0, Long.MAX_VALUE),
            "How long the log cleaner sleeps when no log needs compaction, in ms. Values below 10 are treated as 10");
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
            Parser.int32(1, Integer.MAX_VALUE),
            "Segment size of __consumer_offsets, in bytes. Values below 1024 are treated as 1024");
    static final Key<Integer> OFFSETS_REPLICAS = new Key<>(
            "offsets.topic.replication.factor",
            "-1",
            Parser.int32Or(-1, 1, Short.MAX_VALUE),
            "Replication factor of __consumer_offsets, capped at the number of brokers; -1 means the larger of 3 and"
                    + " default.replication.factor. It is read only at the first start, and a single broker that later grows into"
                    + " a cluster uses 3");

    static final Key<Long> SCHEMAS_MAX_BYTES = new Key<>(
            "schema.registry.max.bytes",
            "33554432",
            Parser.int64(0, Long.MAX_VALUE),
            "Maximum total size of all schemas, which the leader of __schemas keeps in memory, in bytes. Each version,"
                    + " and each subject with its own settings, adds 256 bytes");

    /** All settings, in the order of {@code docs/reference/settings.md}. */
    public static final List<Key<?>> KEYS = Stream.<List<Key<?>>>of(
                    List.of(
                            BROKER_ID,
                            HOST,
                            PORT,
                            PROTECTED_MODE,
                            ADVERTISED_HOST,
                            ADVERTISED_PORT,
                            DATA_DIR,
                            LogFormat.KEY),
                    List.of(NETWORK_THREADS, REQUEST_MAX_BYTES, QUEUED_MAX_BYTES, BATCHING_PAUSE_MS),
                    List.of(MAX_CONNECTIONS, MAX_CONNECTIONS_PER_IP, MAX_IDLE_MS),
                    HttpKeys.KEYS,
                    List.of(AUTO_CREATE, DELETE_TOPICS, CREATE_TOPICS),
                    List.of(NUM_PARTITIONS, TOPIC_NAME_TEMPLATE, TOPIC_NAME_CASE),
                    List.of(
                            CHECKPOINT_MS,
                            WATCHDOG_TIMEOUT_MS,
                            DISK_TIMEOUT_MS,
                            FLUSH_THREADS,
                            JOURNAL_FILE_BYTES,
                            RETENTION_CHECK_MS),
                    List.of(CLEANER_DEDUPE_BYTES, CLEANER_IO_BYTES, CLEANER_BACKOFF_MS, PRODUCER_ID_EXPIRATION_MS),
                    LogCheckKeys.KEYS,
                    List.of(OFFSETS_PARTITIONS, OFFSETS_SEGMENT_BYTES, OFFSETS_REPLICAS),
                    GroupKeys.KEYS,
                    GroupDefaults.KEYS,
                    ListenerKeys.KEYS,
                    TlsConfig.KEYS,
                    SecurityConfig.KEYS,
                    JwtConfig.KEYS,
                    OidcConfig.KEYS,
                    TransactionSettings.KEYS,
                    List.of(SCHEMAS_MAX_BYTES),
                    BucketKeys.KEYS,
                    List.of(TieringSupport.KEY),
                    ClusterKeys.KEYS,
                    TopicConfig.BROKER_KEYS)
            .flatMap(List::stream)
            .toList();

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
        return of(given, sources, Invocation.NONE);
    }

    static BrokerConfig of(Map<String, String> given, Map<String, ConfigSource> sources, Invocation invocation) {
        requireWholePem(given);
        Map<String, String> resolved = new HashMap<>(given);
        References.resolve(resolved);
        resolved.replaceAll(SettingText::toNumber);
        Translation translation = Translation.of(KEYS, resolved);
        Map<String, String> properties = translation.settings();
        Settings s = parse(ListenerKeys.withoutOverrides(properties), translation.problems());
        Listeners listeners = ListenerKeys.of(
                s, properties, name -> sources.get(name) == ConfigSource.COMMAND_LINE, invocation.isInImage());
        SecurityConfig security = listeners.security();
        TlsConfig tls = listeners.tls();
        Map<String, String> topicDefaults = topicDefaults(properties);
        int id = s.get(BROKER_ID);
        Path dataDir = DataDirectoryChoice.parse(s.get(DATA_DIR), id);
        Optional<ClusterConfig> cluster = ClusterKeys.of(
                s, topicDefaults, dataDir, port -> listeners.all().stream().anyMatch(own -> own.port() == port));
        if (cluster.isPresent() && listeners.needsClusterKey()) {
            ClusterKeys.requireKey(tls, security);
        }
        Optional<BucketConfig> bucket = BucketKeys.of(s, properties.keySet(), Optional.of(dataDir));
        TieringSupport tiering = tiering(s, properties, bucket);
        tiering.checkDefaults(topicDefaults);
        return new BrokerConfig(
                id,
                dataDir,
                network(s),
                tls,
                security,
                listeners,
                HttpKeys.of(s, listeners.httpHosts(), security),
                s.get(AUTO_CREATE),
                s.get(DELETE_TOPICS),
                s.get(CREATE_TOPICS).isEmpty() ? List.of() : InitialTopics.parse(s.get(CREATE_TOPICS)),
                s.get(NUM_PARTITIONS),
                new TopicNameRule(s.get(TOPIC_NAME_TEMPLATE), TopicNameRule.Case.of(s.get(TOPIC_NAME_CASE))),
                topicDefaults,
                Intervals.of(s.get(RETENTION_CHECK_MS)),
                cleaner(s),
                LogCheckKeys.config(s),
                Duration.ofMillis(s.get(PRODUCER_ID_EXPIRATION_MS)),
                Intervals.ofBusyTask(s.get(CHECKPOINT_MS)),
                Duration.ofMillis(s.get(WATCHDOG_TIMEOUT_MS)),
                Duration.ofMillis(s.get(DISK_TIMEOUT_MS)),
                s.get(FLUSH_THREADS),
                s.get(JOURNAL_FILE_BYTES),
                s.get(OFFSETS_PARTITIONS),
                Math.max(SMALLEST_SEGMENT_BYTES, s.get(OFFSETS_SEGMENT_BYTES)),
                GroupKeys.offsetsReplicas(s.get(OFFSETS_REPLICAS), translation.others()),
                GroupKeys.of(s),
                s.get(BATCHING_PAUSE_MS),
                GroupKeys.offersConsumerProtocol(s),
                GroupKeys.offersStreamsProtocol(s),
                GroupKeys.maxStreamsMembers(s),
                GroupKeys.queues(s),
                TransactionSettings.of(s),
                s.get(SCHEMAS_MAX_BYTES),
                cluster,
                bucket,
                tiering,
                shown(translation, sources, tiering),
                translation.notes(),
                invocation);
    }

    public Topics.Spec offsetsTopic() {
        return new Topics.Spec(TopicNames.CONSUMER_OFFSETS, offsetsPartitions, offsetsReplicas, Map.of());
    }

    public InternalConfigs internalConfigs() {
        return InternalConfigs.compacted(Map.of(
                TopicNames.CONSUMER_OFFSETS,
                offsetsSegmentBytes,
                TopicNames.TRANSACTION_STATE,
                transactions.stateSegmentBytes()));
    }

    /** Otherwise each line of a private key would be shown as the name of an unknown setting. */
    private static void requireWholePem(Map<String, String> given) {
        if (given.keySet().stream().anyMatch(name -> name.contains("-----"))) {
            throw new ConfigException("a setting has PEM text of several lines, which are read as further settings;"
                    + " end each line but the last with a backslash");
        }
    }

    /** Names the problems of Kafka's names together with those of the keys. */
    private static Settings parse(Map<String, String> properties, List<String> problemsSoFar) {
        List<String> problems = new ArrayList<>(problemsSoFar);
        try {
            Settings settings = Settings.parse(KEYS, properties);
            if (problems.isEmpty()) {
                return settings;
            }
        } catch (ConfigException e) {
            problems.add(e.getMessage());
            throw new ConfigException(String.join(System.lineSeparator(), problems), e); // which names its setting
        }
        throw new ConfigException(String.join(System.lineSeparator(), problems));
    }

    /** What clients may read. The settings of single listeners are not among it, since some are secrets. */
    private static BrokerSettings shown(
            Translation translation, Map<String, ConfigSource> givenSources, TieringSupport tiering) {
        Map<String, String> values = new HashMap<>(translation.others());
        Map<String, ConfigSource> sources = new HashMap<>(givenSources);
        for (Key<?> key : KEYS) {
            if (translation.settings().containsKey(key.name())) {
                values.put(key.name(), translation.settings().get(key.name()));
                sources.put(
                        key.name(), givenSources.getOrDefault(translation.givenName(key.name()), ConfigSource.BROKER));
            }
        }
        if (tiering == TieringSupport.AVAILABLE) {
            values.put(TieringSupport.KEY.name(), "true"); // also if only bucket.url was given
        }
        return new BrokerSettings(KEYS, values, sources);
    }

    private static TieringSupport tiering(Settings s, Map<String, String> given, Optional<BucketConfig> bucket) {
        Key<Boolean> key = TieringSupport.KEY;
        if (bucket.isPresent()) {
            return s.get(key) || !given.containsKey(key.name()) ? TieringSupport.AVAILABLE : TieringSupport.TURNED_OFF;
        }
        if (s.get(key)) {
            throw new ConfigException(key.name() + " is true, but tiered storage needs bucket.url; set that to"
                    + " s3://BUCKET/PREFIX or file:///DIRECTORY");
        }
        return TieringSupport.NO_BUCKET;
    }

    private static CleanerConfig cleaner(Settings s) {
        return new CleanerConfig(
                (int) Math.min(Integer.MAX_VALUE, s.get(CLEANER_DEDUPE_BYTES)),
                s.get(CLEANER_IO_BYTES).longValue(),
                Intervals.ofBusyTask(s.get(CLEANER_BACKOFF_MS)).toMillis());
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
                s.get(NETWORK_THREADS) < 0 ? ThreadCounts.eventLoops() : s.get(NETWORK_THREADS),
                s.get(REQUEST_MAX_BYTES),
                s.get(QUEUED_MAX_BYTES),
                s.get(MAX_CONNECTIONS),
                s.get(MAX_CONNECTIONS_PER_IP),
                s.get(MAX_IDLE_MS) < 0 ? Duration.ZERO : Intervals.of(s.get(MAX_IDLE_MS)));
    }
}

package io.minikafka.producer;

import io.minikafka.common.client.ClientConfig;
import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Settings;
import io.minikafka.common.metrics.ClientMetrics;
import io.minikafka.common.record.Compression;
import io.minikafka.common.serialization.SchemaSettings;
import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The settings of a producer, with Kafka's names. Immutable. */
public final class ProducerConfig {
    private static final long MAX_MS =
            TimeUnit.DAYS.toMillis(36_500); // 100 years, which still fit into a long as nanoseconds

    /** Larger batches compress better, and the commit of a transaction sends its records anyway. */
    private static final long USEFUL_LINGER_MS = 5;

    /** With {@code acks=0}, a batch that the broker refuses as too large is lost, and not split. */
    private static final int UNACKNOWLEDGED_BYTES = 16 << 10;

    public static final Key<String> KEY_SERIALIZER = new Key<>(
            "key.serializer",
            "",
            Parser.text(),
            "Class that serializes keys; needed unless the constructor is given one");
    public static final Key<String> VALUE_SERIALIZER = new Key<>(
            "value.serializer",
            "",
            Parser.text(),
            "Class that serializes values; needed unless the constructor is given one");
    public static final Key<String> ACKS = new Key<>(
            "acks",
            "all",
            Parser.oneOf("all", "-1", "0", "1"),
            "Acknowledgements that the producer waits for: from all in-sync replicas (all or -1), from the leader (1), or none (0). With the flush policy commit, 1 means all");
    public static final Key<Optional<Long>> LINGER_MS = new Key<>(
            "linger.ms",
            "",
            Parser.int64(0, Long.MAX_VALUE).optional(),
            "How long a batch that is not full waits for more records, in ms. If it is not set, the producer chooses");
    public static final Key<Optional<Integer>> BATCH_SIZE = new Key<>(
            "batch.size",
            "",
            Parser.int32(0, Integer.MAX_VALUE).optional(),
            "Maximum size of a batch before compression, in bytes, capped at max.request.size and buffer.memory. A"
                    + " larger record gets its own batch, and 0 sends every record in a separate request. If it is not set,"
                    + " batches grow with the backlog");
    public static final Key<Long> BUFFER_MEMORY = new Key<>(
            "buffer.memory",
            "33554432",
            Parser.int64(1, Long.MAX_VALUE),
            "Memory for records that are not yet acknowledged, in bytes. When it is exhausted, send() blocks"
                    + " and sendAsync() fails");
    public static final Key<Long> MAX_BLOCK_MS = new Key<>(
            "max.block.ms",
            "60000",
            Parser.int64(0, Long.MAX_VALUE),
            "Maximum time that send() and partitionsFor() block while waiting for metadata or buffer memory, in ms");
    public static final Key<Integer> MAX_REQUEST_SIZE = new Key<>(
            "max.request.size",
            "1048576",
            Parser.int32(1, Integer.MAX_VALUE),
            "Maximum total size of the batches in one request, in bytes. It also limits a single record, measured"
                    + " before compression and including the batch header");
    public static final Key<Integer> MAX_IN_FLIGHT = new Key<>(
            "max.in.flight.requests.per.connection",
            "5",
            Parser.int32(1, Integer.MAX_VALUE),
            "Maximum number of in-flight requests per broker. Record order is preserved with any value");
    public static final Key<Long> DELIVERY_TIMEOUT_MS = new Key<>(
            "delivery.timeout.ms",
            "120000",
            Parser.int64(1, MAX_MS),
            "Time after send() at which a record fails if it has not been acknowledged, in ms. If it is not set, it"
                    + " is at least linger.ms plus request.timeout.ms");
    public static final Key<Integer> RETRIES = new Key<>(
            "retries",
            "2147483647",
            Parser.int32(0, Integer.MAX_VALUE),
            "Maximum number of retries for a batch within delivery.timeout.ms");
    public static final Key<String> COMPRESSION_TYPE = new Key<>(
            "compression.type",
            "none",
            Parser.oneOf(Compression.configNames()),
            "Compression codec for batches. The codecs snappy, lz4 and zstd each need a library, which is loaded when"
                    + " the producer is created");
    public static final Key<Integer> GZIP_LEVEL =
            levelOf(Compression.GZIP, "1 is the fastest, 9 compresses best, and -1 is the library's default");
    public static final Key<Integer> LZ4_LEVEL = levelOf(
            Compression.LZ4, "9 selects the fast compressor, and other levels a slower one that compresses better");
    public static final Key<Integer> ZSTD_LEVEL =
            levelOf(Compression.ZSTD, "lower levels are faster, and higher levels compress better");
    public static final Key<String> PARTITIONER_CLASS = new Key<>(
            "partitioner.class",
            "",
            Parser.text(),
            "Class that chooses the partition for records that do not specify one. By default, records with a key are"
                    + " partitioned by its murmur2 hash, and the others are sent round-robin to at most 32 partitions at a time,"
                    + " moving on as batches fill and skipping partitions without a leader");
    private static final Key<Boolean> IGNORE_KEYS = new Key<>(
            "partitioner.ignore.keys",
            "false",
            Parser.bool(),
            "Whether the default partitioner treats all records as if they had no key");
    private static final Key<Long> AVAILABILITY_TIMEOUT_MS = new Key<>(
            "partitioner.availability.timeout.ms",
            "0",
            Parser.int64(0, Long.MAX_VALUE),
            "Round-robin partitioning skips a partition while a batch of it is overdue by this time, in ms; 0 means never");
    private static final Key<Boolean> ADAPTIVE_PARTITIONING = new Key<>(
            "partitioner.adaptive.partitioning.enable",
            "true",
            Parser.bool(),
            "Whether partitioner.availability.timeout.ms applies");
    public static final Key<List<String>> INTERCEPTOR_CLASSES = new Key<>(
            "interceptor.classes",
            "",
            Parser.anyNumberOf(Parser.text()),
            "Classes that implement ProducerInterceptor, in the order in which they are called");
    public static final Key<Boolean> ENABLE_IDEMPOTENCE = new Key<>(
            "enable.idempotence",
            "true",
            Parser.bool(),
            "Whether batches carry sequence numbers, so that retries write no duplicates and a partition can have"
                    + " several batches in flight. With acks=0 or retries=0, idempotence is off, and setting it to true is an"
                    + " error");

    public static final Key<String> TRANSACTIONAL_ID = new Key<>(
            "transactional.id",
            "",
            Parser.text(),
            "Id that enables transactions and identifies this producer across restarts; only one producer may use it"
                    + " at a time. It requires acks=all and idempotence");
    public static final Key<Integer> TRANSACTION_TIMEOUT_MS = new Key<>(
            "transaction.timeout.ms",
            "60000",
            Parser.int32(1, Integer.MAX_VALUE),
            "Time after which the broker aborts an open transaction, in ms");

    /** All settings, in the order of {@code docs/reference/settings.md}. */
    public static final List<Key<?>> KEYS = Settings.keysOf(
            ClientConfig.KEYS,
            List.of(
                    KEY_SERIALIZER,
                    VALUE_SERIALIZER,
                    ACKS,
                    LINGER_MS,
                    BATCH_SIZE,
                    BUFFER_MEMORY,
                    MAX_BLOCK_MS,
                    MAX_REQUEST_SIZE,
                    MAX_IN_FLIGHT,
                    DELIVERY_TIMEOUT_MS,
                    RETRIES,
                    COMPRESSION_TYPE,
                    GZIP_LEVEL,
                    LZ4_LEVEL,
                    ZSTD_LEVEL,
                    PARTITIONER_CLASS,
                    IGNORE_KEYS,
                    AVAILABILITY_TIMEOUT_MS,
                    ADAPTIVE_PARTITIONING,
                    INTERCEPTOR_CLASSES,
                    ENABLE_IDEMPOTENCE,
                    TRANSACTIONAL_ID,
                    TRANSACTION_TIMEOUT_MS));

    private static final Logger LOG = LoggerFactory.getLogger(ProducerConfig.class);

    final ClientConfig client;
    final String keySerializer;
    final String valueSerializer;
    final int acks;
    /** Whether the producer chooses when a batch leaves, because {@code linger.ms} is not set. */
    final boolean choosesLinger;

    final long lingerNanos;
    final BatchSizes batchSizes;
    final long bufferMemory;
    final long maxBlockMs;
    final int maxRequestSize;
    final int maxInFlight;
    final long deliveryTimeoutMs;
    final int retries;
    final Compression compression;
    final int compressionLevel;
    final String partitionerClass;
    final boolean ignoresKeys;
    final long availabilityTimeoutNanos;
    final List<String> interceptorClasses;
    final boolean idempotent;
    final Optional<String> transactionalId;
    final int transactionTimeoutMs;
    /** For metrics and interceptors: {@code client.id}, or the one that Kafka would generate. */
    final String name;
    /** The settings as given, for serializers and partitioners with settings of their own. */
    final Map<String, ?> originals;

    private ProducerConfig(Settings settings, Map<String, ?> originals) {
        this.client = ClientConfig.of(settings);
        this.keySerializer = settings.get(KEY_SERIALIZER);
        this.valueSerializer = settings.get(VALUE_SERIALIZER);
        this.acks = settings.get(ACKS).equals("all") ? -1 : Integer.parseInt(settings.get(ACKS));
        this.bufferMemory = settings.get(BUFFER_MEMORY);
        this.maxRequestSize = settings.get(MAX_REQUEST_SIZE);
        this.batchSizes = settings.get(BATCH_SIZE)
                .map(bytes -> BatchSizes.fixed((int) Math.min(bytes, Math.min(bufferMemory, maxRequestSize))))
                .orElseGet(() -> BatchSizes.growing(
                        acks == 0 ? Math.min(maxRequestSize, UNACKNOWLEDGED_BYTES) : maxRequestSize, bufferMemory));
        this.compression = Compression.ofName(settings.get(COMPRESSION_TYPE));
        this.transactionalId = Optional.of(settings.get(TRANSACTIONAL_ID)).filter(id -> !id.isEmpty());
        this.choosesLinger = settings.get(LINGER_MS).isEmpty();
        long lingerMs = settings.get(LINGER_MS)
                .orElse(compression != Compression.NONE || transactionalId.isPresent() ? USEFUL_LINGER_MS : 0);
        this.lingerNanos = TimeUnit.MILLISECONDS.toNanos(Math.min(MAX_MS, lingerMs));
        this.maxBlockMs = Math.min(MAX_MS, settings.get(MAX_BLOCK_MS));
        this.maxInFlight = settings.get(MAX_IN_FLIGHT);
        this.deliveryTimeoutMs = originals.containsKey(DELIVERY_TIMEOUT_MS.name())
                ? settings.get(DELIVERY_TIMEOUT_MS)
                : Math.max(
                        settings.get(DELIVERY_TIMEOUT_MS),
                        client.requestTimeout.plusNanos(lingerNanos).toMillis());
        this.retries = acks == 0 ? 0 : settings.get(RETRIES);
        this.compressionLevel = levelFor(compression, settings);
        this.partitionerClass = settings.get(PARTITIONER_CLASS);
        this.ignoresKeys = settings.get(IGNORE_KEYS);
        this.availabilityTimeoutNanos = settings.get(ADAPTIVE_PARTITIONING)
                ? TimeUnit.MILLISECONDS.toNanos(settings.get(AVAILABILITY_TIMEOUT_MS))
                : 0;
        this.interceptorClasses = settings.get(INTERCEPTOR_CLASSES);
        this.idempotent = isIdempotent(settings, originals.containsKey(ENABLE_IDEMPOTENCE.name()));
        this.transactionTimeoutMs = settings.get(TRANSACTION_TIMEOUT_MS);
        this.name = client.clientId.isEmpty()
                ? transactionalId.map(id -> "producer-" + id).orElseGet(() -> ClientMetrics.uniqueId("producer"))
                : client.clientId;
        this.originals = originals;
        if (transactionalId.isPresent() && !(idempotent && acks == -1)) {
            throw new ConfigException(TRANSACTIONAL_ID.name() + " is \"" + transactionalId.get() + "\", and acks is \""
                    + settings.get(ACKS) + "\", enable.idempotence is \"" + idempotent
                    + "\"; allowed with transactions: acks=all, retries of 1 or more and enable.idempotence=true");
        }
    }

    private static Key<Integer> levelOf(Compression codec, String meaning) {
        return new Key<>(
                "compression." + codec.configName() + ".level",
                Integer.toString(codec.defaultLevel()),
                codec.levels(),
                "Compression level for " + codec.configName() + ": " + meaning);
    }

    private static int levelFor(Compression codec, Settings settings) {
        switch (codec) {
            case GZIP:
                return settings.get(GZIP_LEVEL);
            case LZ4:
                return settings.get(LZ4_LEVEL);
            case ZSTD:
                return settings.get(ZSTD_LEVEL);
            default:
                return codec.defaultLevel();
        }
    }

    /**
     * As in Kafka: a setting that contradicts idempotence turns it off, or is an error if idempotence was set
     * explicitly. Unlike in Kafka, acks=1 does not contradict it: with idempotence several batches can be in flight in
     * order, which acks=1 needs for its throughput.
     */
    private static boolean isIdempotent(Settings settings, boolean askedFor) {
        boolean possible = !settings.get(ACKS).equals("0") && settings.get(RETRIES) > 0;
        if (settings.get(ENABLE_IDEMPOTENCE) && askedFor && !possible) {
            throw new ConfigException(ENABLE_IDEMPOTENCE.name() + " is \"true\", and acks is \"" + settings.get(ACKS)
                    + "\", retries is \"" + settings.get(RETRIES)
                    + "\"; allowed: acks=all or 1 with retries of 1 or more, or no enable.idempotence=true");
        }
        return settings.get(ENABLE_IDEMPOTENCE) && possible;
    }

    /**
     * Reads settings. Values may have any type whose text is the setting's; a class stands for its name. An unknown
     * name may belong to a serializer or partitioner, so it is logged as a warning.
     *
     * @throws io.minikafka.common.config.ConfigException with one line for each wrong or missing setting
     */
    public static ProducerConfig of(Map<?, ?> properties) {
        return of(
                properties,
                problem -> LOG.warn("{} (only serializers, interceptors and the partitioner can use it)", problem));
    }

    static ProducerConfig of(Map<?, ?> properties, Consumer<String> onUnknownName) {
        ClientSettings given = ClientSettings.of(properties);
        Settings settings = given.parse(KEYS, (name, problem) -> {
            if (!SchemaSettings.has(name)) {
                onUnknownName.accept(problem);
            }
        });
        return new ProducerConfig(settings, given.originals());
    }

    /** Reads settings from a properties file. */
    static ProducerConfig of(Path file) throws IOException {
        return of(UserText.readSettings(file));
    }
}

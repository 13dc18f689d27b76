package io.minikafka.producer;

import io.minikafka.common.ConsumerGroupMetadata;
import io.minikafka.common.Metric;
import io.minikafka.common.MetricName;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.PartitionInfo;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.serialization.Serializer;
import io.minikafka.producer.ProducerMetrics.Call;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends records to a cluster. One instance serves any number of topics and is best shared by all threads of an
 * application. It connects with the first record, so the broker may start later than the producer.
 *
 * <p>The records of one partition are written in the order of the calls to {@code send}. With {@code
 * enable.idempotence} each of them is written once, also after failures and retries. If a record fails for good, the
 * records after it are still written in order.
 *
 * <p>If the virtual machine shuts down while the producer is open, it first flushes for at most {@code request.timeout.ms}, and prints
 * a failure to standard error.
 *
 * <p>Threads: any thread may call any method. One daemon thread sends the records and completes futures and callbacks.
 * Code that runs there must return quickly and must not wait for this producer: {@code flush} throws there, and so do
 * {@code join} and {@code get} of a record that is not done. An idle
 * producer may write a record on the thread that calls {@code send}, without blocking.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
public final class MiniKafkaProducer<K, V> implements Producer<K, V> {
    private static final Logger LOG = LoggerFactory.getLogger(MiniKafkaProducer.class);
    private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);
    /** close() waits this much longer than asked, because a callback may hold up the I/O thread. */
    private static final long CLOSE_GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long EXIT_CHECK_MS = 500;

    private final long maxBlockNanos;
    private final ProducerLoop loop;
    private final TopicLookup lookup;
    private final RecordAppender<K, V> appender;
    private final TransactionCalls transactions;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final Thread exitHook;

    /**
     * Creates the serializers that the settings name.
     *
     * @throws io.minikafka.common.config.ConfigException naming every missing or wrong setting
     * @throws BrokerException UNSUPPORTED_COMPRESSION_TYPE if the library for {@code compression.type} is missing or
     *     does not work on this machine
     */
    public MiniKafkaProducer(Properties properties) {
        this(ProducerConfig.of(properties), null, null, System::nanoTime);
    }

    /** As with {@link Properties}. Values may have any type whose text is the setting's, or be classes. */
    public MiniKafkaProducer(Map<String, ?> settings) {
        this(ProducerConfig.of(settings), null, null, System::nanoTime);
    }

    /**
     * Reads the settings from a properties file in UTF-8, or in UTF-16 with a byte-order mark.
     *
     * @throws IOException if the file cannot be read
     */
    public MiniKafkaProducer(Path propertiesFile) throws IOException {
        this(ProducerConfig.of(propertiesFile), null, null, System::nanoTime);
    }

    /** Uses these serializers without configuring them. The producer closes them. */
    public MiniKafkaProducer(Properties properties, Serializer<K> keySerializer, Serializer<V> valueSerializer) {
        this(ProducerConfig.of(properties), keySerializer, valueSerializer, System::nanoTime);
    }

    /** Uses these serializers without configuring them. The producer closes them. */
    public MiniKafkaProducer(Map<String, ?> settings, Serializer<K> keySerializer, Serializer<V> valueSerializer) {
        this(settings, keySerializer, valueSerializer, System::nanoTime);
    }

    /** For tests: {@code nanoClock} decides when a batch has lingered or expired. */
    MiniKafkaProducer(
            Map<String, ?> settings,
            Serializer<K> keySerializer,
            Serializer<V> valueSerializer,
            LongSupplier nanoClock) {
        this(ProducerConfig.of(settings), keySerializer, valueSerializer, nanoClock);
    }

    private MiniKafkaProducer(
            ProducerConfig config, Serializer<K> keySerializer, Serializer<V> valueSerializer, LongSupplier nanoClock) {
        config.compression.requireSupported(); // before the application's classes are created
        Plugins<K, V> plugins = new Plugins<>(config, keySerializer, valueSerializer);
        this.maxBlockNanos = TimeUnit.MILLISECONDS.toNanos(config.maxBlockMs);
        this.loop = ProducerLoop.start(config, nanoClock, plugins::close);
        loop.cluster.addListeners(plugins.all());
        this.lookup = new TopicLookup(loop, config.maxBlockMs);
        this.appender = new RecordAppender<>(config, plugins, loop, lookup);
        this.transactions = new TransactionCalls(loop, config.maxBlockMs, this::checkOpen);
        this.exitHook = new Thread(() -> flushAtExit(config.client.requestTimeout), "mini-kafka-producer-exit");
        if (config.transactionalId.isEmpty()) { // what is not committed by then will be aborted
            changeHooks(() -> Runtime.getRuntime().addShutdownHook(exitHook));
        }
    }

    private static void changeHooks(Runnable change) {
        try {
            change.run();
        } catch (IllegalStateException e) {
            // the virtual machine is shutting down
        }
    }

    @Override
    public CompletableFuture<RecordMetadata> send(ProducerRecord<K, V> record) {
        return send(record, null);
    }

    @Override
    public CompletableFuture<RecordMetadata> send(ProducerRecord<K, V> record, Callback callback) {
        checkOpen();
        // A callback cannot wait: only its own thread receives metadata and frees memory.
        return appender.send(record, callback, loop.isCallersThread() ? PartitionQueue.NO_WAIT : maxBlockNanos);
    }

    @Override
    @NullMarked
    public CompletableFuture<RecordMetadata> sendAsync(ProducerRecord<K, V> record) {
        checkOpen();
        return appender.send(record, null, PartitionQueue.NO_WAIT);
    }

    @Override
    public void initTransactions() {
        transactions.run(Call.INIT, Transactions::init);
    }

    @Override
    public void beginTransaction() {
        transactions.begin();
    }

    @Override
    public void sendOffsetsToTransaction(
            Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata groupMetadata) {
        transactions.sendOffsets(offsets, groupMetadata);
    }

    @Override
    public void commitTransaction() {
        transactions.run(Call.COMMIT, Transactions::commit);
    }

    @Override
    public void abortTransaction() {
        transactions.run(Call.ABORT, Transactions::abort);
    }

    @Override
    public void flush() {
        if (loop.isCallersThread()) {
            throw new IllegalStateException("a callback cannot wait for the thread that it runs on");
        }

        long startNanos = System.nanoTime();
        try {
            Waiting.await(loop.flush(), Long.MAX_VALUE, "records to be settled");
        } catch (TimeoutException e) {
            throw new IllegalStateException(e);
        } finally {
            loop.metrics.spent(Call.FLUSH, startNanos);
        }
        appender.unobserved.throwFirst();
    }

    private void flushAtExit(Duration timeout) {
        long startNanos = System.nanoTime();
        CompletableFuture<Boolean> settled = loop.flush().thenApply(none -> true);
        while (!settled.copy()
                .completeOnTimeout(false, EXIT_CHECK_MS, TimeUnit.MILLISECONDS)
                .join()) {
            boolean isStuck = isExitingInCallback();
            if (isStuck || System.nanoTime() - startNanos > timeout.toNanos()) {
                throw new BrokerException(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "records may not be written, because "
                                + (isStuck ? "a callback has called System.exit" : "request.timeout.ms has passed"));
            }
        }
        appender.unobserved.throwFirst();
    }

    /** {@code System.exit} never returns, so the producer's thread would send nothing more. */
    private boolean isExitingInCallback() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> loop.eventLoop().inEventLoop(thread.getKey()))
                .flatMap(thread -> Arrays.stream(thread.getValue()))
                .anyMatch(frame -> frame.getClassName().equals("java.lang.Runtime")
                        && frame.getMethodName().equals("exit"));
    }

    @Override
    public List<PartitionInfo> partitionsFor(String topic) {
        checkOpen();
        return lookup.describe(topic).partitions();
    }

    @Override
    @NullMarked
    public Map<MetricName, ? extends Metric> metrics() {
        return loop.metrics.view();
    }

    private void checkOpen() {
        if (closed.get()) {
            throw new IllegalStateException("the producer is closed");
        }
    }

    @Override
    public void close() {
        close(FOREVER);
    }

    @Override
    public void close(Duration timeout) {
        if (timeout.isNegative()) {
            throw new IllegalArgumentException("the timeout is " + timeout + "; allowed: 0 and more");
        }
        closed.set(true);
        CompletableFuture<Void> settled = loop.close(timeout);
        Runnable removeHook = () -> changeHooks(() -> Runtime.getRuntime().removeShutdownHook(exitHook));
        if (loop.isCallersThread()) {
            var unused = settled.thenRun(removeHook);
            return;
        }
        boolean interrupted = false;
        try {
            long nanos = Waiting.nanos(timeout);
            Waiting.await(settled, nanos + CLOSE_GRACE_NANOS, "the producer to close");
        } catch (InterruptException e) {
            LOG.info("closing is cut short: {}", e.getMessage());
            interrupted = Thread.interrupted();
            loop.close(Duration.ZERO);
        } catch (TimeoutException e) {
            LOG.warn("the producer's thread is still busy, probably in a callback; it ends when that returns");
        }
        loop.join();
        removeHook.run();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        appender.unobserved.throwFirst();
    }
}

package io.minikafka.producer;

import io.minikafka.common.api.InitProducerId;
import io.minikafka.common.client.Backoff;
import io.minikafka.common.client.ClientLoop;
import io.minikafka.common.client.ClusterClient;
import io.minikafka.common.client.Retrier;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.metrics.ClientMetrics;
import io.minikafka.common.record.Compressor;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The event loop of a producer and everything that runs on it.
 *
 * <p>Threads: any thread may call the methods; the fields belong to the event loop.
 */
final class ProducerLoop {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerLoop.class);
    private static final long AFTER_BUG_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    final Accumulator accumulator;
    /** Empty without {@code transactional.id}. */
    final Optional<Transactions> transactions;

    final DeferredRecords deferred;
    final AvailablePartitions available;
    final ClusterClient cluster;
    final TopicMetadata metadata;
    final ProducerMetrics metrics;

    private final ClientLoop thread;
    private final EventLoop loop;
    private final Compressor compressor;
    private final long availabilityTimeoutNanos;
    private final KnownTopics topics;
    private final Sender sender;
    private final Wakeup wakeup;
    private final Runnable onClosed;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    private Future<?> timer; // null if none is set
    private long timerNanos;
    private boolean closing;
    private long closeAtNanos;
    private long closeTimeoutMs;

    private ProducerLoop(
            ClientLoop thread,
            ProducerConfig config,
            LongSupplier nanoClock,
            Compressor compressor,
            Wakeup wakeup,
            Runnable onClosed) {
        Runnable wakeSender = wakeup::request;
        Backoff backoff = new Backoff(config.client.retryBackoffMs, config.client.retryBackoffMaxMs, new Random());
        this.thread = thread;
        this.loop = thread.eventLoop();
        this.wakeup = wakeup;
        this.onClosed = onClosed;
        this.compressor = compressor;
        this.cluster = new ClusterClient(config.client, loop, (method, params) -> {});
        Optional<TransactionManager> manager = config.transactionalId.map(id -> new TransactionManager(wakeSender));
        MemoryPool memory = new MemoryPool(config.bufferMemory, config.batchSizes);
        this.metrics =
                new ProducerMetrics(new ClientMetrics(config.client.metrics, "kafka.producer", config.name), memory);
        BatchFormat format = new BatchFormat(
                config.batchSizes, compressor, manager.isPresent(), thread::onOwnThread, metrics.sender::batchFailed);
        this.accumulator = new Accumulator(
                format, new Linger(config.lingerNanos, config.choosesLinger), memory, nanoClock, wakeup, manager);
        this.available = new AvailablePartitions(cluster::cluster);
        this.availabilityTimeoutNanos = config.availabilityTimeoutNanos;
        this.topics = new KnownTopics(cluster, accumulator, available, metrics.sender, loop);
        this.metadata = new TopicMetadata(cluster, topics, loop, new RetryState(backoff), wakeSender);
        this.deferred = new DeferredRecords(accumulator, memory, metadata, format, config, this::recordFailed);
        this.sender = newSender(config, manager, backoff);
        metadata.onRefused(sender::failQueued);
        this.transactions =
                manager.map(of -> new Transactions(of, requests(config, backoff), accumulator, deferred, sender, loop));
    }

    private Sender newSender(ProducerConfig config, Optional<TransactionManager> manager, Backoff backoff) {
        Runnable wakeSender = wakeup::request;
        Leaders leaders = new Leaders(
                cluster,
                metadata,
                id -> new BrokerConnection(
                        id, cluster, new RetryState(backoff), config.maxInFlight, accumulator::nowNanos, wakeSender));
        ProducerEpochs epochs = manager.isPresent()
                ? manager.get()
                : new ProducerIdManager(
                        this::initProducerId, this::failQueued, loop, new RetryState(backoff), wakeSender);
        DeliveryRules rules = new DeliveryRules(config);
        return new Sender(
                config,
                accumulator,
                leaders,
                queue -> new PartitionSender(queue, rules, epochs, backoff, loop),
                metrics.sender,
                loop);
    }

    private TransactionRequests requests(ProducerConfig config, Backoff backoff) {
        return new TransactionRequests(
                cluster,
                new Retrier(loop, backoff, System::nanoTime),
                config.transactionalId.orElseThrow(),
                config.transactionTimeoutMs);
    }

    private CompletableFuture<ProducerIdAndEpoch> initProducerId() {
        return cluster.ask(new InitProducerId.Request())
                .thenApply(given -> new ProducerIdAndEpoch(given.producerId, (short) given.producerEpoch));
    }

    private void failQueued(BrokerException cause) {
        sender.failQueued(cause);
    }

    /**
     * {@code onClosed} is called once, on the event loop, when all records are done.
     *
     * @throws BrokerException UNSUPPORTED_COMPRESSION_TYPE if the codec's library is missing
     *     or does not work here; then nothing was started
     */
    static ProducerLoop start(ProducerConfig config, LongSupplier nanoClock, Runnable onClosed) {
        Compressor compressor = Compressor.open(config.compression, config.compressionLevel);
        String id = config.client.clientId;
        String name = id.isEmpty() ? "mini-kafka-producer" : "mini-kafka-producer-" + id;
        boolean sendsDirectly = config.lingerNanos == 0 && config.transactionalId.isEmpty();
        ClientLoop thread = sendsDirectly ? ClientLoop.shared(name) : ClientLoop.dedicated(name);
        Wakeup wakeup = new Wakeup(thread);
        ProducerLoop started = new ProducerLoop(thread, config, nanoClock, compressor, wakeup, onClosed);
        wakeup.calls(started::turn);
        started.topics.start(config.client.metadataMaxAgeMs);
        started.metrics.register();
        return started;
    }

    EventLoop eventLoop() {
        return loop;
    }

    boolean isCallersThread() {
        return loop.inEventLoop();
    }

    /** The future of a record that is in no batch fails, and with it the transaction. */
    void recordFailed(BrokerException cause) {
        metrics.recordFailed(cause);
        transactions.ifPresent(open -> open.manager().recordsFailed(cause));
    }

    /** Completes when all records that were appended before are done. */
    CompletableFuture<Void> flush() {
        try {
            return CompletableFuture.supplyAsync(() -> deferred.flush(sender::flush), loop)
                    .thenCompose(settled -> settled);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(null); // closed: all records are done
        }
    }

    /**
     * Sends the buffered records and ends, after {@code timeout} at the latest; the remaining records fail. A second
     * call can only shorten the time. Completes when all records are done.
     */
    CompletableFuture<Void> close(Duration timeout) {
        long timeoutNanos = Waiting.nanos(timeout);
        if (timeoutNanos <= 0) {
            sender.halt(); // at once, because a callback may be running in the middle of a turn
        }
        try {
            loop.execute(() -> beginClosing(timeoutNanos));
        } catch (RejectedExecutionException e) {
            LOG.debug("closed before", e);
        }
        return closed;
    }

    /** Waits for the end of the event loop, unless called on it. */
    void join() {
        thread.stop();
    }

    private void beginClosing(long timeoutNanos) {
        long atNanos = System.nanoTime() + timeoutNanos;
        if (!closing || atNanos - closeAtNanos < 0) {
            closing = true;
            closeAtNanos = atNanos;
            closeTimeoutMs = TimeUnit.NANOSECONDS.toMillis(timeoutNanos);
        }
        accumulator.close();
        metadata.close();
        turn();
    }

    private void turn() {
        if (closed.isDone()) {
            return;
        }
        long delayNanos;
        try {
            delayNanos = deferred.run();
            transactions.ifPresent(Transactions::turn);
            delayNanos = Math.min(delayNanos, sender.run());
            if (availabilityTimeoutNanos > 0) {
                available.setStalled(sender.stalled(availabilityTimeoutNanos));
            }
        } catch (RuntimeException e) { // a bug; queued records still fail after delivery.timeout.ms
            LOG.error("sending failed", e);
            delayNanos = AFTER_BUG_NANOS;
        }
        wakeup.setIdle(!closing && sender.isIdle());
        if (closing) {
            long leftNanos = closeAtNanos - System.nanoTime();
            if (leftNanos <= 0 || isIdle()) {
                finish();
                return;
            }
            delayNanos = Math.min(delayNanos, leftNanos);
        }
        schedule(delayNanos);
    }

    private boolean isIdle() {
        return sender.isIdle()
                && deferred.isEmpty()
                && (transactions.isEmpty() || transactions.get().abortToClose());
    }

    private void schedule(long delayNanos) {
        if (delayNanos == PartitionQueue.NEVER) {
            return;
        }
        long atNanos = System.nanoTime() + delayNanos;
        if (timer == null || atNanos - timerNanos < 0) {
            if (timer != null) {
                timer.cancel(false);
            }
            timerNanos = atNanos;
            timer = loop.schedule(this::onTimer, delayNanos, TimeUnit.NANOSECONDS);
        }
    }

    private void onTimer() {
        timer = null;
        turn();
    }

    private void finish() {
        transactions.ifPresent(Transactions::close); // first, or a commit would go on without the records that fail now
        sender.abort("not acknowledged: the producer was closed, and " + closeTimeoutMs + " ms had passed");
        deferred.failAll(new ProducerClosedException(
                "the record was not sent: the producer was closed, and " + closeTimeoutMs + " ms had passed", null));
        cluster.close();
        compressor.close();
        metrics.close();
        onClosed.run();
        closed.complete(null);
        thread.stop();
    }
}

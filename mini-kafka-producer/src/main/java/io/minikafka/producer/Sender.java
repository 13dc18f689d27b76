package io.minikafka.producer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.TransactionalProducer;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Connection;
import io.minikafka.common.rpc.Futures;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Sends batches from the queues to the brokers. One request to a broker has one batch of each partition that is ready.
 * A broker gets the next request when it has fewer unanswered ones than allowed.
 *
 * <p>Threads: {@code owner}, the event loop.
 */
final class Sender {
    /** For a leader that does not know yet that it is one: 2, 4 … 32 ms. */
    private static final int QUICK_RETRIES = 5;

    private final ProducerConfig config;
    private final Accumulator accumulator;
    private final Leaders leaders;
    private final Function<PartitionQueue, PartitionSender> newPartition;
    private final SenderMetrics metrics;
    private final EventExecutor owner;
    private final int maxBatchesInCall;
    private final Optional<TransactionalProducer> transaction;

    private final Map<PartitionQueue, PartitionSender> partitions = new HashMap<>();
    private final List<PartitionSender> active = new ArrayList<>();
    private final Map<BrokerConnection, ProduceCall> open = new HashMap<>(); // the requests of this round
    private long turns; // counts the partitions that have become active or got a place in a request
    private long delayNanos; // until the next batch is due
    private volatile boolean halted; // written by the thread that closes the producer

    Sender(
            ProducerConfig config,
            Accumulator accumulator,
            Leaders leaders,
            Function<PartitionQueue, PartitionSender> newPartition,
            SenderMetrics metrics,
            EventExecutor owner) {
        this.config = config;
        this.accumulator = accumulator;
        this.leaders = leaders;
        this.newPartition = newPartition;
        this.metrics = metrics;
        this.owner = owner;
        this.transaction = config.transactionalId.map(TransactionalProducer::ofBatches);
        this.maxBatchesInCall = config.batchSizes.maxBytes() == 0 ? 1 : Integer.MAX_VALUE;
    }

    /** Sends what can be sent. Returns the longest time until the next call, in nanoseconds. */
    long run() {
        assert owner.inEventLoop();
        long nowNanos = accumulator.nowNanos();
        accumulator.linger.beginTurn(nowNanos);
        takeActivated();
        for (PartitionSender partition : active) {
            partition.expire(nowNanos, () -> lastError(partition));
        }
        boolean sent = true;
        while (sent) {
            delayNanos = PartitionQueue.NEVER;
            sent = sendRound(nowNanos);
        }
        active.removeIf(PartitionSender::isIdle);
        for (PartitionSender partition : active) {
            delayNanos = Math.min(delayNanos, partition.untilExpiryNanos(nowNanos));
        }
        return accumulator.linger.endTurn(delayNanos, leaders.connections(), nowNanos);
    }

    /** Sends no further batch. Any thread may call it. */
    void halt() {
        halted = true;
    }

    /** Whether nothing is queued or in flight. */
    boolean isIdle() {
        return active.isEmpty();
    }

    /** The partitions with a batch that has waited in its queue for more than {@code timeoutNanos} beyond {@code linger.ms}. */
    Set<TopicPartition> stalled(long timeoutNanos) {
        long nowNanos = accumulator.nowNanos();
        return active.stream()
                .map(PartitionSender::queue)
                .filter(queue -> queue.ageNanos(nowNanos) - config.lingerNanos > timeoutNanos)
                .map(PartitionQueue::partition)
                .collect(Collectors.toSet());
    }

    /** Ends lingering for all batches. Completes when the records in them are done. */
    CompletableFuture<Void> flush() {
        assert owner.inEventLoop();
        takeActivated();
        List<CompletableFuture<Void>> done = new ArrayList<>();
        active.forEach(partition -> done.addAll(partition.beginFlush()));
        accumulator.wakeSender();
        return Futures.allOf(done);
    }

    /** Fails the records that are not in flight. */
    void failQueued(BrokerException cause) {
        assert owner.inEventLoop();
        takeActivated();
        active.forEach(partition -> partition.failQueued(cause));
    }

    /** Fails the records of one topic that are not in flight. */
    void failQueued(String topic, BrokerException cause) {
        assert owner.inEventLoop();
        takeActivated();
        for (PartitionSender partition : active) {
            if (partition.queue().partition().topic().equals(topic)) {
                partition.failQueued(cause);
            }
        }
    }

    /** Fails all records. The accumulator must be closed. */
    void abort(String reason) {
        assert owner.inEventLoop();
        takeActivated();
        active.forEach(partition -> partition.abort(reason));
        active.clear();
    }

    private void takeActivated() {
        PartitionQueue queue;
        while ((queue = accumulator.pollActivated()) != null) {
            PartitionSender partition = partitions.computeIfAbsent(queue, newPartition);
            partition.turn = turns++;
            active.add(partition);
        }
    }

    /**
     * Offers each partition a place in a request, first those that have waited longest: a full batch fits only into an empty request.
     * Returns whether a request was sent.
     */
    private boolean sendRound(long nowNanos) {
        int count = active.size();
        boolean sent = false;
        for (int i = 0; i < count; i++) {
            sent |= addNextBatch(active.get(i), nowNanos);
        }
        for (Map.Entry<BrokerConnection, ProduceCall> call : open.entrySet()) {
            if (!call.getValue().isEmpty()) {
                send(call.getKey(), call.getValue());
                sent = true;
            }
        }
        open.clear();
        if (sent) {
            active.sort(Comparator.comparingLong(partition -> partition.turn));
        }
        return sent;
    }

    /** Adds the partition's next batch to the request for its leader. Returns whether the request was full and was sent. */
    private boolean addNextBatch(PartitionSender partition, long nowNanos) {
        Optional<BrokerConnection> leader =
                leaders.connectionFor(partition.queue().partition());
        long readyIn = halted ? PartitionQueue.NEVER : partition.queue().delayNanos(nowNanos, leader);
        if (readyIn > 0) {
            delayNanos = Math.min(delayNanos, readyIn);
            return false;
        }
        if (leader.isEmpty()) {
            leaders.requestUpdate(partition.queue().partition());
        }
        Optional<ProduceCall> call = leader.flatMap(broker -> callTo(broker, partition, nowNanos));
        if (call.isEmpty()) {
            return false;
        }
        Optional<ProducerBatch> batch = partition.take(
                leader.get(),
                call.get().freeBytes(),
                leaders.topicId(partition.queue().partition()));
        if (batch.isEmpty()) {
            return false;
        }
        call.get().add(partition, batch.get());
        partition.turn = turns++;
        if (call.get().freeBytes() > 0) {
            return false;
        }
        open.remove(leader.get());
        send(leader.get(), call.get());
        return true;
    }

    private Optional<BrokerException> lastError(PartitionSender partition) {
        return leaders.lastError(partition.queue().partition()).or(partition::lastProducerIdError);
    }

    /** The open request to the broker. Empty if the broker is not connected or has too many unanswered requests. */
    private Optional<ProduceCall> callTo(BrokerConnection broker, PartitionSender partition, long nowNanos) {
        ProduceCall begun = open.get(broker);
        if (begun != null) {
            return Optional.of(begun);
        }
        if (!broker.canSendMore()) {
            return Optional.empty();
        }
        Optional<Connection> connection = broker.connection(nowNanos);
        if (connection.isEmpty()) {
            Optional<BrokerException> error = broker.lastError();
            if (error.isPresent() && !error.get().retriable()) {
                partition.failQueued(error.get());
            } else if (error.isPresent()) {
                leaders.requestUpdate(partition.queue().partition()); // another broker may lead it now
                delayNanos = Math.min(delayNanos, broker.delayNanos(nowNanos));
            }
            return Optional.empty();
        }
        ProduceCall call = new ProduceCall(connection.get(), transaction, config.maxRequestSize, maxBatchesInCall);
        open.put(broker, call);
        return Optional.of(call);
    }

    private void send(BrokerConnection broker, ProduceCall call) {
        long sentNanos = accumulator.nowNanos();
        broker.requestSent(call.bytes(), call::blockedThreads, sentNanos);
        call.send(config.acks, config.client.requestTimeout, completed -> {
            long latencyNanos = accumulator.nowNanos() - sentNanos;
            broker.requestCompleted(latencyNanos);
            metrics.completed(completed, latencyNanos);
            accumulator.linger.responded(completed.blockedThreads(), latencyNanos, sentNanos + latencyNanos);
            handleResponse(completed);
            accumulator.wakeSender();
        });
        metrics.sent(call, sentNanos);
        if (config.acks == 0) {
            call.elements().forEach(element -> element.partition.sentWithoutAcknowledgement(element.batch));
        }
    }

    private void handleResponse(ProduceCall call) {
        long nowNanos = accumulator.nowNanos();
        for (ProduceCall.Element element : call.elements()) {
            Optional<BrokerException> error = element.error();
            if (error.isPresent() && error.get().code() == ErrorCode.MESSAGE_TOO_LARGE && config.batchSizes.grows()) {
                leaders.requestUpdate(element.batch.partition); // the topic's limit may have been lowered
            }
            if (error.isEmpty()) {
                element.partition.succeeded(
                        element.batch, element.written().baseOffset, element.written().logAppendTimeMs);
            } else if (error.get().code() == ErrorCode.DUPLICATE_SEQUENCE_NUMBER) { // written, and its offset forgotten
                element.partition.succeeded(element.batch, RecordMetadata.UNKNOWN_OFFSET, -1);
            } else if (isRetried(element, error.get(), nowNanos)) {
                metrics.requeued(element, error.get());
                if (error.get().code().retry() == ErrorCode.Retry.AFTER_METADATA) {
                    retryAtLeader(element, error.get(), nowNanos);
                }
            }
        }
    }

    private void retryAtLeader(ProduceCall.Element element, BrokerException error, long nowNanos) {
        TopicPartition partition = element.batch.partition;
        ProducerBatch batch = element.batch;
        int newerBy = leaders.newerBy(partition, error).orElse(1);
        if (newerBy < 0 && batch.failures <= QUICK_RETRIES) {
            long soonNanos = TimeUnit.MILLISECONDS.toNanos(1L << batch.failures);
            batch.retryAtNanos = Math.min(batch.retryAtNanos, nowNanos + soonNanos);
        } else if (newerBy == 0 && batch.failures == 1) { // the batch before has brought the same news
            batch.retryAtNanos = nowNanos;
        } else if (leaders.learnLeader(partition, error)) {
            batch.retryAtNanos = nowNanos;
        }
    }

    private static boolean isRetried(ProduceCall.Element element, BrokerException error, long nowNanos) {
        return element.isAnswered()
                ? element.partition.failed(element.batch, error, nowNanos)
                : element.partition.unanswered(element.batch, error, nowNanos);
    }
}

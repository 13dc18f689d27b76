package io.minikafka.broker.records;

import io.minikafka.broker.filter.RecordCheck;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.network.UnblockedLoops;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.SlowWriteException;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.PartitionRole;
import io.minikafka.broker.topic.Safety;
import io.minikafka.common.api.Produce;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import io.netty.util.concurrent.Future;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future.State;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The writes of one produce request, in every protocol. For each element, it checks that this broker may write, and appends the batches.
 * Then it waits until all are {@linkplain Partition#whenSafe safe}. The protocol only translates the request and the outcomes.
 *
 * <p>A {@link SlowWriteException} interrupts {@link #write}, and {@link WriteOrder} calls it again. So all that must outlast an
 * interruption is a field of this class: the position, the budget, and what the current part has waited for.
 *
 * <p>Threads: one after the other.
 */
public final class PartitionWrites implements WriteOrder.Writes {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionWrites.class);

    private final BatchWriter writer;
    private final Exchange<?> exchange;
    private final Client client;
    private final TransactionalWrites transaction;
    private final int acks;
    private final int timeoutMs;
    private final Request request;
    private final WorkBudget work;

    private List<? extends Element> elements; // null until the request is prepared
    private int nextElement;
    private List<? extends Element> parts; // of that element; null until it is split
    private int nextPart;
    private boolean hasPaused; // for that part, as the next two
    private RecordCheck schemas; // null unless its topic validates schemas
    private HandedOff handedOff; // null unless an appender thread has got it

    private List<Pending> pending = List.of(); // a request that waits for nothing makes no list
    private boolean replicated;
    private Future<?> timer; // null unless the response waits for replicas

    private record Pending(Element part, CompletableFuture<Void> safe) {}

    private record HandedOff(Partition partition, CompletableFuture<BatchWriter.Written> written) {
        BatchWriter.Written result() {
            return Futures.join(written); // it is done
        }
    }

    /** A request in its protocol. */
    public interface Request {
        List<? extends Element> elements();

        /** Begins to create the topics that are missing. Empty if there are none. */
        default Optional<CompletableFuture<?>> createTopics() {
            return Optional.empty();
        }

        /** Called on the event loop after the last append, before the response waits. */
        default void appended() {}

        /** Sends the response. On any thread. */
        void reply();
    }

    /**
     * An element of a request, or a part of one. Each part gets either {@link #written} or {@link #refused}, once and in order. The methods
     * that describe it may throw a {@link BrokerException}, which refuses it.
     */
    public interface Element {
        /** The size of its batches in the request. Does not throw. */
        int bytes();

        /** Adds its partition, if that exists. Does not throw. */
        void addTo(TransactionalWrites transaction);

        /** One part for each partition. Called once. */
        default List<? extends Element> split() {
            return List.of(this);
        }

        Partition partition();

        /** May check what the protocol demands of them, before they are validated. */
        ByteBuffer batches();

        void written(BatchWriter.Written batches);

        void refused(BrokerException failure);

        /** It was written, but may be lost. */
        void unsafe(BrokerException failure);
    }

    /** Writes that the replicas do not have after {@code timeoutMs} fail with REQUEST_TIMED_OUT. */
    public PartitionWrites(
            BatchWriter writer,
            Exchange<?> exchange,
            TransactionalWrites transaction,
            int acks,
            int timeoutMs,
            Request request) {
        this.writer = writer;
        this.exchange = exchange;
        this.client = exchange.client();
        this.transaction = transaction;
        this.acks = acks;
        this.timeoutMs = timeoutMs;
        this.request = request;
        this.work = new WorkBudget(writer.newBudget(), System::nanoTime);
    }

    /** Writes after all that the client has sent before. On its event loop. */
    public void start() {
        writer.order().add(exchange, this);
    }

    @Override
    public boolean outliveClient() {
        return acks == 0;
    }

    @Override
    public CompletableFuture<?> prepare() {
        elements = request.elements();
        Optional<CompletableFuture<?>> created = request.createTopics();
        return created.isEmpty()
                ? transaction.join(elements)
                : created.get().thenComposeAsync(done -> transaction.join(elements), client::onLoop);
    }

    @Override
    public Runnable write(WriteOrder.Slice slice) throws SlowWriteException {
        work.begin(slice);
        for (; nextElement < elements.size(); nextElement++) {
            Element element = elements.get(nextElement);
            work.requireTime(element.bytes());
            if (parts == null) {
                parts = split(element);
                nextPart = 0;
            }
            for (; nextPart < parts.size(); nextPart++) {
                write(parts.get(nextPart));
                hasPaused = false;
                schemas = null;
                handedOff = null;
            }
            parts = null;
        }
        return this::respond;
    }

    private static List<? extends Element> split(Element element) {
        try {
            return element.split();
        } catch (RuntimeException e) {
            element.refused(refusal(e, null));
            return List.of();
        }
    }

    private void write(Element part) throws SlowWriteException {
        Partition partition = null;
        try {
            // After a hand-off, a new lookup could fail, and the client would be told that nothing was written.
            partition = handedOff != null ? handedOff.partition : part.partition();
            part.written(handedOff != null ? handedOff.result() : append(part, partition));
        } catch (RuntimeException e) {
            // LEADER_NOT_AVAILABLE comes from the state of the producers itself.
            if (partition != null
                    && e instanceof BrokerException known
                    && known.code() != ErrorCode.LEADER_NOT_AVAILABLE) {
                partition.transactions().expectRetries();
            }
            part.refused(refusal(e, partition));
        }
    }

    /** {@code partition} is null unless it was found. */
    private static BrokerException refusal(RuntimeException e, Partition partition) {
        if (e instanceof BrokerException known) {
            return known;
        }
        LOG.error("A write to {} failed", partition == null ? "a topic" : partition.id(), e);
        return new BrokerException(ErrorCode.INTERNAL_ERROR, "internal error: " + e, e);
    }

    /**
     * Appends all batches, or none. Waiting fetches get them when all requests are served that were read together with this one. An
     * append that may have to wait for the disk runs on an appender thread, so that only this client waits.
     */
    private BatchWriter.Written append(Element part, Partition partition) throws SlowWriteException {
        PartitionLog log = partition.log();
        // A producer that waits for each sync is paced by that. Further pauses would only leave the disk idle.
        Optional<CompletableFuture<?>> pause = acks != 0 && log.config().flush().syncsEachCommit()
                ? Optional.empty()
                : log.appends.pause(client.loop());
        if (pause.isPresent() && !hasPaused) { // once, or other producers could always come first
            hasPaused = true;
            throw SlowWriteException.forDisk(pause.get());
        }
        PartitionRole role = partition.role();
        role.requireWritable(waitsForAll(partition));
        ByteBuffer batches = part.batches();
        if (schemas == null || !schemas.isOf(partition)) {
            schemas = writer.schemaCheck(client.access(), partition);
        }
        BatchWriter.Checked checked = writer.check(partition, batches, work, transaction, schemas);
        if (!log.appends.mayWait(checked.stored()) && !UnblockedLoops.isOnSpareLoop(client.channel())) {
            return append(part, checked, role, work.isOnLoop() ? client.inFlight()::afterRead : client::onLoop);
        }
        BatchWriter.Checked detached = checked.detached(batches);
        handedOff = new HandedOff(
                partition, CompletableFuture.supplyAsync(() -> appendLater(part, detached), log.appends.appenders()));
        throw SlowWriteException.forDisk(handedOff.written);
    }

    /** The broker may have lost the partition or its lease while this waited for a thread. */
    private BatchWriter.Written appendLater(Element part, BatchWriter.Checked checked) {
        PartitionRole role = checked.partition().role();
        role.requireWritable(waitsForAll(checked.partition()));
        return append(part, checked, role, Runnable::run);
    }

    private BatchWriter.Written append(Element part, BatchWriter.Checked checked, PartitionRole role, Executor waker) {
        Partition partition = checked.partition();
        BatchWriter.Written written = checked.append(waker);
        if (!written.appended().duplicate()) {
            Access access = client.access();
            String name = client.name().orElse("");
            writer.writers().wrote(partition.id().topic(), name, access.principal(), access.host(), written.count());
        }
        boolean waitsForReplicas = waitsForAll(partition) && partition.isReplicated();
        Safety ofAcks = waitsForReplicas ? Safety.REPLICAS_WHILE_LEASED : Safety.POLICY;
        CompletableFuture<Void> safe = partition.whenSafe(
                role, written.appended().lastOffset() + 1, transaction.needSync() ? Safety.SYNC : ofAcks);
        if (safe.state() != State.SUCCESS) {
            pending = pending.isEmpty() ? new ArrayList<>(1) : pending;
            pending.add(new Pending(part, safe));
            replicated |= waitsForReplicas;
        }
        return written;
    }

    /** Several clients send {@code acks=1} by default, so it risks records only where the flush policy already does. */
    private boolean waitsForAll(Partition partition) {
        return acks == Produce.ACKS_ALL
                || (acks == 1 && partition.log().config().flush().syncsEachCommit());
    }

    /** With {@code acks=0} the response waits for nothing. */
    private void respond() {
        request.appended();
        if (pending.isEmpty() || acks == 0) {
            request.reply();
            return;
        }
        exchange.releaseAttachment();
        if (replicated) {
            timer = client.later(this::timeOut, TimeUnit.MILLISECONDS.toNanos(timeoutMs));
        }
        replyWhenSafe(0);
    }

    /** Waits for one write after the other, from the one at {@code first} on. On any thread. */
    private void replyWhenSafe(int first) {
        for (int i = first; i < pending.size(); i++) {
            Pending write = pending.get(i);
            if (!write.safe.isDone()) {
                int awaited = i;
                write.safe.whenComplete((safe, failure) -> replyWhenSafe(awaited));
                return;
            }
            if (write.safe.isCompletedExceptionally()) {
                write.part.unsafe(BrokerException.of(write.safe.exceptionNow()));
            }
        }
        if (timer != null) {
            timer.cancel(false);
        }
        request.reply();
    }

    private void timeOut() {
        for (Pending write : pending) {
            write.safe.completeExceptionally(BrokerException.ofElement(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "not all replicas in sync have the records after " + timeoutMs + " ms"));
        }
    }
}

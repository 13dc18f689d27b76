package io.minikafka.broker.cluster.replica;

import io.minikafka.broker.health.OncePerMinute;
import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.log.LogAppends;
import io.minikafka.broker.storage.SideBySide;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Connection;
import io.minikafka.common.rpc.Reply;
import io.minikafka.common.rpc.RpcError;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies all partitions that this broker follows from one leader broker, on one connection. A request names only partitions whose
 * fetch has changed. While one request waits for records, another one may follow with news, and the leader answers both.
 *
 * <p>A partition that {@linkplain FollowerRole#isCatchingUp catches up} passes to a second fetcher, with another connection and thread, so that
 * its large responses and its writes delay no partition that is in sync. It changes sides only after a response with records, because the
 * leader then does nothing more for it on that connection.
 *
 * <p>Threads: {@code loop} owns everything. {@code offload} truncates logs, {@code cleaner} deletes their start. {@link
 * #follow}, {@link #leave}, {@link #synced} and {@link #close} are for any thread.
 */
final class ReplicaFetcher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFetcher.class);

    private static final int MAX_BYTES = 10 << 20;
    private static final int MAX_REQUESTS = 2;
    private static final int RETRY_MS = 50;
    private static final int FIRST_RETRY_MS = 2; // the leader may not know yet that it is elected, and clients wait
    private static final int LONG_RETRY_MS = 1000; // after what will hardly end soon
    private static final Duration TIMEOUT = Duration.ofSeconds(3); // of a request, and of the fetch of a partition
    private static final int MAX_RENEWALS =
            16; // in a request, so that idle partitions cost little however many there are

    /** After a small response, the next request waits so long for the fsync. It can then report it, which saves a further request. */
    private static final int SYNC_WAIT_MS = 1;

    private static final int SMALL_RESPONSE_BYTES = 64 << 10;

    private final int leader;
    private final InetSocketAddress address;
    private final ReplicaContext context;
    private final EventLoop loop;
    private final Executor offload;
    private final SideBySide cleaner;
    private final ReplicaFetcher main; // this one, unless it is that for catching up
    private final ReplicaFetcher other;
    private final Map<TopicPartition, Copy> copies = new LinkedHashMap<>(); // in the order in which they were named
    private final Set<Copy> changed = new LinkedHashSet<>(); // to be named in the next request
    private final Set<TopicPartition> forgotten = new LinkedHashSet<>();
    private final OncePerMinute failedDeletions = new OncePerMinute();
    private final FetchWait wait = new FetchWait();
    private Optional<Connection> connection = Optional.empty();
    private Future<?> syncWait; // null unless the next request waits for an fsync
    private boolean connecting;
    private boolean closed;
    private int open; // requests
    private long sent; // requests
    private boolean hasHandedOver;
    private boolean unreachable; // already logged

    /** @param catchUpLoop copies the partitions that catch up */
    ReplicaFetcher(
            int leader,
            InetSocketAddress address,
            ReplicaContext context,
            ReplicaThreads threads,
            EventLoop catchUpLoop) {
        this.leader = leader;
        this.address = address;
        this.context = context;
        this.loop = threads.loops().next();
        this.offload = threads.offload();
        this.cleaner = new SideBySide("log-trimmer", threads.cleaner());
        this.main = this;
        this.other = new ReplicaFetcher(this, catchUpLoop);
    }

    private ReplicaFetcher(ReplicaFetcher main, EventLoop loop) {
        this.leader = main.leader;
        this.address = main.address;
        this.context = main.context;
        this.loop = loop;
        this.offload = main.offload;
        this.cleaner = main.cleaner;
        this.main = main;
        this.other = main;
    }

    /** The broker id of the leader. */
    int leader() {
        return leader;
    }

    InetSocketAddress address() {
        return address;
    }

    /** Begins to copy a partition, unless the role has got another fetcher meanwhile. */
    void follow(FollowerRole role) {
        loop.execute(() -> {
            if (role.isCopiedBy(main)) {
                Copy copy = new Copy(role);
                changed.remove(copies.put(role.id(), copy));
                name(copy);
            }
        });
    }

    /** Ends copying a partition. */
    void leave(FollowerRole role) {
        onBothLoops(fetcher -> fetcher.remove(role));
    }

    /** Records of the partition have got to the disk, and the leader waits for that. */
    void synced(TopicPartition partition) {
        loop.execute(() -> {
            Copy copy = copies.get(partition);
            if (copy != null
                    && !copy.paused
                    && copy.namedStored != copy.role.log().durability().storedOffset()) {
                name(copy);
            }
        });
    }

    @Override
    public void close() {
        onBothLoops(fetcher -> {
            fetcher.closed = true;
            fetcher.connection.ifPresent(Connection::close);
        });
    }

    /** The loop for catching up is not started for that. If this fetcher hands it a partition, that happens before this task. */
    private void onBothLoops(Consumer<ReplicaFetcher> task) {
        loop.execute(() -> {
            task.accept(this);
            if (hasHandedOver && !other.loop.isShuttingDown()) {
                other.loop.execute(() -> task.accept(other));
            }
        });
    }

    private void remove(FollowerRole role) {
        Copy copy = copies.get(role.id());
        if (copy != null && copy.role == role) {
            copies.remove(role.id());
            changed.remove(copy);
            forgotten.add(role.id());
        }
    }

    /** Returns whether the partition has passed to the other fetcher. */
    private boolean changesSides(Copy copy) {
        if (!copy.gotRecords || copy.role.isCatchingUp() == (this != main) || other.loop.isShuttingDown()) {
            return false;
        }
        remove(copy.role);
        hasHandedOver = true;
        other.follow(copy.role);
        return true;
    }

    private void name(Copy copy) {
        copy.paused = false;
        changed.add(copy);
        fetch();
    }

    /** The log may change now, so no request names it, and the answers to earlier ones are outdated. */
    private void pause(Copy copy) {
        copy.paused = true;
        copy.namedIn = Long.MAX_VALUE;
        changed.remove(copy);
    }

    private void fetch() {
        assert loop.inEventLoop();
        if (syncWait != null) {
            syncWait.cancel(false);
            syncWait = null;
        }
        if (closed || connecting || copies.isEmpty() || open == MAX_REQUESTS || (open > 0 && changed.isEmpty())) {
            return;
        }
        if (connection.filter(Connection::isOpen).isEmpty()) { // it may have ended while there was nothing to copy
            connection = Optional.empty();
            open = 0;
            connect();
            return;
        }
        long number = ++sent;
        List<Fetch.Partition> asked = new ArrayList<>(changed.size());
        long nowMs = context.nowMs().getAsLong();
        for (Copy copy : changed) {
            asked.add(copy.nameIn(number, this == main, nowMs));
            copies.remove(copy.role.id());
            copies.put(copy.role.id(), copy);
            forgotten.remove(copy.role.id());
        }
        Fetch.Replica replica = new Fetch.Replica(context.brokerId(), context.brokerEpoch(), List.copyOf(forgotten));
        changed.clear();
        forgotten.clear();
        open++;
        Connection on = connection.get();
        int maxWaitMs = wait.maxWaitMs(context.lagTimeMax().toMillis());
        on.call(Fetch.Request.ofReplica(replica, maxWaitMs, MAX_BYTES, asked), Unpooled.EMPTY_BUFFER, TIMEOUT)
                .whenComplete((reply, failure) -> answered(on, number, reply, failure));
    }

    /**
     * Begins the oldest fetches again. Each side tells the other only once of a partition, so one lost word would stall it for good. Not after a
     * large response, because a partition may then wait for its turn, and would lose its place.
     */
    private void renew() {
        long dueMs = context.nowMs().getAsLong() - TIMEOUT.toMillis();
        int left = MAX_RENEWALS;
        for (Copy copy : copies.values()) {
            if (!copy.paused) {
                if (copy.namedMs > dueMs || left-- == 0) {
                    return;
                }
                changed.add(copy);
            }
        }
    }

    private void connect() {
        connecting = true;
        context.connections().open(loop, address, TIMEOUT, Integer.MAX_VALUE).whenComplete((opened, failure) -> {
            connecting = false;
            if (failure != null) {
                failed(failure);
            } else if (closed) {
                opened.close();
            } else {
                connection = Optional.of(opened);
                forgotten.clear();
                copies.values().stream().filter(copy -> !copy.paused).forEach(changed::add);
                fetch();
            }
        });
    }

    private void failed(Throwable failure) {
        connection.ifPresent(Connection::close);
        connection = Optional.empty();
        open = 0;
        if (!closed) {
            if (!unreachable) {
                unreachable = true;
                LOG.warn("Nothing can be copied from broker {} now: {}", leader, failure.getMessage());
            }
            loop.schedule(this::fetch, RETRY_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void answered(Connection on, long number, Reply<Fetch.Result> reply, Throwable failure) {
        if (failure != null) {
            if (connection.filter(now -> now == on).isPresent()) {
                failed(failure);
            }
            return;
        }
        boolean waitsForSync = false;
        try (reply) {
            if (connection.filter(now -> now == on).isPresent()) {
                open--;
                unreachable = false;
                int bytes = reply.attachment().readableBytes();
                wait.answered(bytes);
                takeAll(number, reply);
                waitsForSync = open == 0
                        && bytes <= SMALL_RESPONSE_BYTES
                        && !changed.isEmpty()
                        && changed.stream().allMatch(Copy::awaitsSync);
                if (bytes < MAX_BYTES / 2) {
                    renew();
                }
            }
        } finally {
            if (waitsForSync) {
                syncWait = loop.schedule(this::fetch, SYNC_WAIT_MS, TimeUnit.MILLISECONDS);
            } else {
                fetch();
            }
        }
    }

    private void takeAll(long number, Reply<Fetch.Result> reply) {
        int position = reply.attachment().readerIndex();
        for (Fetch.Records element : reply.result().partitions) {
            Copy copy = copies.get(element.partition);
            if (copy != null && copy.namedIn <= number) {
                try {
                    take(copy, element, reply.attachment().slice(position, element.size));
                } catch (RuntimeException e) { // the other partitions go on
                    refused(copy, e);
                }
            }
            position += element.size;
        }
    }

    private void take(Copy copy, Fetch.Records element, ByteBuf records) {
        if (element.error.isPresent()) {
            RpcError error = element.error.get(); // no exception: a new leader may refuse thousands
            if (error.code == ErrorCode.OFFSET_OUT_OF_RANGE) {
                slowly(copy, () -> copy.role.restart(element.offsets.logStartOffset, element.epochBefore), 0);
            } else {
                LOG.debug("{}: broker {} refuses the fetch: {}", copy.role.id(), leader, error.message);
                retryLater(copy, error.code == ErrorCode.INTERNAL_ERROR ? LONG_RETRY_MS : retryMs(copy.refusals++));
            }
            return;
        }
        copy.refusals = 0;
        if (element.diverging.isPresent()) {
            Fetch.Diverging diverging = element.diverging.get();
            slowly(copy, () -> copy.role.truncate(new EpochEnd(diverging.epoch, diverging.endOffset)), 0);
        } else {
            append(copy, element, records);
        }
    }

    private static int retryMs(int refusals) {
        return Math.min(RETRY_MS, FIRST_RETRY_MS << Math.min(refusals, 10));
    }

    private void append(Copy copy, Fetch.Records element, ByteBuf records) {
        try {
            copyRecords(copy, element, records);
        } catch (BrokerException e) {
            copy.role.append(ByteBuffer.allocate(0), element);
            throw e;
        } finally { // a full disk gets space only if the follower deletes what the leader has deleted
            followStart(copy, element.offsets.logStartOffset);
        }
    }

    private void copyRecords(Copy copy, Fetch.Records element, ByteBuf records) {
        copy.gotRecords = records.isReadable();
        copy.role.received(records.readableBytes(), element.offsets.highWatermark);
        int pauseMs = copy.role.isMoving() ? pauseMs(records.readableBytes()) : 0;
        if (!copy.role.append(records.nioBuffer(), element)) {
            byte[] batches = ByteBufUtil.getBytes(records);
            slowly(copy, () -> copy.role.appendSlowly(ByteBuffer.wrap(batches), element), pauseMs);
        } else if (records.isReadable()) {
            copy.goesOn();
            if (pauseMs > 0 || copy.role.isHeldBack()) {
                retryLater(copy, pauseMs);
            } else if (!changesSides(copy) && !isPaced(copy)) {
                changed.add(copy);
            }
        }
    }

    /** A flooded partition waits for the disk as its producers do, and so does one that catches up. */
    private boolean isPaced(Copy copy) {
        LogAppends appends = copy.role.log().appends;
        if (this == main) {
            appends.caughtUp();
        } else {
            appends.copied();
        }
        Optional<CompletableFuture<?>> step = appends.pause(loop);
        if (step.isPresent()) {
            pause(copy);
            step.get().thenRunAsync(() -> goOn(copy), loop);
        }
        return step.isPresent();
    }

    private void followStart(Copy copy, long leadersStart) {
        long start = Math.min(leadersStart, copy.role.highWatermark());
        if (start > copy.start) {
            copy.start = start;
            CompletableFuture.runAsync(() -> copy.role.deleteBefore(start), cleaner.of(copy.role.id()))
                    .whenCompleteAsync((done, failure) -> deleted(copy, start, failure), loop);
        }
    }

    /** After a failure it tries again by itself, because the leader of an idle partition names its start only once. */
    private void deleted(Copy copy, long start, Throwable failure) {
        if (failure != null) {
            failedDeletions.say(unsaid -> LOG.warn(
                    "A deletion is tried again: {}{}",
                    BrokerException.of(failure).getMessage(),
                    OncePerMinute.more(unsaid, "failed attempts")));
            loop.schedule(() -> deleteAgain(copy, start), LONG_RETRY_MS, TimeUnit.MILLISECONDS);
        }
        if (copies.get(copy.role.id()) == copy
                && !copy.paused
                && copy.namedStart < copy.role.log().storedStartOffset()) {
            name(copy); // the leader may wait for that, to answer a client or to take this replica into the ISR
        }
    }

    private void deleteAgain(Copy copy, long start) {
        if (!closed && copies.get(copy.role.id()) == copy && copy.start == start) {
            copy.start = 0;
            followStart(copy, start);
        }
    }

    /** How long the partition waits after so many bytes, so that moves leave room for everything else. */
    private int pauseMs(int bytes) {
        long nowNanos = TimeUnit.MILLISECONDS.toNanos(context.nowMs().getAsLong());
        return (int) Math.min(
                Integer.MAX_VALUE, TimeUnit.NANOSECONDS.toMillis(context.moves().take(bytes, nowNanos)));
    }

    private void refused(Copy copy, Throwable failure) {
        if (copy.role.isOffline() || copy.role.isOutOfService()) {
            LOG.error("{} is offline on this broker: {}", copy.role.id(), failure.getMessage());
            leave(copy.role);
            return;
        }
        copy.fails(failure);
        copy.start = 0; // the failed work may have left the log with an earlier start
        if (copies.get(copy.role.id()) == copy) {
            forgotten.add(copy.role.id()); // its leader must not wait for this replica
        }
        retryLater(copy, LONG_RETRY_MS);
    }

    /** Does what waits for the disk. The other partitions go on, and this one after the pause. */
    private void slowly(Copy copy, Runnable work, int pauseMs) {
        pause(copy);
        offload.execute(() -> {
            try {
                work.run();
                loop.schedule(() -> goOn(copy), pauseMs, TimeUnit.MILLISECONDS);
            } catch (RuntimeException | Error e) { // the other partitions go on
                loop.execute(() -> refused(copy, e));
            }
        });
    }

    private void retryLater(Copy copy, int delayMs) {
        pause(copy);
        loop.schedule(() -> goOn(copy), delayMs, TimeUnit.MILLISECONDS);
    }

    private void goOn(Copy copy) {
        if (copies.get(copy.role.id()) != copy || closed) {
            return;
        }
        if (copy.role.isHeldBack()) {
            retryLater(copy, FetchWait.BUSY_MS);
        } else if (!changesSides(copy)) {
            name(copy);
        }
    }
}

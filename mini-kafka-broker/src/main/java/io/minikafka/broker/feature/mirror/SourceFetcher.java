package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.overload.TokenBucket;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the source of one mirror for what its partitions need, with one fetch at a time for each leader. Threads: {@code loop}. */
final class SourceFetcher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SourceFetcher.class);
    private static final int LONG_POLL_MS = 500;
    /** The wait of a fetch while a partition awaits its first response, or the replicas here. */
    private static final int SHORT_POLL_MS = 20;
    /** Metadata is refreshed even without errors, because a leader that is cut off from its cluster keeps answering. */
    private static final long METADATA_MAX_AGE_MS = 60_000;

    private static final long METADATA_MIN_AGE_MS = 100;
    private static final long LOG_INTERVAL_MS = 30_000;

    private final EventLoop loop;
    private final Supplier<Source> opener;
    private final FetchBudget budget;
    private final long bytesPerSecond;
    private final TokenBucket rate;
    private final Runnable onNews;
    private final Set<PartitionCopy> copies = new LinkedHashSet<>(); // in the order of their turns
    private final Set<Integer> fetching = new HashSet<>(); // the leaders with a pending fetch
    private Source source; // null until it is needed
    private boolean isRouting;
    private boolean isListing;
    private long routedMs = nowMs() - METADATA_MIN_AGE_MS;
    private long loggedMs = nowMs() - LOG_INTERVAL_MS;
    private long pausedUntilMs = Long.MIN_VALUE;
    private long wakeAtMs = Long.MAX_VALUE;

    private record Asked(PartitionCopy copy, CopyRules rules, Source.Leader leader, long offset) {
        Asked(PartitionCopy copy) {
            this(copy, copy.rules, copy.leader, copy.rules.fetchOffset());
        }
    }

    /**
     * @param bytesPerSecond 0 for no limit
     * @param onNews runs when a partition has stopped, or has progress to store
     */
    SourceFetcher(EventLoop loop, Supplier<Source> opener, FetchBudget budget, long bytesPerSecond, Runnable onNews) {
        this.loop = loop;
        this.opener = opener;
        this.budget = budget;
        this.bytesPerSecond = bytesPerSecond == 0 ? Long.MAX_VALUE : bytesPerSecond;
        this.rate = new TokenBucket((double) this.bytesPerSecond, System.nanoTime());
        this.onNews = onNews;
    }

    /** Copies these partitions from now on. */
    void assign(Collection<PartitionCopy> active) {
        copies.retainAll(new HashSet<>(active));
        for (PartitionCopy copy : active) {
            if (copies.add(copy)) {
                copy.leader = null;
                copy.retryAtMs = Long.MIN_VALUE;
            }
        }
        step();
    }

    /** Sends the metadata, offset and fetch requests that are due. */
    private void step() {
        assert loop.inEventLoop();
        long now = nowMs();
        boolean needsRoutes = !copies.isEmpty() && now - routedMs >= METADATA_MAX_AGE_MS;
        List<Asked> unlisted = new ArrayList<>();
        Map<Integer, Boolean> isBehindByLeader = new HashMap<>();
        for (PartitionCopy copy : copies) {
            if (copy.leader == null) {
                long dueMs = Math.max(copy.retryAtMs, routedMs + METADATA_MIN_AGE_MS);
                needsRoutes |= isDue(dueMs, now);
            } else if (copy.rules.needsOffsets()) {
                unlisted.add(new Asked(copy));
            } else if (copy.isHeld()) {
                wakeAt(now + SHORT_POLL_MS, now);
            } else if (!fetching.contains(copy.leader.id()) && isDue(pausedUntilMs, now)) {
                isBehindByLeader.merge(copy.leader.id(), copy.rules.isBehind(), Boolean::logicalOr);
            }
        }
        if (needsRoutes && !isRouting) {
            route();
        }
        if (!unlisted.isEmpty() && !isListing) {
            list(unlisted);
        }
        fetching.addAll(isBehindByLeader.keySet());
        isBehindByLeader.forEach((leader, isBehind) -> budget.acquire(isBehind, bytes -> fetch(leader, bytes)));
    }

    private void route() {
        isRouting = true;
        ask(() -> source.metadata())
                .whenCompleteAsync(
                        (cluster, failure) -> {
                            isRouting = false;
                            routedMs = nowMs();
                            for (PartitionCopy copy : List.copyOf(copies)) {
                                if (failure == null) {
                                    attempt(copy, () -> copy.route(cluster));
                                } else if (copy.leader == null) {
                                    fail(copy, failure);
                                }
                            }
                            step();
                        },
                        loop);
    }

    private void list(List<Asked> unlisted) {
        isListing = true;
        ask(() -> SourceBounds.of(source, unlisted.stream().map(Asked::copy).toList()))
                .whenCompleteAsync(
                        (bounds, failure) -> {
                            isListing = false;
                            for (Asked asked : unlisted) {
                                if (isCurrent(asked, failure)) {
                                    attempt(
                                            asked.copy,
                                            () -> bounds.tell(asked.rules, asked.copy.partition.id(), nowMs()));
                                }
                            }
                            step();
                        },
                        loop);
    }

    private void fetch(int leader, int grantedBytes) {
        int maxBytes = (int) Math.min(grantedBytes, bytesPerSecond);
        int waitMs = LONG_POLL_MS;
        Map<TopicPartition, Asked> asked = new HashMap<>();
        List<Source.Wanted> wanted = new ArrayList<>();
        for (PartitionCopy copy : copies) {
            if (copy.leader != null && copy.leader.id() == leader) {
                boolean isReady = !copy.rules.needsOffsets() && !copy.isHeld();
                waitMs = isReady && copy.rules.sourceEnd() >= 0 ? waitMs : SHORT_POLL_MS;
                if (isReady) {
                    TopicPartition id = copy.partition.id();
                    asked.put(id, new Asked(copy));
                    wanted.add(new Source.Wanted(
                            id, copy.topic.sourceTopicId(), copy.leader.epoch(), copy.rules.fetchOffset(), maxBytes));
                }
            }
        }
        int maxWaitMs = waitMs;
        long askedMs = System.currentTimeMillis();
        (wanted.isEmpty()
                        ? CompletableFuture.completedFuture(new Source.Fetched(false, List.of(), () -> {}))
                        : ask(() -> source.fetch(leader, wanted, maxBytes, maxWaitMs)))
                .whenCompleteAsync(
                        (fetched, failure) -> {
                            fetching.remove(leader);
                            try (fetched) {
                                asked.values().removeIf(one -> !isCurrent(one, failure));
                                if (fetched != null) {
                                    take(leader, asked, askedMs, fetched);
                                }
                            } finally {
                                budget.release(grantedBytes);
                                step();
                            }
                        },
                        loop);
    }

    /** Handles a fetch response. It sends the next fetch before it appends the batches, so that network and disk work in parallel. */
    private void take(int leader, Map<TopicPartition, Asked> asked, long askedMs, Source.Fetched fetched) {
        if (fetched.newConnection()) {
            copies.stream()
                    .filter(copy -> copy.leader != null && copy.leader.id() == leader)
                    .forEach(copy -> copy.rules.reconnected());
        }
        long bytes = fetched.parts().stream()
                .mapToLong(part -> part.batches().remaining())
                .sum();
        long now = nowMs();
        pausedUntilMs = now + TimeUnit.NANOSECONDS.toMillis(rate.take(bytes, System.nanoTime()));
        List<Runnable> writes = new ArrayList<>();
        for (Source.Part part : fetched.parts()) {
            Asked one = asked.remove(part.partition());
            if (one != null && isCurrent(one, part.error().orElse(null))) {
                PartitionCopy copy = one.copy;
                if (part.batches().hasRemaining()) {
                    copies.remove(copy);
                    copies.add(copy);
                }
                attempt(copy, () -> {
                    CopyRules.Write write = one.rules.fetched(part.highWatermark(), part.batches(), bytes == 0);
                    writes.add(() -> attempt(copy, () -> {
                        copy.write(write, part, askedMs, now);
                        if (copy.unstoredProgress().isPresent()) {
                            onNews.run();
                        }
                    }));
                });
            }
        }
        step();
        writes.forEach(Runnable::run);
    }

    /**
     * Whether a request has succeeded and still matches the state of its partition. If it matches but has failed, this method passes
     * the failure to the partition.
     */
    private boolean isCurrent(Asked asked, Throwable failure) {
        PartitionCopy copy = asked.copy;
        boolean isCurrent = copies.contains(copy) && copy.leader != null && asked.equals(new Asked(copy));
        if (isCurrent && failure != null) {
            fail(copy, failure);
        }
        return isCurrent && failure == null;
    }

    private <T> CompletableFuture<T> ask(Supplier<CompletableFuture<T>> call) {
        try {
            source = source == null ? opener.get() : source;
            return call.get();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Runs {@code work}. An exception fails only this partition. */
    private void attempt(PartitionCopy copy, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            fail(copy, e);
        }
    }

    private void fail(PartitionCopy copy, Throwable failure) {
        long now = nowMs();
        copy.fail(failure, now);
        if (!copy.isActive()) {
            copies.remove(copy);
            onNews.run();
        } else if (now - loggedMs >= LOG_INTERVAL_MS) {
            loggedMs = now;
            BrokerException why = BrokerException.of(failure);
            LOG.warn(
                    "Mirror {} tries {} again: {}",
                    copy.mirror.name(),
                    copy.partition.id(),
                    why.getMessage(),
                    why.code() == ErrorCode.INTERNAL_ERROR ? why : null);
        }
    }

    /** Whether {@code dueMs} has been reached. If not, schedules a {@link #step} for that time. */
    private boolean isDue(long dueMs, long now) {
        if (dueMs > now) {
            wakeAt(dueMs, now);
        }
        return dueMs <= now;
    }

    private void wakeAt(long dueMs, long now) {
        if (dueMs < wakeAtMs) {
            wakeAtMs = dueMs;
            loop.schedule(
                    () -> {
                        wakeAtMs = wakeAtMs == dueMs ? Long.MAX_VALUE : wakeAtMs;
                        step();
                    },
                    dueMs - now,
                    TimeUnit.MILLISECONDS);
        }
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Answers that still come are dropped. */
    @Override
    public void close() {
        copies.clear();
        if (source != null) {
            source.close();
        }
    }
}

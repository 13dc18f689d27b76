package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.common.TopicPartition;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** A source with the topic {@code orders}, whose fetches the test answers. Threads: any. */
final class FakeSource implements Source {
    final BlockingQueue<Fetch> fetches = new LinkedBlockingQueue<>();
    final AtomicInteger otherCalls = new AtomicInteger();
    final AtomicInteger unreleased = new AtomicInteger();
    volatile String clusterId = "there";
    volatile String topicId = "first";
    volatile List<Leader> leaders = Collections.nCopies(2, new Leader(1, 0));
    volatile long start;
    volatile long end = 1_000;
    volatile long epochEnd = -1;
    volatile String cleanupPolicy = "delete";
    volatile boolean isClosed;

    final class Fetch {
        final List<Wanted> wanted;
        final int maxBytes;
        final int maxWaitMs;
        final CompletableFuture<Fetched> result = new CompletableFuture<>();

        Fetch(List<Wanted> wanted, int maxBytes, int maxWaitMs) {
            this.wanted = wanted;
            this.maxBytes = maxBytes;
            this.maxWaitMs = maxWaitMs;
        }

        /** Such as {@code 0@5}, for partition and offset. */
        List<String> positions() {
            return wanted.stream()
                    .map(one -> one.partition().partition() + "@" + one.offset())
                    .toList();
        }

        /** The other partitions get no batches. */
        void answer(Map<Integer, ByteBuffer> batches) {
            answer(false, batches);
        }

        void answer(boolean newConnection, Map<Integer, ByteBuffer> batches) {
            unreleased.incrementAndGet();
            List<Part> parts = wanted.stream()
                    .map(Wanted::partition)
                    .map(id -> new Part(
                            id,
                            start,
                            end,
                            batches.getOrDefault(id.partition(), ByteBuffer.allocate(0)),
                            Optional.empty()))
                    .toList();
            result.complete(new Fetched(newConnection, parts, unreleased::decrementAndGet));
        }
    }

    Fetch next() throws InterruptedException {
        return Optional.ofNullable(fetches.poll(30, TimeUnit.SECONDS)).orElseThrow();
    }

    @Override
    public CompletableFuture<Cluster> metadata() {
        otherCalls.incrementAndGet();
        return CompletableFuture.completedFuture(
                new Cluster(clusterId, Map.of("orders", new Topic("orders", topicId, false, leaders))));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Offset>> offsets(
            Collection<TopicPartition> partitions, long timestamp) {
        otherCalls.incrementAndGet();
        Offset offset =
                new Offset(timestamp == EARLIEST ? start : timestamp == LATEST ? end : timestamp, Optional.empty());
        return CompletableFuture.completedFuture(partitions.stream().collect(Collectors.toMap(id -> id, id -> offset)));
    }

    @Override
    public CompletableFuture<Fetched> fetch(int leader, List<Wanted> wanted, int maxBytes, int maxWaitMs) {
        Fetch fetch = new Fetch(wanted, maxBytes, maxWaitMs);
        fetches.add(fetch);
        return fetch.result;
    }

    @Override
    public CompletableFuture<Map<String, Configs>> configs(Collection<String> topics) {
        return CompletableFuture.completedFuture(Map.of(
                "orders",
                new Configs(Map.of("cleanup.policy", new Config(cleanupPolicy, Origin.OWN)), Optional.empty())));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Offset>> epochEnds(Map<TopicPartition, Integer> epochs) {
        return CompletableFuture.completedFuture(epochs.keySet().stream()
                .collect(Collectors.toMap(id -> id, id -> new Offset(epochEnd, Optional.empty()))));
    }

    @Override
    public CompletableFuture<Groups> groups(
            Collection<String> topics, Collection<String> expected, boolean requireStable) {
        throw new AssertionError("copying needs no groups");
    }

    @Override
    public CompletableFuture<Configured> configured() {
        throw new AssertionError("copying needs no groups");
    }

    @Override
    public CompletableFuture<Map<String, Configs>> configsWithGrowth(Collection<String> topics) {
        throw new AssertionError("copying creates no topics");
    }

    @Override
    public CompletableFuture<Map<String, Configs>> groupConfigs(Collection<String> groups) {
        throw new AssertionError("copying needs no groups");
    }

    @Override
    public CompletableFuture<Set<String>> deniedTopics(Collection<String> names) {
        throw new AssertionError("copying needs no ACLs");
    }

    @Override
    public CompletableFuture<Acls> acls() {
        throw new AssertionError("copying needs no ACLs");
    }

    @Override
    public CompletableFuture<Optional<String>> authorizer() {
        throw new AssertionError("copying needs no authorizer");
    }

    @Override
    public void close() {
        isClosed = true;
    }
}

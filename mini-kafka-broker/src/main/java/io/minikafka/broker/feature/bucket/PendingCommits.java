package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.Safety;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Futures;
import io.minikafka.common.rpc.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Lets {@code saveBucket} wait for records above the high watermark. In a cluster, a producer with {@code acks=1} has their
 * acknowledgement already, but a restore point has only committed records.
 *
 * <p>Threads: any.
 */
record PendingCommits(FeatureContext broker, BucketPeers peers) {
    /** The kind of a {@code bucketStep} that calls {@link #serve}. */
    static final String KIND = "AWAIT_COMMITS";

    private static final String RESULT = "uncommitted";
    private static final Duration WAIT = Duration.ofSeconds(10); // twice the default of replica.lag.time.max.ms
    private static final long REPEAT_AFTER_MS = 200;
    private static final int MAX_NAMED = 10;

    /**
     * Completes with some of the partitions whose present records are still not committed after a few seconds.
     *
     * @param patience for how long a running broker that does not respond is asked again
     */
    CompletableFuture<List<String>> await(Duration patience) {
        if (!peers.isCluster()) {
            return CompletableFuture.completedFuture(List.of());
        }
        long deadlineNanos = System.nanoTime() + patience.toNanos();
        return merge(
                peers.participants().stream().map(id -> ask(id, deadlineNanos)).toList());
    }

    CompletableFuture<JsonObject> serve() {
        return awaitLocal().thenApply(names -> JsonObject.EMPTY.with(RESULT, names));
    }

    private CompletableFuture<List<String>> ask(int id, long deadlineNanos) {
        if (id == peers.self()) {
            return awaitLocal();
        }
        if (!peers.participants().contains(id)) { // it leads nothing any more
            return CompletableFuture.completedFuture(List.of());
        }
        return peers.ask(id, JsonObject.EMPTY.with("kind", KIND), WAIT.multipliedBy(2))
                .thenApply(result -> result.strings(RESULT))
                .exceptionallyCompose(failure ->
                        Failures.isRepeatable(BrokerException.of(failure)) && System.nanoTime() - deadlineNanos < 0
                                ? pause().thenCompose(over -> ask(id, deadlineNanos))
                                : CompletableFuture.failedFuture(failure));
    }

    private static CompletableFuture<Boolean> pause() {
        return new CompletableFuture<Boolean>().completeOnTimeout(true, REPEAT_AFTER_MS, TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<List<String>> awaitLocal() {
        return merge(broker.registry().partitions().stream()
                .map(PendingCommits::awaitReplica)
                .toList());
    }

    /** The wait of a replica that does not lead fails at once. */
    private static CompletableFuture<List<String>> awaitReplica(Partition replica) {
        return replica.whenSafe(replica.role(), replica.log().logEndOffset(), Safety.REPLICAS)
                .orTimeout(WAIT.toMillis(), TimeUnit.MILLISECONDS)
                .handle((committed, failure) -> failure instanceof TimeoutException
                        ? List.of(replica.id().toString())
                        : List.of());
    }

    private static CompletableFuture<List<String>> merge(List<CompletableFuture<List<String>>> all) {
        return Futures.results(all)
                .thenApply(lists -> lists.stream()
                        .flatMap(List::stream)
                        .sorted()
                        .limit(MAX_NAMED)
                        .toList());
    }
}

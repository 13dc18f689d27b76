package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.cluster.Peers;
import io.minikafka.broker.cluster.forward.Brokers;
import io.minikafka.broker.cluster.forward.JsonResult;
import io.minikafka.broker.config.BucketConfig;
import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.request.Forwarding.Forwarded;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.BucketStep;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import io.minikafka.common.rpc.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Knows which brokers take part in the backup and which one drives it, and sends them {@code bucketStep}. Each request carries
 * {@code bucket.url}, and a broker with another value refuses it.
 *
 * <p>Threads: any.
 */
public final class BucketPeers {
    /** The kind of a {@code bucketStep} that does nothing else. */
    public static final String COMPARE_URL = "COMPARE_URL";

    /** The kind of a {@code bucketStep} with which a broker that stops asks the driver for a restore point. */
    static final String LAST_SAVE = "LAST_SAVE";

    /** The kind of a {@code bucketStep} that makes the driver begin a round before the interval is over. */
    static final String START_ROUND = "START_ROUND";

    private static final Duration COMPARE_TIMEOUT = Duration.ofSeconds(2);

    private static final int DEFAULT_SAVE_MS = 30_000; // as in SaveBucket.Request
    private static final int MAX_SAVE_MS = 3_600_000; // the same

    /** The errors of a broker that starts, stops or does not respond. */
    private static final Set<ErrorCode> ABSENT =
            Set.of(ErrorCode.NETWORK_EXCEPTION, ErrorCode.REQUEST_TIMED_OUT, ErrorCode.LEADER_NOT_AVAILABLE);

    private final int self;
    private final String url; // empty without a bucket
    private final MetadataStore metadata;
    private final Optional<Peers> peers;

    BucketPeers(FeatureContext broker) {
        this.self = broker.config().brokerId();
        this.url = broker.config().bucket().map(BucketConfig::url).orElse("");
        this.metadata = broker.metadata();
        this.peers = broker.lifecycle().newBulkPeers();
    }

    /** Forwards a request about the bucket to the driver, unless the client has named a broker. */
    static Optional<Forwarded> route(Brokers brokers, ApiMethod method, JsonObject params, OptionalInt named) {
        OptionalInt target = named.isPresent() ? named : driverOf(brokers.metadata());
        if (target.isEmpty() || target.getAsInt() == brokers.self()) {
            return Optional.empty();
        }

        int waitMs = method == ApiMethod.SAVE_BUCKET ? params.int32("timeoutMs", 1, MAX_SAVE_MS, DEFAULT_SAVE_MS) : 0;
        return Optional.of((client, waits) ->
                brokers.ask(client, target.getAsInt(), method, params, waitMs).thenApply(JsonResult::new));
    }

    /** A broker that stops leads nothing any more. */
    private static SortedSet<Integer> participantsOf(MetadataStore metadata) {
        Set<Integer> running = metadata.running();
        return metadata.brokers().values().stream()
                .filter(broker -> broker.state() == BrokerImage.State.ACTIVE)
                .map(BrokerImage::id)
                .filter(running::contains)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static OptionalInt driverOf(MetadataStore metadata) {
        return participantsOf(metadata).stream().mapToInt(Integer::intValue).findFirst();
    }

    public int self() {
        return self;
    }

    boolean isCluster() {
        return peers.isPresent();
    }

    Set<Integer> participants() {
        return isCluster() ? participantsOf(metadata) : Set.of(self);
    }

    boolean isDriver() {
        return !isCluster() || driverOf(metadata).equals(OptionalInt.of(self));
    }

    /** It includes the nodes that are only controllers. */
    boolean areAllNodesActive() {
        return metadata.controller().isPresent()
                && metadata.image().brokers().values().stream()
                        .allMatch(node -> node.state() == BrokerImage.State.ACTIVE);
    }

    /** Refuses the request of a broker that has another bucket, or that has none while this one has. */
    public void requireSameUrl(JsonObject request) {
        String other = request.string("url");
        if (!other.equals(url)) {
            throw Failures.lasting(describe(self, url) + ", and " + describe(request.int32("from"), other)
                    + ". Nothing is saved until all brokers have the same value");
        }
    }

    private static String describe(int broker, String url) {
        return "broker " + broker + (url.isEmpty() ? " has no bucket.url" : " has bucket.url=" + url);
    }

    /** A driver without a bucket runs no round, so only the other brokers can notice it. Waits for the response. */
    void requireSameUrlAsDriver() {
        driverOf(metadata)
                .ifPresent(driver -> Failures.await(compareUrl(driver)).ifPresent(why -> {
                    throw Failures.lasting(why);
                }));
    }

    /** Completes with a message for each running broker whose {@code bucket.url} differs. */
    public CompletableFuture<List<String>> otherUrls() {
        List<CompletableFuture<Optional<String>>> all =
                participants().stream().map(this::compareUrl).toList();
        return Futures.results(all)
                .thenApply(found -> found.stream().flatMap(Optional::stream).toList());
    }

    /** Completes with empty also if the broker does not respond. */
    private CompletableFuture<Optional<String>> compareUrl(int broker) {
        if (broker == self) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return ask(broker, JsonObject.EMPTY.with("kind", COMPARE_URL), COMPARE_TIMEOUT)
                .handle((same, failure) -> Optional.ofNullable(failure)
                        .map(BrokerException::of)
                        .filter(Failures::isLasting)
                        .map(BrokerException::getMessage));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // if the request fails, the round begins after the interval
    void askForRound() {
        driverOf(metadata)
                .ifPresent(driver -> ask(driver, JsonObject.EMPTY.with("kind", START_ROUND), COMPARE_TIMEOUT));
    }

    CompletableFuture<JsonObject> askForLastSave(Duration timeout) {
        int driver = driverOf(metadata).orElseThrow(() -> Failures.repeat("no broker drives the backup"));
        return ask(driver, JsonObject.EMPTY.with("kind", LAST_SAVE), timeout)
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS); // the connection has the same time again
    }

    CompletableFuture<JsonObject> ask(int broker, JsonObject fields, Duration timeout) {
        return peers.orElseThrow()
                .ask(broker, new BucketStep.Request(fields.with("url", url).with("from", (long) self)), timeout)
                .handle((result, failure) -> {
                    if (failure == null) {
                        return result.fields;
                    }
                    BrokerException cause = BrokerException.of(failure);
                    throw ABSENT.contains(cause.code())
                            ? Failures.repeat("broker " + broker + " is not available: " + cause.getMessage())
                            : cause;
                });
    }

    /** Ends the requests to a broker that will not respond. */
    void disconnect(int broker) {
        peers.orElseThrow().disconnect(broker);
    }
}

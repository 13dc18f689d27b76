package io.minikafka.broker.feature.bucket.api;

import io.minikafka.broker.feature.bucket.Backup;
import io.minikafka.broker.feature.bucket.BackupStatus;
import io.minikafka.broker.feature.bucket.BucketPeers;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.topic.TopicRestores;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.security.Access;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.BucketStep;
import io.minikafka.common.api.DescribeBucket;
import io.minikafka.common.api.SaveBucket;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * {@code describeBucket}, {@code saveBucket} and {@code bucketStep}. Threads: any.
 *
 * @param backup empty without a bucket
 */
public record BucketHandlers(Optional<Backup> backup, BucketPeers peers, Optional<Supplier<TopicRestores>> restores)
        implements HandlerSet {
    @Override
    public void addTo(Dispatcher dispatcher) {
        Handler<DescribeBucket.Request, DescribeBucket.Result> describe = (request, exchange) -> exchange.replyWith(
                backup.isPresent()
                        ? CompletableFuture.completedFuture(
                                describe(exchange.client().access()))
                        : describeWithoutBucket());
        Handler<BucketStep.Request, BucketStep.Result> step =
                (request, exchange) -> exchange.replyWith(take(request.fields).thenApply(BucketStep.Result::new));
        dispatcher
                .with(ApiMethod.DESCRIBE_BUCKET, describe)
                .with(ApiMethod.SAVE_BUCKET, Handler.of(this::save))
                .with(ApiMethod.BUCKET_STEP, step);
    }

    /** Throws nothing, because the audit log sees only what the future reports. */
    private CompletableFuture<SaveBucket.Result> save(Access access, SaveBucket.Request request) {
        return CompletableFuture.completedFuture(Duration.ofMillis(request.timeoutMs))
                .thenCompose(timeout -> required().save(timeout, request.beginAnew))
                .thenApply(SaveBucket.Result::new)
                .exceptionally(thrown -> {
                    BrokerException failure = BrokerException.of(thrown);
                    throw new BrokerException(failure.code(), redact(failure.getMessage(), access), failure);
                });
    }

    private CompletableFuture<JsonObject> take(JsonObject step) {
        peers.requireSameUrl(step);
        if (restores.isPresent() && step.string("kind").startsWith(TopicRestores.STEP_PREFIX)) {
            return restores.get().get().serve(step);
        }
        return step.string("kind").equals(BucketPeers.COMPARE_URL)
                ? CompletableFuture.completedFuture(JsonObject.EMPTY)
                : required().take(step);
    }

    /** In a cluster, this broker may be the only one without a bucket. It then keeps the others from saving. */
    private CompletableFuture<DescribeBucket.Result> describeWithoutBucket() {
        return peers.otherUrls()
                .thenApply(faults -> new DescribeBucket.Result("", -1, -1, 0, 0, List.of(), faults, List.of(), -1, 0));
    }

    private DescribeBucket.Result describe(Access access) {
        BackupStatus.Summary status = backup.get().status().summary();
        return new DescribeBucket.Result(
                status.url(),
                status.savedUpToMs(),
                status.restorableFromMs(),
                status.unsavedMs(),
                backup.get().savedBytes(),
                backup.get().savedBytes(access).entrySet().stream()
                        .map(topic -> new DescribeBucket.Topic(topic.getKey(), topic.getValue()))
                        .toList(),
                status.faults().stream().map(text -> redact(text, access)).toList(),
                Stream.concat(
                                status.warnings().stream().map(text -> redact(text, access)),
                                backup.get().unfinishedRestores(access).stream())
                        .toList(),
                status.verified().timeMs(),
                status.verified().damagedObjects());
    }

    /** Hides the names of the partitions whose topics the client may not describe. */
    private static String redact(String text, Access access) {
        return PartitionNames.hide(text, topic -> access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
    }

    private Backup required() {
        return backup.orElseThrow(
                () -> Failures.lasting("broker " + peers.self() + " has no bucket; start it with bucket.url"));
    }
}

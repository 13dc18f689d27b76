package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.VerifyMirror;
import io.minikafka.common.client.ClientThread;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Serves {@code verifyMirror}. It has its own thread and its own connections to the sources, so the copying never waits for it.
 * The client remembers how far a verification is.
 *
 * <p>Threads: any. Its thread starts with the first request, owns the connections, and may wait for the disk.
 */
final class Verifier implements AutoCloseable {
    static final int MAX_REQUESTS = 4;

    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final TargetCluster cluster;
    private final ClientThread thread = new ClientThread("mini-kafka-mirror-verify");
    private final Semaphore places = new Semaphore(MAX_REQUESTS);
    private final Map<Login, Link> links = new HashMap<>();

    private record Login(String source, Map<String, String> config) {
        @Override
        public String toString() {
            return source; // the config is secret
        }
    }

    /** The connections to one source, which the steps of a verification share. */
    private static final class Link {
        final Source source;
        Source.Cluster known; // null before the first response, and after a failure
        int users;
        long usedNanos;

        Link(Source source) {
            this.source = source;
        }
    }

    Verifier(TargetCluster cluster) {
        this.cluster = cluster;
    }

    public CompletableFuture<VerifyMirror.Result> verify(VerifyMirror.Request request) {
        MetadataImage image = cluster.image();
        MirrorImage mirror = image.existingMirror(request.name);
        if (mirror.state().hasEnded()) {
            throw new BrokerException(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    "mirror " + mirror.name() + " has ended, and no longer connects to its source;"
                            + " a mirror can be verified only before it is promoted");
        }
        if (!places.tryAcquire()) {
            throw new BrokerException(
                    ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                    "this broker serves " + MAX_REQUESTS + " verifications already; try again later");
        }
        return CompletableFuture.completedFuture(request)
                .thenComposeAsync(same -> serve(request, mirror, image), thread.loop())
                .whenComplete((result, failure) -> places.release())
                .thenApply(VerifyMirror.Result::new);
    }

    private CompletableFuture<JsonObject> serve(VerifyMirror.Request request, MirrorImage mirror, MetadataImage image) {
        assert thread.loop().inEventLoop();
        Login login = new Login(mirror.source(), mirror.sourceConfig());
        Link link = links.computeIfAbsent(login, this::open);
        link.users++;
        return CompletableFuture.completedFuture(request.range)
                .thenCompose(range -> range.isPresent()
                        ? step(link, mirror, image, range.get())
                        : plan(link, mirror, image, request.topics).handle(Mirrors::aboutSource))
                .handleAsync(
                        (result, failure) -> {
                            link.users--;
                            link.usedNanos = System.nanoTime();
                            if (failure != null) {
                                link.known = null;
                                throw forClient(BrokerException.of(failure));
                            }
                            return result;
                        },
                        thread.loop());
    }

    /**
     * Replaces the source's error code, which would look like a refusal by this cluster. OFFSET_OUT_OF_RANGE becomes retriable,
     * because the start offset may just have moved.
     */
    private static BrokerException forClient(BrokerException failure) {
        boolean mayEnd = failure.retriable() || failure.code() == ErrorCode.OFFSET_OUT_OF_RANGE;
        return new BrokerException(
                mayEnd ? ErrorCode.LEADER_NOT_AVAILABLE : ErrorCode.INVALID_CONFIG, failure.getMessage(), failure);
    }

    private CompletableFuture<JsonObject> plan(Link link, MirrorImage mirror, MetadataImage image, List<String> named) {
        return link.source
                .configured()
                .thenCompose(configured -> link.source.metadata().thenCompose(theirs -> {
                    SourceCheck.requireSameCluster(mirror, theirs);
                    link.known = theirs;
                    return new VerifyPlan(mirror, image, theirs).make(link.source, configured, named);
                }));
    }

    private CompletableFuture<JsonObject> step(
            Link link, MirrorImage mirror, MetadataImage image, VerifyMirror.Range range) {
        Partition partition = cluster.registry().partition(Access.BROKER, AclOperation.READ, range.partition);
        String topic = range.partition.topic();
        return (link.known == null ? link.source.metadata() : CompletableFuture.completedFuture(link.known))
                .thenCompose(theirs -> {
                    SourceCheck.requireSameCluster(mirror, theirs);
                    link.known = theirs;
                    new VerifyPlan(mirror, image, theirs)
                            .whyNotComparable(topic)
                            .ifPresent(reason -> {
                                throw new BrokerException(
                                        ErrorCode.LEADER_NOT_AVAILABLE,
                                        "topic " + topic + " cannot be compared: " + reason);
                            });
                    Source.Topic original = theirs.topics().get(topic);
                    int number = range.partition.partition();
                    if (number >= original.leaders().size()
                            || original.leaders().get(number).id() < 0) {
                        throw new BrokerException(
                                ErrorCode.LEADER_NOT_AVAILABLE, range.partition + " has no leader at the source");
                    }
                    return new VerifyStep(partition, range, link.source, original, mirror).run();
                });
    }

    private Link open(Login login) {
        Link link = new Link(SourceCheck.open(login.source, login.config, thread.loop()));
        closeWhenIdle(login, link);
        return link;
    }

    private void closeWhenIdle(Login login, Link link) {
        PeriodicTasks.once(
                "closing the connections of a verification",
                () -> {
                    assert thread.loop().inEventLoop();
                    if (link.users > 0 || System.nanoTime() - link.usedNanos < IDLE_NANOS) {
                        closeWhenIdle(login, link);
                    } else {
                        links.remove(login);
                        link.source.close();
                    }
                },
                thread.loop(),
                IDLE_NANOS);
    }

    /** Ends the thread, which closes its connections. */
    @Override
    public void close() {
        thread.close();
    }
}

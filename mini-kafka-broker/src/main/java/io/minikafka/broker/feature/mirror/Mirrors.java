package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.group.model.ClientRegex;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MirrorCommand;
import io.minikafka.broker.metadata.MirrorHistory;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.common.api.AlterMirror;
import io.minikafka.common.api.CreateMirror;
import io.minikafka.common.api.DescribeMirrors;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.mirror.MirrorChange.Action;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.common.rpc.JsonObject;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The mirrors of a broker: this class serves their JSON-RPC methods. The running broker with the lowest id is the mirror controller:
 * it runs a {@link MirrorController} for each mirror.
 *
 * <p>Threads: any. The mirror thread owns the state.
 */
final class Mirrors implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Mirrors.class);

    /** How far a client's clock may be ahead of the broker's. */
    private static final long CLOCK_SKEW_MS = 60_000;

    private final MirrorParts parts;
    private final TargetCluster cluster;
    private final String clusterId;
    private final Map<Key, MirrorController> controllers = new HashMap<>();

    /** Includes the creation time, so that a mirror that is deleted and created again gets a new controller. */
    private record Key(String name, long createdMs) {}

    Mirrors(MirrorParts parts, String clusterId) {
        this.parts = parts;
        this.cluster = parts.cluster();
        this.clusterId = clusterId;
    }

    /** On the metadata thread, after the registry has got the same image. */
    public void apply(MetadataImage image) {
        parts.copier().apply(image);
        cluster.loop().execute(() -> {
            updateControllers(
                    cluster.isMirrorController(cluster.brokerId())
                            ? cluster.image().mirrors().values()
                            : List.of());
        });
    }

    private void updateControllers(Collection<MirrorImage> mirrors) {
        assert cluster.loop().inEventLoop();
        Map<Key, MirrorController> before = new HashMap<>(controllers);
        for (MirrorImage mirror : mirrors) {
            Key key = new Key(mirror.name(), mirror.createdMs());
            before.remove(key);
            controllers
                    .computeIfAbsent(key, none -> new MirrorController(parts, this::reports))
                    .follow(mirror);
        }
        before.keySet().forEach(gone -> controllers.remove(gone).close());
    }

    public CompletableFuture<CreateMirror.Result> create(CreateMirror.Request mirror) {
        ClientRegex.compile(mirror.topicPattern);
        if (mirror.sinceMs > parts.clock().millis() + CLOCK_SKEW_MS) {
            throw new BrokerException(
                    ErrorCode.INVALID_CONFIG,
                    "mirror " + mirror.name + " would copy records since " + Instant.ofEpochMilli(mirror.sinceMs)
                            + "; allowed: a time in the past");
        }
        if (mirror.acls) {
            parts.acls().check();
        }
        return cluster.metadata()
                .check(image -> creation(mirror, ""))
                .thenComposeAsync(
                        possible -> SourceCheck.of(parts, mirror, clusterId).handle(Mirrors::aboutSource),
                        cluster.loop())
                .thenCompose(found -> cluster.submit(creation(mirror, found.clusterId()))
                        .thenApply(image -> {
                            LOG.info("Created {}", image.existingMirror(mirror.name));
                            return new CreateMirror.Result(found.topics(), found.skipped(), found.warnings());
                        }));
    }

    /** Reports a failure of the source as INVALID_CONFIG. With the original code, the client would retry, or blame this cluster. */
    static <T> T aboutSource(T result, Throwable failure) {
        if (failure != null) {
            throw new BrokerException(
                    ErrorCode.INVALID_CONFIG, BrokerException.of(failure).getMessage(), failure);
        }
        return result;
    }

    private MirrorCommand creation(CreateMirror.Request mirror, String sourceClusterId) {
        long nowMs = parts.clock().millis();
        return new MirrorCommand.Create(
                new MirrorImage(
                        mirror.name,
                        mirror.source,
                        mirror.sourceConfig,
                        sourceClusterId,
                        mirror.topicPattern,
                        mirror.sinceMs,
                        mirror.bytesPerSecond,
                        mirror.schemasFrom,
                        mirror.acls,
                        MirrorState.RUNNING,
                        false,
                        false,
                        false,
                        nowMs,
                        nowMs,
                        MirrorHistory.EMPTY),
                new SecureRandom());
    }

    public CompletableFuture<DescribeMirrors.Result> describe(
            DescribeMirrors.Request request, Supplier<MetadataImage> applied) {
        if (request.own) {
            return own();
        }
        return reports().thenApply(reports -> {
            MetadataImage image = applied.get();
            return new DescribeMirrors.Result(JsonObject.EMPTY.with(
                    "mirrors",
                    image.mirrors().values().stream()
                            .map(mirror -> reports.describe(mirror, image.topicsOf(mirror.name())))
                            .toList()));
        });
    }

    private CompletableFuture<Reports> reports() {
        return Reports.gather(cluster, this::own);
    }

    private CompletableFuture<DescribeMirrors.Result> own() {
        return parts.copier()
                .status()
                .thenApplyAsync(
                        logs -> Reports.part(
                                logs,
                                controllers.values().stream()
                                        .map(MirrorController::report)
                                        .toList()),
                        cluster.loop());
    }

    public CompletableFuture<AlterMirror.Result> alter(AlterMirror.Request change) {
        String name = change.name;
        boolean reconfigures = change.sourceConfig.isPresent() || change.bytesPerSecond.isPresent();
        if ((change.force && change.action != Action.PROMOTE) || (reconfigures && change.action != Action.RESUME)) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    "action " + change.action + " with " + (reconfigures ? "sourceConfig or bytesPerSecond" : "force")
                            + "; allowed: force with PROMOTE, sourceConfig and bytesPerSecond with RESUME");
        }
        return cluster.metadata()
                .check(image -> order(image.existingMirror(name), change, List.of()))
                .thenApply(image -> cluster.image())
                .thenComposeAsync(
                        image -> {
                            MirrorImage mirror = image.existingMirror(name);
                            if ((change.force || change.action == Action.DELETE)
                                    && !mirror.state().hasEnded()) {
                                return reports()
                                        .thenCompose(all ->
                                                endNow(mirror, change, all.leftovers(mirror, image.topicsOf(name))));
                            }
                            return (reconfigures
                                            ? reconfigure(mirror, change)
                                            : CompletableFuture.completedFuture(null))
                                    .thenCompose(done -> cluster.metadata()
                                            .decide(now -> order(now.existingMirror(name), change, List.of())))
                                    .thenApply(done -> new AlterMirror.Result(List.of()));
                        },
                        cluster.loop());
    }

    /** Ends the mirror without waiting for the source, and stores what is not copied. The leaders add the transactions that they abort. */
    private CompletableFuture<AlterMirror.Result> endNow(
            MirrorImage mirror, AlterMirror.Request change, Leftovers left) {
        // Logged first, so that a crash does not lose them.
        Bookkeeping.logLeftovers(mirror, left.messages());
        return cluster.metadata()
                .decide(image -> order(image.existingMirror(mirror.name()), change, left.shortened()))
                .thenApply(image -> new AlterMirror.Result(left.preview()));
    }

    private CompletableFuture<?> reconfigure(MirrorImage mirror, AlterMirror.Request change) {
        return change.sourceConfig
                .<CompletableFuture<?>>map(
                        config -> SourceCheck.of(parts, mirror, config).handle(Mirrors::aboutSource))
                .orElse(CompletableFuture.completedFuture(null))
                .thenCompose(checked -> cluster.submit(
                        new MirrorCommand.Reconfigure(mirror.name(), change.sourceConfig, change.bytesPerSecond)));
    }

    private MirrorCommand order(MirrorImage mirror, AlterMirror.Request change, List<String> left) {
        boolean deletes = change.action == Action.DELETE;
        if (deletes && mirror.state() == MirrorState.PROMOTED) {
            return new MirrorCommand.Remove(mirror.name());
        }
        MirrorState next = switch (change.action) {
            case PAUSE -> MirrorState.PAUSED;
            case RESUME -> MirrorState.RUNNING;
            case PROMOTE -> change.force || mirror.state().hasEnded() ? MirrorState.SEALING : MirrorState.PROMOTING;
            case DELETE -> MirrorState.SEALING;
        };
        return new MirrorCommand.ChangeState(
                        mirror,
                        next,
                        change.force && !mirror.state().hasEnded(),
                        deletes,
                        parts.clock().millis())
                .leaving(left);
    }

    /** Stops the controllers and all copying. The caller then stops the mirror thread. */
    @Override
    public void close() {
        cluster.loop().execute(() -> updateControllers(List.of()));
        parts.copier().close();
        parts.schemas().close();
    }
}

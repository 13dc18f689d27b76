package io.minikafka.broker;

import io.minikafka.broker.feature.mirror.AclCopy;
import io.minikafka.broker.feature.mirror.Copier;
import io.minikafka.broker.feature.mirror.GroupConfigCopy;
import io.minikafka.broker.feature.mirror.MirrorMetrics;
import io.minikafka.broker.feature.mirror.MirrorParts;
import io.minikafka.broker.feature.mirror.Mirrors;
import io.minikafka.broker.feature.mirror.SchemaCopy;
import io.minikafka.broker.feature.mirror.TargetCluster;
import io.minikafka.broker.feature.mirror.TopicCopy;
import io.minikafka.broker.feature.mirror.Verifier;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.topic.GroupSettings;
import io.minikafka.broker.topic.TopicChanges;
import io.minikafka.broker.topic.TopicDefaults;
import io.minikafka.common.api.AlterMirror;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.CreateMirror;
import io.minikafka.common.api.DescribeMirrors;
import io.minikafka.common.api.MirrorOffsets;
import io.minikafka.common.api.VerifyMirror;
import io.minikafka.common.client.ClientThread;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.netty.util.concurrent.EventExecutor;
import java.util.List;

/**
 * Builds the mirrors when the first one is created, or is in the metadata. Until then a broker loads no other class for them, and
 * their thread does not run.
 *
 * <p>Threads: any; the monitor of {@code building} lets one thread build them.
 */
final class MirrorStart {
    private final StartContext context;
    private final MetadataStore metadata;
    private final BrokerState state;
    private final ClusterStart cluster; // null for a single broker
    private final Local local;
    private final Object building = new Object();
    private volatile Parts parts; // null until the first use
    private boolean closed; // guarded by the monitor

    /** What mirrors need of this cluster beside its {@link BrokerState}. */
    record Local(String clusterId, TopicDefaults defaults, TopicChanges changes, SchemaStart schemas) {}

    MirrorStart(StartContext context, MetadataStore metadata, BrokerState state, ClusterStart cluster, Local local) {
        this.context = context;
        this.metadata = metadata;
        this.state = state;
        this.cluster = cluster;
        this.local = local;
    }

    void serve(EventExecutor metadataThread) {
        context.teardown.onClose("mirrors", this::close);
        context.dispatcher.withOnDemand(
                () -> this::addHandlers,
                ApiMethod.CREATE_MIRROR,
                ApiMethod.DESCRIBE_MIRRORS,
                ApiMethod.ALTER_MIRROR,
                ApiMethod.VERIFY_MIRROR,
                ApiMethod.MIRROR_OFFSETS);
        metadata.onChange((before, after) -> apply(after));
        if (!metadata.image().mirrors().isEmpty()) {
            metadataThread.execute(() -> apply(metadata.image()));
        }
    }

    private void addHandlers(Dispatcher dispatcher) {
        Handler<CreateMirror.Request, CreateMirror.Result> create =
                (request, exchange) -> exchange.replyWith(mirrors().create(request.mirror));
        Handler<AlterMirror.Request, AlterMirror.Result> alter =
                (request, exchange) -> exchange.replyWith(mirrors().alter(request.name, request.change));
        Handler<DescribeMirrors.Request, DescribeMirrors.Result> describe = (request, exchange) -> {
            if (metadata.image().mirrors().isEmpty()) {
                exchange.reply(new DescribeMirrors.Result(JsonObject.EMPTY.with("mirrors", List.of())));
            } else {
                exchange.replyWith(mirrors().describe(request));
            }
        };
        Handler<MirrorOffsets.Request, MirrorOffsets.Result> offsets =
                (request, exchange) -> exchange.replyWith(mirrors().offsets(request));
        Handler<VerifyMirror.Request, VerifyMirror.Result> verify =
                (request, exchange) -> exchange.replyWith(verifier().verify(request));
        dispatcher
                .with(ApiMethod.VERIFY_MIRROR, verify)
                .with(ApiMethod.MIRROR_OFFSETS, offsets)
                .with(ApiMethod.CREATE_MIRROR, create)
                .with(ApiMethod.ALTER_MIRROR, alter)
                .with(ApiMethod.DESCRIBE_MIRRORS, describe);
    }

    private void apply(MetadataImage image) {
        if (parts != null || !image.mirrors().isEmpty()) {
            synchronized (building) {
                if (!closed) {
                    mirrors().apply(image);
                }
            }
        }
    }

    private Mirrors mirrors() {
        synchronized (building) {
            if (closed) {
                throw new BrokerException(ErrorCode.NETWORK_EXCEPTION, "this broker stops");
            }
            if (parts == null) {
                parts = new Parts();
            }
            return parts.mirrors;
        }
    }

    private Verifier verifier() {
        synchronized (building) {
            mirrors(); // builds the parts, or refuses
            if (parts.verifier == null) {
                parts.verifier = new Verifier(parts.own);
            }
            return parts.verifier;
        }
    }

    private void close() {
        synchronized (building) {
            closed = true;
        }
        if (parts != null) {
            if (parts.verifier != null) {
                parts.verifier.close();
            }
            parts.mirrors.close();
            parts.thread.close();
        }
    }

    /** A class of its own, because the virtual machine loads the interfaces that a class converts to when it verifies it. */
    private final class Parts {
        final ClientThread thread = new ClientThread("mini-kafka-mirror");
        final TargetCluster own;
        final Mirrors mirrors;
        Verifier verifier; // null until the first verification; written under the monitor

        Parts() {
            own = new TargetCluster(
                    context.config.brokerId(),
                    metadata,
                    state.registry(),
                    state.groups(),
                    cluster == null ? null : cluster.mirrorPeers(),
                    thread.loop());
            Copier copier = new Copier(own);
            context.metrics.with(new MirrorMetrics(() -> metadata.image().mirrors(), copier::status));
            mirrors = new Mirrors(
                    new MirrorParts(
                            own,
                            copier,
                            new TopicCopy(own, state.topics(), local.changes(), local.defaults()),
                            new GroupConfigCopy(
                                    own, state.groupChanges(), new GroupSettings(metadata, context.config.settings())),
                            new SchemaCopy(local.schemas()::leader),
                            new AclCopy(context.config.security().hasAcls(), own),
                            context.clock),
                    local.clusterId());
        }
    }
}

package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.config.GroupSources;
import io.minikafka.broker.feature.Feature;
import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.OnDemand;
import io.minikafka.broker.feature.schema.SchemaLeader;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.topic.config.GroupSettings;
import io.minikafka.common.api.AlterMirror;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.CreateMirror;
import io.minikafka.common.api.DescribeMirrors;
import io.minikafka.common.api.MirrorOffsets;
import io.minikafka.common.api.VerifyMirror;
import io.minikafka.common.client.ClientThread;
import io.minikafka.common.rpc.JsonObject;
import java.util.List;
import java.util.function.Supplier;

/**
 * Builds the mirrors when the first one is created, or is in the metadata. Until then a broker loads no other class for them, and
 * their thread does not run.
 *
 * <p>Threads: any, after {@link #start}.
 */
public final class MirrorFeature implements Feature {

    private final Supplier<SchemaLeader> schemas;
    private final OnDemand<Parts> parts = new OnDemand<>(Parts::new);
    private FeatureContext broker; // set by start, before any other thread calls
    private MetadataStore metadata; // set by start, too
    private volatile MetadataImage applied; // written by the metadata thread; null before its first image

    /** @param schemas is called when a mirror first copies schemas */
    public MirrorFeature(Supplier<SchemaLeader> schemas) {
        this.schemas = schemas;
    }

    @Override
    public void start(FeatureContext context) {
        broker = context;
        metadata = context.metadata();
        broker.lifecycle().onStop("mirrors", () -> parts.close().ifPresent(Parts::close));
        broker.lifecycle().beforeServing(this::serve);
    }

    private void serve() {
        broker.dispatcher()
                .withOnDemand(
                        () -> this::addHandlers,
                        ApiMethod.CREATE_MIRROR,
                        ApiMethod.DESCRIBE_MIRRORS,
                        ApiMethod.ALTER_MIRROR,
                        ApiMethod.VERIFY_MIRROR,
                        ApiMethod.MIRROR_OFFSETS);
        metadata.onChange((before, after) -> apply(after));
        if (!metadata.image().mirrors().isEmpty()) {
            broker.metadataThread().execute(() -> apply(metadata.image()));
        }
    }

    private void addHandlers(Dispatcher dispatcher) {
        Handler<CreateMirror.Request, CreateMirror.Result> create =
                (request, exchange) -> exchange.replyWith(mirrors().create(request));
        Handler<AlterMirror.Request, AlterMirror.Result> alter =
                (request, exchange) -> exchange.replyWith(mirrors().alter(request));
        Handler<DescribeMirrors.Request, DescribeMirrors.Result> describe = (request, exchange) -> {
            if (appliedImage().mirrors().isEmpty()) {
                exchange.reply(new DescribeMirrors.Result(JsonObject.EMPTY.with("mirrors", List.of())));
            } else {
                exchange.replyWith(mirrors().describe(request, this::appliedImage));
            }
        };
        Handler<MirrorOffsets.Request, MirrorOffsets.Result> offsets =
                (request, exchange) -> exchange.replyWith(parts.get().groups.serve(request));
        Handler<VerifyMirror.Request, VerifyMirror.Result> verify = (request, exchange) ->
                exchange.replyWith(parts.get().verifier.get().verify(request));
        dispatcher
                .with(ApiMethod.VERIFY_MIRROR, verify)
                .with(ApiMethod.MIRROR_OFFSETS, offsets)
                .with(ApiMethod.CREATE_MIRROR, create)
                .with(ApiMethod.ALTER_MIRROR, alter)
                .with(ApiMethod.DESCRIBE_MIRRORS, describe);
    }

    /**
     * The newest image that this broker has applied to its partitions. {@link MetadataStore#image} can be ahead of it, and would
     * then show that a mirror has ended while its topics still refuse writes.
     */
    private MetadataImage appliedImage() {
        MetadataImage image = applied;
        return image == null ? metadata.image() : image;
    }

    private void apply(MetadataImage image) {
        applied = image;
        if (parts.ifBuilt().isPresent() || !image.mirrors().isEmpty()) {
            parts.ifOpen(built -> built.mirrors.apply(image));
        }
    }

    private Mirrors mirrors() {
        return parts.get().mirrors;
    }

    /** The objects that are built on first use. They have their own class, so that verifying MirrorFeature loads none of their types. */
    private final class Parts {
        final ClientThread thread = new ClientThread("mini-kafka-mirror");

        final Mirrors mirrors;
        final LocalGroups groups;
        final OnDemand<Verifier> verifier;

        Parts() {
            TargetCluster target = new TargetCluster(
                    broker.config().brokerId(),
                    metadata,
                    broker.registry(),
                    broker.groups(),
                    broker.lifecycle().newBulkPeers().orElse(null),
                    thread.loop());
            Copier copier = new Copier(target);
            broker.metrics().with(new MirrorMetrics(() -> appliedImage().mirrors(), copier::status));
            mirrors = new Mirrors(
                    new MirrorParts(
                            target,
                            copier,
                            new TopicCopy(target, broker.topics(), broker.topicChanges(), broker.topicDefaults()),
                            new GroupConfigCopy(
                                    target,
                                    broker.groupChanges(),
                                    new GroupSettings(metadata, broker.config().settings())),
                            new SchemaCopy(schemas),
                            new AclCopy(
                                    broker.config().security().hasAcls(),
                                    GroupSources.of(broker.config()).hasGroups(),
                                    target),
                            broker.clock()),
                    broker.folder().clusterId());
            groups = new LocalGroups(target);
            verifier = new OnDemand<>(() -> new Verifier(target));
        }

        void close() {
            verifier.close().ifPresent(Verifier::close);
            mirrors.close();
            thread.close();
        }
    }
}

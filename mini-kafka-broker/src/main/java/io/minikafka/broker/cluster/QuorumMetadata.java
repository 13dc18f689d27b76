package io.minikafka.broker.cluster;

import io.minikafka.broker.cluster.controller.Controller;
import io.minikafka.broker.cluster.controller.ReportedDamage;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ChangeMetadata;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metadata of a cluster, as this broker has applied it. The controller decides all changes.
 *
 * <p>Threads: {@code owner}, the metadata thread, calls the listeners. The methods may be called from any thread.
 */
public final class QuorumMetadata implements MetadataStore {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumMetadata.class);
    private static final long TOPIC_WAIT_MS = 5_000;

    private record Waiting(Predicate<MetadataImage> condition, CompletableFuture<MetadataImage> reached) {}

    private final EventExecutor owner;
    private final Cluster cluster;
    private final AtomicReference<MetadataImage> newest = new AtomicReference<>(MetadataImage.EMPTY);
    private final List<BiConsumer<MetadataImage, MetadataImage>> listeners = new CopyOnWriteArrayList<>();
    private final List<Waiting> waiting = new ArrayList<>(); // the owner's
    private volatile MetadataImage image = MetadataImage.EMPTY; // written by the owner
    private volatile long applied; // written by the owner
    private volatile ReportedDamage offline = ReportedDamage.NONE; // written by the cluster's event loop

    /** What the metadata needs of the cluster. */
    interface Cluster {
        /** Throws if the command must not even be sent to the controller. */
        default void admit(MetadataCommand command) {}

        /** Has the controller decide a command. */
        CompletableFuture<ChangeMetadata.Result> change(MetadataCommand command);

        OptionalInt controller();

        /** See {@link QuorumMetadata#unreachable}. */
        Set<Integer> unreachable();

        /** All listeners know a new image. On the metadata thread. */
        void applied();
    }

    QuorumMetadata(EventExecutor owner, Cluster cluster) {
        this.owner = owner;
        this.cluster = cluster;
    }

    /** The cluster has decided this image. It may come twice, or after a newer one. */
    void received(MetadataImage decided) {
        newest.accumulateAndGet(decided, (known, next) -> next.version() > known.version() ? next : known);
        execute(this::applyNewest);
    }

    /** The same from this broker's own log. It replaces an image of the same version that lacks the secrets of mirrors. */
    void logged(MetadataImage decided) {
        newest.updateAndGet(known ->
                known.version() == decided.version() && !known.mirrors().equals(decided.mirrors()) ? decided : known);
        received(decided);
    }

    /** The newest image, which this broker may not have applied yet. */
    MetadataImage newest() {
        return newest.get();
    }

    /** The version that all listeners know; 0 before there is one. */
    public long applied() {
        return applied;
    }

    /**
     * Waits for the first image that this broker applies. Later ones are applied once there is a listener.
     *
     * @param version at least
     */
    CompletableFuture<MetadataImage> load(long version) {
        return when(version)
                .thenApplyAsync(
                        loaded -> {
                            image = newest.get();
                            return image;
                        },
                        owner);
    }

    /** Completes when this version has been received, and applied if there are listeners. */
    CompletableFuture<MetadataImage> when(long version) {
        return when(image -> image.version() >= version);
    }

    /** The same, for the first image to which {@code condition} applies. */
    CompletableFuture<MetadataImage> when(Predicate<MetadataImage> condition) {
        CompletableFuture<MetadataImage> reached = new CompletableFuture<>();
        execute(() -> {
            waiting.removeIf(one -> one.reached.isDone()); // nobody waits any more
            waiting.add(new Waiting(condition, reached));
            applyNewest();
        });
        return reached;
    }

    private void execute(Runnable task) {
        try {
            owner.execute(task);
        } catch (RejectedExecutionException e) {
            throw new BrokerException(ErrorCode.COORDINATOR_NOT_AVAILABLE, "too much metadata, or the broker stops", e);
        }
    }

    private void applyNewest() {
        assert owner.inEventLoop();
        MetadataImage after = newest.get();
        if (!listeners.isEmpty()
                && (after.version() > applied || !after.mirrors().equals(image.mirrors()))) {
            MetadataImage before = image;
            image = after;
            listeners.forEach(listener -> tell(listener, before, after));
            applied = after.version();
            cluster.applied();
        }
        List<Waiting> over =
                waiting.stream().filter(one -> one.condition.test(after)).toList();
        waiting.removeAll(over);
        over.forEach(one -> one.reached.complete(after));
    }

    /** The cluster has decided, so a listener that fails cannot stop the others. */
    private static void tell(
            BiConsumer<MetadataImage, MetadataImage> listener, MetadataImage before, MetadataImage after) {
        try {
            listener.accept(before, after);
        } catch (RuntimeException e) {
            LOG.error("Version {} of the metadata could not be applied completely", after.version(), e);
        }
    }

    @Override
    public MetadataImage image() {
        return image;
    }

    @Override
    public boolean isCluster() {
        return true;
    }

    @Override
    public OptionalInt controller() {
        return cluster.controller();
    }

    /** The brokers that do not answer this one, while there is no controller that fences them. */
    Set<Integer> unreachable() {
        return cluster.unreachable();
    }

    @Override
    public Set<Integer> running() {
        Set<Integer> running = MetadataStore.super.running();
        running.removeAll(unreachable());
        return running;
    }

    /** Takes what the controller has answered to a heartbeat. */
    void setOffline(ReportedDamage reported) {
        offline = reported;
    }

    @Override
    public boolean hasReportedOffline(int broker, TopicPartition partition) {
        return offline.has(broker, partition);
    }

    @Override
    public void onChange(BiConsumer<MetadataImage, MetadataImage> listener) {
        listeners.add(listener);
        execute(this::applyNewest);
    }

    @Override
    public CompletableFuture<Void> whenApplied(String topic) {
        CompletableFuture<MetadataImage> applied =
                when(next -> next.topic(topic).isPresent());
        Future<?> timer = owner.schedule(
                () -> applied.completeExceptionally(new BrokerException(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "this broker has not learned of topic " + topic + " within " + TOPIC_WAIT_MS + " ms")),
                TOPIC_WAIT_MS,
                TimeUnit.MILLISECONDS);
        return applied.thenRun(() -> timer.cancel(false));
    }

    @Override
    public void requireRoom() {
        // each broker that gets a replica sees whether it has room
    }

    @Override
    public CompletableFuture<MetadataImage> decide(Function<MetadataImage, MetadataCommand> decision) {

        return CompletableFuture.supplyAsync(() -> admitted(decision), owner)
                .thenCompose(cluster::change)
                .thenCompose(decided ->
                        when(decided.version).thenApply(known -> known.withNextProducerId(decided.nextProducerId)));
    }

    @Override
    public CompletableFuture<Void> useFormat(int format) {
        MetadataImage known = newest.get();
        // Also here, because a controller of the previous release cannot read a newer format.
        MetadataFormat.requireAll(known.brokers(), format);

        return known.format() >= format
                ? CompletableFuture.completedFuture(null)
                : submit(new MetadataCommand.UseFormat(format)).thenApply(stored -> null);
    }

    @Override
    public CompletableFuture<MetadataImage> check(Function<MetadataImage, MetadataCommand> decision) {
        return CompletableFuture.supplyAsync(() -> Controller.preview(image, admitted(decision)), owner);
    }

    private MetadataCommand admitted(Function<MetadataImage, MetadataCommand> decision) {
        MetadataCommand command = decision.apply(image);
        cluster.admit(command);
        return command;
    }
}

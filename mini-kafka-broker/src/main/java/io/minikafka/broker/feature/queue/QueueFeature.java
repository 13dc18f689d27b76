package io.minikafka.broker.feature.queue;

import io.minikafka.broker.cluster.Peers;
import io.minikafka.broker.cluster.forward.Forwarder;
import io.minikafka.broker.feature.Feature;
import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.OnDemand;
import io.minikafka.broker.feature.queue.api.QueueHandlers;
import io.minikafka.broker.feature.queue.api.QueueMemoryMetrics;
import io.minikafka.broker.feature.queue.api.QueueOverHttp;
import io.minikafka.broker.feature.queue.api.QueuePeerHandlers;
import io.minikafka.broker.feature.queue.api.QueueRouting;
import io.minikafka.broker.feature.queue.api.QueueRuleHandlers;
import io.minikafka.broker.feature.queue.api.QueueSamples;
import io.minikafka.broker.feature.queue.api.ShareApis;
import io.minikafka.broker.feature.queue.api.ShareGroupHandlers;
import io.minikafka.broker.feature.queue.group.QueueStore;
import io.minikafka.broker.feature.queue.group.ShareGroups;
import io.minikafka.broker.feature.queue.group.ShareKind;
import io.minikafka.broker.group.GroupKind;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.http.Route;
import io.minikafka.broker.http.RpcRoute;
import io.minikafka.broker.kafka.KafkaApi;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.overload.BudgetWatch.Size;
import io.minikafka.broker.overload.BudgetWatch.Watched;
import io.minikafka.broker.overload.HeapBudgets;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.rpc.JsonRpc;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.config.GroupSettings;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.DescribeQueues;
import io.netty.util.concurrent.EventExecutor;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Adds queues, which Kafka calls share groups. It builds the leader's side when the first worker asks for records. Until then the
 * thread of the queues does not run.
 *
 * <p>Threads: any, after {@link #start}.
 */
public final class QueueFeature implements Feature, Supplier<Queues> {

    private final OnDemand<Leader> leader = new OnDemand<>(Leader::new);
    private final OnDemand<Lookup> lookup = new OnDemand<>(Lookup::new);
    private final OnDemand<Counting> counting = new OnDemand<>(Counting::new);
    private volatile Forwarder cluster; // null on a single broker; set before the first request
    private volatile FeatureContext broker; // set by start, before any other thread calls
    private EventExecutor owner; // set by start
    private EventExecutor scans; // the same

    @Override
    public void start(FeatureContext context) {
        broker = context;
        owner = broker.lifecycle().thread("mini-kafka-queues");
        scans = broker.lifecycle().thread("mini-kafka-queue-scans");
        broker.lifecycle().beforeDrain("queues", () -> leader.ifBuilt().ifPresent(built -> built.queues.stop()));
        broker.lifecycle().beforeServing(this::serveWorkers);
        EventExecutor changes = broker.lifecycle().thread("mini-kafka-queue-changes");
        EventExecutor counts = broker.lifecycle().thread("mini-kafka-queue-counts");
        broker.lifecycle().beforeServing(() -> serveRules(changes, counts));
        broker.dispatcher()
                .withOnDemand(
                        () -> new ShareGroupHandlers(
                                new ShareGroups(broker.groups()), broker.groupLag(), counting.get().jobs),
                        ApiMethod.COUNT_JOBS,
                        ApiMethod.SHARE_GROUP_HEARTBEAT,
                        ApiMethod.DESCRIBE_QUEUES,
                        ApiMethod.DELETE_SHARE_GROUP_OFFSETS,
                        ApiMethod.LOAD_QUEUE,
                        ApiMethod.WRITE_QUEUE);
        QueueSamples samples = new QueueSamples(this::describeAll);
        broker.sampler().with(samples);
        broker.metrics().with(samples);
    }

    @Override
    public Optional<GroupKind<?>> groupKind() {
        return Optional.of(ShareKind.KIND);
    }

    @Override
    public void addKafkaApis(KafkaHandlers kafka) {
        kafka.withOnDemand(
                handlers -> ShareApis.addTo(handlers, broker, this),
                KafkaApi.SHARE_GROUP_HEARTBEAT,
                KafkaApi.SHARE_GROUP_DESCRIBE,
                KafkaApi.SHARE_FETCH,
                KafkaApi.SHARE_ACKNOWLEDGE,
                KafkaApi.DESCRIBE_SHARE_GROUP_OFFSETS,
                KafkaApi.ALTER_SHARE_GROUP_OFFSETS,
                KafkaApi.DELETE_SHARE_GROUP_OFFSETS);
    }

    @Override
    public void addRouting(Forwarder forwarder) {
        cluster = forwarder;
        forwarder.withRouter(
                (method, params, named) -> new QueueRouting(forwarder).route(method, params, named),
                ApiMethod.RECEIVE,
                ApiMethod.ACKNOWLEDGE);
    }

    @Override
    public List<Route> httpRoutes(JsonRpc rpc) {
        return Stream.of(ApiMethod.RECEIVE, ApiMethod.ACKNOWLEDGE)
                .map(method -> Route.post(
                        "/queues/{group}/" + method.wireName(),
                        Route.Senders.SAME_ORIGIN,
                        new RpcRoute(rpc, (call, answers) -> QueueOverHttp.of(call, answers, method))))
                .toList();
    }

    /** Builds the leader's side if this is its first use. */
    @Override
    public Queues get() {
        return leader.get().queues;
    }

    /** Empty if no worker has asked since the broker started. */
    public Optional<Queues> ifUsed() {
        return leader.ifBuilt().isPresent() ? Optional.of(get()) : Optional.empty();
    }

    /** See {@link QueueStore#topics}. */
    public CompletableFuture<Set<String>> topicsOf(String group) {
        return lookup.get().store.topics(group);
    }

    private void serveWorkers() {
        broker.dispatcher()
                .withOnDemand(
                        () -> new QueueHandlers(broker.registry(), get(), broker.recordLimits()),
                        ApiMethod.RECEIVE,
                        ApiMethod.ACKNOWLEDGE)
                .withOnDemand(() -> new Links().peerHandlers(), ApiMethod.RESERVE_WORKER, ApiMethod.WRITE_DEAD_LETTER);
    }

    private void serveRules(EventExecutor changes, EventExecutor counts) {
        OnDemand<HandlerSet> rules = new OnDemand<>(
                () -> new QueueRuleHandlers(broker, () -> Optional.ofNullable(cluster), changes, counts));
        broker.dispatcher()
                .withOnDemand(
                        rules, ApiMethod.CREATE_QUEUE, ApiMethod.SETTLE_DEAD_LETTERS, ApiMethod.COUNT_DEAD_LETTERS);
    }

    private CompletableFuture<List<DescribeQueues.Group>> describeAll() {
        return broker.groups()
                .idsOf(GroupType.SHARE)
                .thenCompose(ids -> ids.isEmpty()
                        ? CompletableFuture.completedFuture(List.of())
                        : new ShareGroups(broker.groups())
                                .describe(Access.BROKER, ids, broker.groupLag())
                                .thenCompose(result -> counting.get().jobs.corrected(result))
                                .thenApply(result -> result.groups));
    }

    // The following are classes of their own so that a broker without queues loads none of the types that they use.

    /** The queues of the partitions that this broker leads. */
    private final class Leader {

        final Queues queues;

        Leader() {
            Links links = new Links();
            long configured = broker.config().queues().memoryBytes();
            queues = new Queues(new QueueContext(
                    broker.registry(),
                    broker.metadata(),
                    links.leaders,
                    new GroupSettings(broker.metadata(), broker.config().settings()),
                    broker.authorizer(),
                    links.store(),
                    links.appender(),
                    new DeadLetterTopics(broker),
                    links.otherLeaders(),
                    broker.clock(),
                    broker.lifecycle().watch("thread of the queues", owner),
                    broker.workerThread(),
                    configured > 0 ? configured : HeapBudgets.QUEUES.bytes()));
            broker.metrics().with(new QueueMemoryMetrics(queues::usedBytes, queues.maxBytes()));
            Size size = configured > 0 ? Size.FIXED : Size.OF_HEAP;
            Supplier<String> action =
                    () -> "let fewer records wait for a delay, a backoff or their key, above all in queue "
                            + queues.largestGroup() + (configured > 0 ? ", or raise queue.memory.max.bytes" : "");
            broker.budgets().add(new Watched("queues", "bytes", queues::usedBytes, queues.maxBytes(), size, action));
            broker.budgets()
                    .add(new Watched(
                            "largest_queue",
                            "bytes for one queue",
                            queues::largestGroupBytes,
                            queues.maxBytes() / 4,
                            size,
                            action));
        }
    }

    /** Lets all descriptions of queues share what the leaders have read for them. */
    private final class Counting {

        final JobCounts jobs = new JobCounts(
                new PartitionLeaders(broker.config().brokerId(), broker.metadata()),
                broker.lifecycle().newPeers(),
                new GroupSettings(broker.metadata(), broker.config().settings()),
                new BacklogScans(broker.registry()),
                scans);
    }

    /** Lets all calls of {@link #topicsOf} share their connections. */
    private final class Lookup {

        final QueueStore store = new Links().store();
    }

    /** Reaches coordinators and leaders. In a cluster, each link has its own connections, so that it waits for no other request. */
    private final class Links {

        final PartitionLeaders leaders = new PartitionLeaders(broker.config().brokerId(), broker.metadata());
        private final boolean isCluster = broker.metadata().isCluster();

        QueueStore store() {
            QueueStore local = new ShareGroups(broker.groups());
            return isCluster ? new ClusterQueueStore(leaders, peers(), local) : local;
        }

        Appender appender() {
            return isCluster
                    ? new ClusterAppender(
                            leaders, peers(), localAppender(), broker.writer().maxRequestBytes())
                    : localAppender();
        }

        OtherLeaders otherLeaders() {
            return new OtherLeaders(
                    leaders.brokerId(), broker.metadata(), broker.lifecycle().newPeers());
        }

        HandlerSet peerHandlers() {
            return new QueuePeerHandlers(
                    QueueFeature.this, localAppender(), broker.writer().order());
        }

        private Appender localAppender() {
            return new LocalAppender(broker.registry(), broker.writer(), owner);
        }

        private Peers peers() {
            return broker.lifecycle().newPeers().orElseThrow();
        }
    }
}

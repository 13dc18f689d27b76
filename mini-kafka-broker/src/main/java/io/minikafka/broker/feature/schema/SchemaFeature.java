package io.minikafka.broker.feature.schema;

import io.minikafka.broker.cluster.forward.Forwarder;
import io.minikafka.broker.coordinator.InternalTopicLogs;
import io.minikafka.broker.feature.Feature;
import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.OnDemand;
import io.minikafka.broker.feature.schema.api.RegistryApi;
import io.minikafka.broker.feature.schema.api.SchemaHandlers;
import io.minikafka.broker.feature.schema.api.SchemaMetrics;
import io.minikafka.broker.feature.schema.api.SchemaRouting;
import io.minikafka.broker.http.HttpApi;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.overload.BudgetWatch.Size;
import io.minikafka.broker.overload.BudgetWatch.Watched;
import io.minikafka.broker.overload.HeapBudgets;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.topic.LeadershipListener;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.Topics;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ApiMethod;
import io.netty.util.concurrent.EventExecutor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Adds the schema registry, and builds it on first use. Until then its threads do not run.
 *
 * <p>Threads: any, after {@link #start}.
 */
public final class SchemaFeature implements Feature, Supplier<SchemaLookup> {

    /** The methods that the leader of {@code __schemas} serves. */
    private static final ApiMethod[] LEADER_METHODS = {
        ApiMethod.REGISTER_SCHEMA,
        ApiMethod.FIND_SCHEMA,
        ApiMethod.CHECK_SCHEMA,
        ApiMethod.CHECK_SCHEMA_IMPORT,
        ApiMethod.CHANGE_SCHEMAS,
        ApiMethod.GET_SCHEMA,
        ApiMethod.LIST_SCHEMAS,
        ApiMethod.DELETE_SCHEMAS,
        ApiMethod.DESCRIBE_SUBJECTS,
        ApiMethod.ALTER_SUBJECTS
    };

    private final OnDemand<Parts> parts = new OnDemand<>(Parts::new);

    // These are set by start, before any other thread calls.
    private FeatureContext broker;
    private EventExecutor owner;
    private EventExecutor formatsThread;
    private EventExecutor checksThread;

    @Override
    public void start(FeatureContext context) {
        broker = context;
        // Each of these threads may wait for the one before it, so they have to end in the opposite order.
        owner = broker.lifecycle().thread("mini-kafka-schemas");
        formatsThread = broker.lifecycle().thread("mini-kafka-formats");
        checksThread = broker.lifecycle().thread("mini-kafka-checks");
        broker.lifecycle()
                .onStop(
                        "schemas",
                        () -> parts.ifBuilt()
                                .ifPresent(built -> built.schemas.close().join()));
        broker.lifecycle().beforeServing(this::serve);
        if (broker.metadata().isCluster()) {
            broker.metadataThread().execute(() -> broker.registry().onLeadership(new Elections()));
        }
    }

    private void serve() {
        Supplier<HandlerSet> handlers = () -> parts.get().handlers();
        broker.dispatcher()
                .withOnDemand(handlers, LEADER_METHODS)
                .withOnDemand(handlers, ApiMethod.DECODE_RECORDS, ApiMethod.ENCODE_RECORDS);
    }

    @Override
    public void addRouting(Forwarder forwarder) {
        forwarder.withRouter(
                (method, params, named) -> named.isPresent()
                        ? forwarder.to(named, method, params)
                        : Optional.of(new SchemaRouting(forwarder.leaders(), forwarder.brokers(), method, params)),
                LEADER_METHODS);
    }

    @Override
    public Optional<HttpApi> httpApi() {
        return Optional.of(new RegistryApi());
    }

    /** Builds the registry if this is its first use. */
    @Override
    public SchemaLookup get() {
        return parts.get().lookup;
    }

    /** May be called before {@link #start}. The supplier builds the registry. */
    public Supplier<SchemaLeader> leader() {
        return new Supplier<>() { // a lambda would load the class of its result
            @Override
            public SchemaLeader get() {
                return parts.get().leader;
            }
        };
    }

    /** A registry that is not built yet needs no notice, because its first request loads the topic. */
    private final class Elections implements LeadershipListener {

        @Override
        public void elected(Partition partition, int leaderEpoch) {
            if (partition.topicId().equals(TopicNames.SCHEMAS_ID)
                    && partition.id().topic().equals(TopicNames.SCHEMAS)) {
                parts.ifBuilt().ifPresent(built -> built.schemas.elected(leaderEpoch));
            }
        }

        @Override
        public void deposed(TopicPartition partition) {
            if (partition.topic().equals(TopicNames.SCHEMAS)) {
                parts.ifBuilt().ifPresent(built -> built.schemas.deposed());
            }
        }
    }

    /** A class of its own, because the virtual machine loads the interfaces that a class converts to when it verifies it. */
    private final class Parts {

        final FormatsThread formats = new FormatsThread(formatsThread, checksThread);
        final Schemas schemas;
        final SchemaLeader leader;
        final SchemaLookup lookup;

        Parts() {
            PartitionLeaders leaders = new PartitionLeaders(broker.config().brokerId(), broker.metadata());
            InternalTopicLogs logs = new InternalTopicLogs(
                    broker.registry(),
                    leaders,
                    TopicNames.SCHEMAS,
                    broker.clock(),
                    "Schemas cannot be registered or changed");
            Topics.Spec spec = new Topics.Spec(
                    TopicNames.SCHEMAS,
                    1,
                    broker.config().offsetsReplicas(),
                    Map.of(),
                    List.of(),
                    Optional.of(TopicNames.SCHEMAS_ID));
            SchemaTopic topic = new SchemaTopic(
                    logs,
                    broker.metadata().isCluster(),
                    () -> broker.topics().createInternal(spec),
                    () -> leaders.partitionCount(TopicNames.SCHEMAS) > 0 && !SchemaLeader.exists(leaders));
            schemas = new Schemas(
                    topic,
                    new BrokerAsHost(broker.folder(), broker.metadata(), owner),
                    broker.lifecycle().watch("thread of the schema registry", owner),
                    formats,
                    broker.config().schemasMaxBytes());
            leader = new SchemaLeader(
                    schemas, topic, leaders, broker.lifecycle().newBulkPeers().orElse(null));
            lookup = new SchemaLookup(leader::get, formats, System::nanoTime);
            broker.metrics()
                    .with(new SchemaMetrics(schemas::stats, broker.config().schemasMaxBytes()));
            String action = "delete unused subjects permanently";
            broker.budgets()
                    .add(new Watched(
                            "schemas",
                            "bytes",
                            () -> schemas.stats().bytes(),
                            broker.config().schemasMaxBytes(),
                            Size.FIXED,
                            action + ", or raise schema.registry.max.bytes"));
            broker.budgets()
                    .add("schema_memory", () -> schemas.stats().heapBytes(), HeapBudgets.STORED_SCHEMAS, action);
        }

        HandlerSet handlers() {
            return new SchemaHandlers(schemas, new RecordCodec(lookup, formats));
        }
    }
}

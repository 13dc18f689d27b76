package io.minikafka.broker;

import io.minikafka.broker.cluster.Peers;
import io.minikafka.broker.coordinator.InternalTopicLogs;
import io.minikafka.broker.handler.SchemaHandlers;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.metrics.SchemaMetrics;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.schema.BrokerAsHost;
import io.minikafka.broker.schema.FormatsThread;
import io.minikafka.broker.schema.RecordCodec;
import io.minikafka.broker.schema.SchemaLeader;
import io.minikafka.broker.schema.SchemaLookup;
import io.minikafka.broker.schema.SchemaTopic;
import io.minikafka.broker.schema.Schemas;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.Topics;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.GetSchema;
import io.minikafka.common.api.SchemaRequest;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Builds the schema registry at its first use. Until then a broker loads no other class for schemas, and their threads do not run.
 *
 * <p>Threads: any; the monitor of {@code building} lets one thread build it.
 */
final class SchemaStart implements Supplier<SchemaLookup> {
    private final StartContext context;
    private final DataFolder folder;
    private final MetadataStore metadata;
    private final Topics topics;
    private final TopicRegistry registry;
    private final ClusterStart cluster; // null for a single broker
    private final EventExecutor owner;
    private final EventExecutor formatsThread;
    private final EventExecutor checksThread;
    private final Object building = new Object();
    private volatile Parts parts; // null until the first use

    SchemaStart(
            StartContext context,
            DataFolder folder,
            MetadataStore metadata,
            Topics topics,
            TopicRegistry registry,
            ClusterStart cluster) {
        this.context = context;
        this.folder = folder;
        this.metadata = metadata;
        this.topics = topics;
        this.registry = registry;
        this.cluster = cluster;
        this.owner = context.threads.start("mini-kafka-schemas");
        this.formatsThread = context.threads.start("mini-kafka-formats"); // waits for the owner, so it ends first
        this.checksThread = context.threads.start("mini-kafka-checks"); // waits for that of the formats
    }

    void serve() {
        context.teardown.onClose("schemas", () -> {
            if (parts != null) {
                parts.schemas.close().join();
            }
        });
        context.dispatcher.withOnDemand(
                () -> parts().handlers(),
                ApiMethod.REGISTER_SCHEMA,
                ApiMethod.FIND_SCHEMA,
                ApiMethod.CHECK_SCHEMA,
                ApiMethod.CHECK_SCHEMA_IMPORT,
                ApiMethod.GET_SCHEMA,
                ApiMethod.LIST_SCHEMAS,
                ApiMethod.DELETE_SCHEMAS,
                ApiMethod.DESCRIBE_SUBJECTS,
                ApiMethod.ALTER_SUBJECTS,
                ApiMethod.DECODE_RECORDS,
                ApiMethod.ENCODE_RECORDS);
    }

    @Override
    public SchemaLookup get() {
        return parts().lookup;
    }

    Supplier<SchemaLeader> leader() {
        return new Supplier<>() { // a lambda would load the class of its result
            @Override
            public SchemaLeader get() {
                return parts().leader();
            }
        };
    }

    /** Without an earlier use, the first request loads the topic. */
    void elected(int leaderEpoch) {
        if (parts != null) {
            parts.schemas.elected(leaderEpoch);
        }
    }

    void deposed() {
        if (parts != null) {
            parts.schemas.deposed();
        }
    }

    private Parts parts() {
        if (parts == null) {
            synchronized (building) {
                if (parts == null) {
                    parts = new Parts();
                }
            }
        }
        return parts;
    }

    /** A class of its own, because the virtual machine loads the interfaces that a class converts to when it verifies it. */
    private final class Parts implements SchemaLeader {
        private static final Duration TIMEOUT = Duration.ofSeconds(5);

        final FormatsThread formats = new FormatsThread(formatsThread, checksThread);
        final PartitionLeaders leaders = new PartitionLeaders(context.config.brokerId(), metadata);
        final Peers peers = cluster == null ? null : cluster.newBulkPeers();
        final SchemaTopic topic;
        final Schemas schemas;
        final SchemaLookup lookup;

        Parts() {
            InternalTopicLogs logs = new InternalTopicLogs(
                    registry, leaders, TopicNames.SCHEMAS, context.clock, "Schemas cannot be registered or changed");
            Topics.Spec spec = new Topics.Spec(
                    TopicNames.SCHEMAS,
                    1,
                    context.config.offsetsReplicas(),
                    Map.of(),
                    List.of(),
                    Optional.of(TopicNames.SCHEMAS_ID));
            topic = new SchemaTopic(
                    logs,
                    cluster != null,
                    () -> topics.createInternal(spec),
                    () -> leaders.partitionCount(TopicNames.SCHEMAS) > 0 && !exists());
            schemas = new Schemas(
                    topic,
                    new BrokerAsHost(folder, metadata, owner),
                    context.threads.watch("thread of the schema registry", owner),
                    formats,
                    context.config.schemasMaxBytes());
            lookup = new SchemaLookup(this::ask, formats, System::nanoTime);
            context.metrics.with(new SchemaMetrics(schemas::stats, context.config.schemasMaxBytes()));
        }

        HandlerSet handlers() {
            return new SchemaHandlers(schemas, new RecordCodec(lookup, formats));
        }

        SchemaLeader leader() {
            return this;
        }

        private boolean exists() {
            return leaders.isTopic(TopicNames.SCHEMAS, TopicNames.SCHEMAS_ID);
        }

        /**
         * This broker may not have heard yet that another one has created {@code __schemas}. A topic that validates would then refuse a record for
         * good. So the question about a subject goes to the controller first, as an attempt to create it.
         */
        private CompletableFuture<GetSchema.Result> ask(GetSchema.Request request) {
            if (cluster == null || request.subject.isEmpty() || leaders.partitionCount(TopicNames.SCHEMAS) > 0) {
                return askLeader(request);
            }
            return topic.creation()
                    .get()
                    .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .thenCompose(created -> exists()
                            ? askLeader(request)
                            : CompletableFuture.failedFuture(BrokerException.ofElement(
                                    ErrorCode.COORDINATOR_NOT_AVAILABLE,
                                    "this broker has not got the metadata of __schemas yet")));
        }

        private CompletableFuture<GetSchema.Result> askLeader(GetSchema.Request request) {
            if (!exists()) {
                return CompletableFuture.failedFuture(BrokerException.ofElement(
                        request.subject.isEmpty() ? ErrorCode.SCHEMA_NOT_FOUND : ErrorCode.SUBJECT_NOT_FOUND,
                        "the registry has no schemas yet"));
            }
            return ask(
                    request,
                    here -> here.get(Access.BROKER, request).orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        }

        @Override
        public <R extends ApiMessage> CompletableFuture<R> ask(
                SchemaRequest<R> request, Function<Schemas, CompletableFuture<R>> here) {
            int leader = leaders.of(new TopicPartition(TopicNames.SCHEMAS, 0)).orElse(leaders.brokerId());
            return leader == leaders.brokerId() ? here.apply(schemas) : peers.ask(leader, request, TIMEOUT);
        }
    }
}

package io.minikafka.broker.feature.schema;

import io.minikafka.broker.cluster.Peers;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.AlterSubjects;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.DeleteSchemas;
import io.minikafka.common.api.DescribeSubjects;
import io.minikafka.common.api.GetSchema;
import io.minikafka.common.api.ListSchemas;
import io.minikafka.common.api.RegisterSchema;
import io.minikafka.common.api.SchemaRequest;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Sends the broker's own requests to the leader of {@code __schemas}, with all permissions. It is the only class of the registry that
 * other features may use.
 *
 * <p>Threads: any.
 */
public final class SchemaLeader {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Schemas schemas;
    private final SchemaTopic topic;
    private final PartitionLeaders leaders;
    private final Peers peers; // null for a single broker

    SchemaLeader(Schemas schemas, SchemaTopic topic, PartitionLeaders leaders, Peers peers) {
        this.schemas = schemas;
        this.topic = topic;
        this.leaders = leaders;
        this.peers = peers;
    }

    public CompletableFuture<RegisterSchema.Result> register(RegisterSchema.Request request) {
        return ask(request, here -> here.register(Access.BROKER, request).thenApply(RegisterSchema.Result::new));
    }

    public CompletableFuture<DeleteSchemas.Result> delete(DeleteSchemas.Request request) {
        return ask(request, here -> here.delete(Access.BROKER, request));
    }

    public CompletableFuture<ListSchemas.Result> list(ListSchemas.Request request) {
        return ask(request, here -> here.list(Access.BROKER, request));
    }

    public CompletableFuture<DescribeSubjects.Result> describe(DescribeSubjects.Request request) {
        return ask(request, here -> here.describe(Access.BROKER, request));
    }

    public CompletableFuture<AlterSubjects.Result> alter(AlterSubjects.Request request) {
        return ask(request, here -> here.alter(Access.BROKER, request).thenApply(AlterSubjects.Result::new));
    }

    /** Whether {@code __schemas} exists, and is not a topic that a user has created with that name. */
    static boolean exists(PartitionLeaders leaders) {
        return leaders.isTopic(TopicNames.SCHEMAS, TopicNames.SCHEMAS_ID);
    }

    /**
     * This broker may not have heard yet that another one has created {@code __schemas}. A topic that validates would then refuse a record for
     * good. So the question about a subject goes to the controller first, as an attempt to create it.
     */
    CompletableFuture<GetSchema.Result> get(GetSchema.Request request) {
        if (peers == null || request.subject.isEmpty() || leaders.partitionCount(TopicNames.SCHEMAS) > 0) {
            return askLeader(request);
        }
        return topic.creation()
                .get()
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .thenCompose(created -> exists(leaders)
                        ? askLeader(request)
                        : CompletableFuture.failedFuture(BrokerException.ofElement(
                                ErrorCode.COORDINATOR_NOT_AVAILABLE,
                                "this broker has not got the metadata of __schemas yet")));
    }

    private CompletableFuture<GetSchema.Result> askLeader(GetSchema.Request request) {
        if (!exists(leaders)) {
            return CompletableFuture.failedFuture(BrokerException.ofElement(
                    request.subject.isEmpty() ? ErrorCode.SCHEMA_NOT_FOUND : ErrorCode.SUBJECT_NOT_FOUND,
                    "the registry has no schemas yet"));
        }
        return ask(
                request, here -> here.get(Access.BROKER, request).orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
    }

    /** If this broker is the leader, or none is known, {@code here} serves the request. */
    private <R extends ApiMessage> CompletableFuture<R> ask(
            SchemaRequest<R> request, Function<Schemas, CompletableFuture<R>> here) {
        int leader = leaders.of(new TopicPartition(TopicNames.SCHEMAS, 0)).orElse(leaders.brokerId());
        return leader == leaders.brokerId() ? here.apply(schemas) : peers.ask(leader, request, TIMEOUT);
    }
}

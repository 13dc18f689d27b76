package io.minikafka.broker.records;

import io.minikafka.broker.filter.RecordSchemas;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.Topics;
import io.minikafka.broker.transaction.TransactionEntry;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The methods that write and read records: {@code produce}, {@code fetch}, {@code listOffsets}. */
public final class RecordHandlers implements HandlerSet {
    private final Topics topics;
    private final TopicRegistry registry;
    private final BatchWriter writer;
    private final TransactionEntry coordinator;
    private final RecordLimits limits;
    private final InstantSource clock;
    private Supplier<? extends RecordSchemas> schemas; // null without a registry
    private Handler<Fetch.Request, Fetch.Result> followers = (request, exchange) -> exchange.fail(
            new BrokerException(ErrorCode.INVALID_PARAMS, "params.replica is there; this broker is in no cluster"));

    /**
     * The limits of requests with records.
     *
     * @param autoCreateTopics whether a record for a topic that does not exist creates it
     * @param maxAnswerBytes the longest answer in JSON
     * @param responseCapacity the memory that is left for such answers now
     */
    public record RecordLimits(boolean autoCreateTopics, int maxAnswerBytes, LongSupplier responseCapacity) {}

    public RecordHandlers(
            Topics topics,
            TopicRegistry registry,
            BatchWriter writer,
            TransactionEntry coordinator,
            RecordLimits limits,
            InstantSource clock) {
        this.topics = topics;
        this.registry = registry;
        this.writer = writer;
        this.coordinator = coordinator;
        this.limits = limits;
        this.clock = clock;
    }

    /** In a cluster: serves the brokers that follow this one. */
    public RecordHandlers withFollowers(Handler<Fetch.Request, Fetch.Result> handler) {
        followers = handler;
        return this;
    }

    /** Searches decode records with these. */
    public RecordHandlers withSchemas(Supplier<? extends RecordSchemas> lookup) {
        schemas = lookup;
        return this;
    }

    @Override
    public void addTo(Dispatcher dispatcher) {
        JsonRecords json = new JsonRecords(limits.maxAnswerBytes(), limits.responseCapacity());
        dispatcher
                .with(
                        ApiMethod.PRODUCE,
                        new ProduceHandler(
                                topics,
                                registry,
                                new JsonBatches(registry, clock),
                                writer,
                                coordinator,
                                limits.autoCreateTopics()))
                .with(
                        ApiMethod.FETCH,
                        new FetchHandler(
                                registry, json, dispatcher.offload(), dispatcher.requests()::nanos, followers, schemas))
                .with(ApiMethod.LIST_OFFSETS, new ListOffsetsHandler(registry, dispatcher.offload()));
    }
}

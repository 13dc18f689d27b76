package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.each;
import static io.minikafka.broker.kafka.Messages.partitions;

import com.google.re2j.Pattern;
import io.minikafka.broker.group.model.ClientRegex;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.transaction.TransactionCoordinator;
import io.minikafka.broker.transaction.TransactionState;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.DescribeProducers;
import io.minikafka.common.api.DescribeTransactions;
import io.minikafka.common.error.BrokerException;
import io.minikafka.wire.message.DescribeProducersRequest;
import io.minikafka.wire.message.DescribeProducersResponse;
import io.minikafka.wire.message.DescribeProducersResponse.PartitionResponse;
import io.minikafka.wire.message.DescribeProducersResponse.ProducerState;
import io.minikafka.wire.message.DescribeProducersResponse.TopicResponse;
import io.minikafka.wire.message.DescribeTransactionsRequest;
import io.minikafka.wire.message.DescribeTransactionsResponse;
import io.minikafka.wire.message.DescribeTransactionsResponse.TopicData;
import io.minikafka.wire.message.ListTransactionsRequest;
import io.minikafka.wire.message.ListTransactionsResponse;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** ListTransactions, DescribeTransactions and DescribeProducers: what {@code kafka-transactions.sh} shows. */
record TransactionAdminApi(TransactionCoordinator coordinator) {
    private static final Set<String> STATES = Arrays.stream(TransactionState.values())
            .map(TransactionState::kafkaName)
            .collect(Collectors.toUnmodifiableSet());

    void addTo(KafkaHandlers handlers) {
        handlers.add(ListTransactionsRequest.API, this::list);
        handlers.add(DescribeTransactionsRequest.API, TransactionAdminApi::describe, TransactionAdminApi::notDescribed);
        handlers.add(
                DescribeProducersRequest.API,
                TransactionAdminApi::describeProducers,
                (request, call, failure) -> producers(request, partition -> call.setError(partition, failure)));
    }

    private static String kafkaName(String state) {
        return TransactionState.of(state).map(TransactionState::kafkaName).orElse("");
    }

    private void list(ListTransactionsRequest request, KafkaCall<ListTransactionsResponse> call) {
        Set<String> states = Set.copyOf(request.stateFilters);
        Set<Long> producerIds = Arrays.stream(request.producerIdFilters).boxed().collect(Collectors.toSet());
        Optional<Pattern> pattern = Optional.ofNullable(request.transactionalIdPattern)
                .filter(text -> !text.isEmpty())
                .map(ClientRegex::compile);
        pattern.ifPresent(any -> call.expectLongWork());
        call.replyOffloadedWith(coordinator.listElsewhere(call.client().access(), request.durationFilter), listed -> {
            ListTransactionsResponse answer = new ListTransactionsResponse();
            answer.unknownStateFilters = request.stateFilters.stream()
                    .filter(state -> !STATES.contains(state))
                    .toList();
            answer.transactionStates = listed.get().stream()
                    .filter(one ->
                            states.isEmpty() || states.contains(one.state().kafkaName()))
                    .filter(one -> producerIds.isEmpty()
                            || producerIds.contains(one.producer().producerId()))
                    .filter(one -> pattern.isEmpty() || pattern.get().matches(one.transactionalId()))
                    .map(one -> {
                        ListTransactionsResponse.TransactionState state =
                                new ListTransactionsResponse.TransactionState();
                        state.transactionalId = one.transactionalId();
                        state.producerId = one.producer().producerId();
                        state.transactionState = one.state().kafkaName();
                        return state;
                    })
                    .toList();
            return answer;
        });
    }

    private static void describe(DescribeTransactionsRequest request, KafkaCall<DescribeTransactionsResponse> call) {
        call.ask(
                ApiMethod.DESCRIBE_TRANSACTIONS,
                new DescribeTransactions.Request(request.transactionalIds),
                described -> new DescribeTransactionsResponse(described.transactions.stream()
                        .map(one -> described(one, call))
                        .toList()));
    }

    private static DescribeTransactionsResponse.TransactionState described(
            DescribeTransactions.Transaction transaction, KafkaCall<?> call) {
        DescribeTransactionsResponse.TransactionState state = new DescribeTransactionsResponse.TransactionState();
        state.errorCode = call.code(transaction.error);
        state.transactionalId = transaction.producer.transactionalId;
        state.transactionState = kafkaName(transaction.state);
        state.transactionTimeoutMs = transaction.transactionTimeoutMs;
        state.transactionStartTimeMs = transaction.startMs;
        state.producerId = transaction.producer.producerId;
        state.producerEpoch = (short) transaction.producer.producerEpoch;
        Map<String, List<TopicPartition>> byTopic = transaction.partitions.stream()
                .collect(Collectors.groupingBy(TopicPartition::topic, TreeMap::new, Collectors.toList()));
        state.topics = each(byTopic, TopicData::new, (name, partitions, topic) -> {
            topic.topic = name;
            topic.partitions =
                    partitions.stream().mapToInt(TopicPartition::partition).toArray();
        });
        return state;
    }

    private static DescribeTransactionsResponse notDescribed(
            DescribeTransactionsRequest request,
            KafkaCall<DescribeTransactionsResponse> call,
            BrokerException failure) {
        return new DescribeTransactionsResponse(
                each(request.transactionalIds, DescribeTransactionsResponse.TransactionState::new, (id, state) -> {
                    state.errorCode = call.code(failure.code());
                    state.transactionalId = id;
                }));
    }

    private static void describeProducers(DescribeProducersRequest request, KafkaCall<DescribeProducersResponse> call) {
        List<TopicPartition> asked = partitions(request.topics, topic -> topic.name, topic -> topic.partitionIndexes);
        call.ask(ApiMethod.DESCRIBE_PRODUCERS, new DescribeProducers.Request(asked), described -> {
            Iterator<DescribeProducers.Partition> next = described.partitions.iterator();
            return producers(request, partition -> setProducers(next.next(), partition, call));
        });
    }

    /** @param outcome completes the answer for each partition, in the order of the request */
    private static DescribeProducersResponse producers(
            DescribeProducersRequest request, Consumer<PartitionResponse> outcome) {
        return new DescribeProducersResponse(each(request.topics, TopicResponse::new, (asked, topic) -> {
            topic.name = asked.name;
            topic.partitions = each(asked.partitionIndexes, PartitionResponse::new, (index, partition) -> {
                partition.partitionIndex = index;
                outcome.accept(partition);
            });
        }));
    }

    private static void setProducers(
            DescribeProducers.Partition described, PartitionResponse answer, KafkaCall<?> call) {
        call.setError(answer, described.error);
        answer.activeProducers = each(described.producers, ProducerState::new, (producer, state) -> {
            state.producerId = producer.producerId;
            state.producerEpoch = producer.producerEpoch;
            state.lastSequence = producer.lastSequence;
            state.lastTimestamp = producer.lastBatchTimestamp;
            state.coordinatorEpoch = producer.coordinatorEpoch;
            state.currentTxnStartOffset = producer.currentTxnStartOffset;
        });
    }
}

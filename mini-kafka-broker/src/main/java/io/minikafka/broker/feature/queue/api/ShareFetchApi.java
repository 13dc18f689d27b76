package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.feature.queue.Delivery;
import io.minikafka.broker.feature.queue.FetchParams;
import io.minikafka.broker.feature.queue.Queues;
import io.minikafka.broker.feature.queue.api.ShareAcknowledgements.Batch;
import io.minikafka.broker.feature.queue.api.ShareSessions.Session;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.kafka.PartitionKey;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.ShareFetchRequest;
import io.minikafka.wire.message.ShareFetchResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** ShareFetch: applies the acknowledgements of a worker, and locks records of its session's partitions for it. */
record ShareFetchApi(TopicRegistry topics, Supplier<Queues> queues, ShareSessions sessions, LongSupplier nanos) {
    private static final byte BATCH_OPTIMIZED = 0;
    private static final byte RECORD_LIMIT = 1;

    /**
     * The longest delay of a response with an error. Clients fetch again at once after an error, so the response waits. The wait
     * is short, because the response may name a new leader.
     */
    private static final int MAX_WAIT_WITH_ERROR_MS = 100;

    void addTo(KafkaHandlers handlers) {
        handlers.add(ShareFetchRequest.API, this::serve);
    }

    private void serve(ShareFetchRequest request, KafkaCall<ShareFetchResponse> call) {
        ShareSessions.Member member = ShareSessions.Member.of(call.client(), request.groupId, request.memberId);
        Map<PartitionKey, List<Batch>> batches = batches(request);
        check(request, batches);
        try {
            Session session = request.shareSessionEpoch == ShareSessions.OPENING_EPOCH
                    ? sessions.open(member, call.client())
                    : sessions.next(member, request.shareSessionEpoch);
            ShareAcknowledgements acknowledgements = new ShareAcknowledgements(
                            session.worker.holder(), request.isRenewAck)
                    .of(batches, topics, call.client().access());
            if (request.shareSessionEpoch == ShareSessions.FINAL_EPOCH) {
                acknowledge(call, session, acknowledgements, new ShareFetchAnswer(call));
                session.end();
            } else {
                fetch(request, call, session, acknowledgements);
            }
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.SHARE_SESSION_LIMIT_REACHED) {
                throw e;
            }
            int waitMs = Math.min(request.maxWaitMs, MAX_WAIT_WITH_ERROR_MS);
            call.client().later(() -> call.fail(e), TimeUnit.MILLISECONDS.toNanos(waitMs));
        }
    }

    private static void check(ShareFetchRequest request, Map<PartitionKey, List<Batch>> batches) {
        String problem = "";
        if (request.shareSessionEpoch == ShareSessions.OPENING_EPOCH && !batches.isEmpty()) {
            problem = "acknowledgements in the request that opens a share session; allowed: in later ones";
        } else if (request.shareAcquireMode != BATCH_OPTIMIZED && request.shareAcquireMode != RECORD_LIMIT) {
            problem = "ShareAcquireMode " + request.shareAcquireMode + "; allowed: 0, 1";
        } else if (request.isRenewAck
                && (request.maxWaitMs | request.minBytes | request.maxBytes | request.maxRecords) != 0) {
            problem = "with IsRenewAck, MaxWaitMs, MinBytes, MaxBytes and MaxRecords have to be 0";
        }
        if (!problem.isEmpty()) {
            throw BrokerException.ofElement(ErrorCode.KAFKA_INVALID_REQUEST, problem);
        }
    }

    private void fetch(
            ShareFetchRequest request,
            KafkaCall<ShareFetchResponse> call,
            Session session,
            ShareAcknowledgements acknowledgements) {
        Client client = call.client();
        ShareFetchAnswer answer = new ShareFetchAnswer(call);
        List<PartitionKey> keys = session.update(named(request), forgotten(request));
        if (request.shareSessionEpoch == ShareSessions.OPENING_EPOCH) {
            keys.forEach(answer::include);
        }
        List<Partition> partitions = new ArrayList<>(keys.size());
        for (PartitionKey key : keys) {
            try {
                partitions.add(topics.partition(client.access(), AclOperation.READ, key.topicId(), key.partition()));
            } catch (BrokerException e) {
                answer.failed(key, e);
            }
        }
        int maxBytes = call.exchange().maxFetchBytes(request.maxBytes);
        if (partitions.isEmpty() || request.maxRecords <= 0 || maxBytes <= 0) {
            acknowledge(call, session, acknowledgements, answer);
            return;
        }
        FetchParams params = new FetchParams(
                partitions,
                Math.min(request.maxRecords, Queues.MAX_RECORDS),
                maxBytes,
                request.shareAcquireMode == BATCH_OPTIMIZED,
                request.shareAcquireMode == BATCH_OPTIMIZED ? Math.max(0, request.batchSize) : 0,
                partitions.size() < keys.size()
                        ? Math.min(request.maxWaitMs, MAX_WAIT_WITH_ERROR_MS)
                        : request.maxWaitMs);
        queues.get()
                .fetch(client, session.worker, acknowledgements.accepted(), params)
                .thenAccept(acquired -> {
                    try (Delivery delivery = acquired) {
                        call.exchange().waitedUntil(nanos.getAsLong());
                        acknowledgements.outcomes(delivery.acknowledged(), answer::acknowledged);
                        answer.reply(delivery);
                    }
                })
                .exceptionally(failure -> {
                    call.fail(BrokerException.of(failure));
                    return null;
                });
    }

    /** Answers without records, and without waiting for any. */
    private void acknowledge(
            KafkaCall<ShareFetchResponse> call,
            Session session,
            ShareAcknowledgements acknowledgements,
            ShareFetchAnswer answer) {
        call.replyWith(
                queues.get().acknowledge(call.client(), session.worker, acknowledgements.accepted()), outcomes -> {
                    acknowledgements.outcomes(outcomes, answer::acknowledged);
                    return answer.response(queues.get().lockMs(session.worker));
                });
    }

    private static List<PartitionKey> named(ShareFetchRequest request) {
        return request.topics.stream()
                .flatMap(topic ->
                        topic.partitions.stream().map(named -> PartitionKey.of(topic.topicId, named.partitionIndex)))
                .toList();
    }

    private static List<PartitionKey> forgotten(ShareFetchRequest request) {
        return request.forgottenTopicsData.stream()
                .flatMap(topic ->
                        Arrays.stream(topic.partitions).mapToObj(index -> PartitionKey.of(topic.topicId, index)))
                .toList();
    }

    private static Map<PartitionKey, List<Batch>> batches(ShareFetchRequest request) {
        Map<PartitionKey, List<Batch>> batches = new LinkedHashMap<>();
        for (var topic : request.topics) {
            for (var partition : topic.partitions) {
                for (var batch : partition.acknowledgementBatches) {
                    batches.computeIfAbsent(
                                    PartitionKey.of(topic.topicId, partition.partitionIndex), key -> new ArrayList<>())
                            .add(new Batch(batch.firstOffset, batch.lastOffset, batch.acknowledgeTypes));
                }
            }
        }
        return batches;
    }
}

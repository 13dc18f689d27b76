package io.minikafka.broker.feature.queue.api;

import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.feature.queue.Queues;
import io.minikafka.broker.feature.queue.api.ShareAcknowledgements.Batch;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.kafka.NamedLeaders;
import io.minikafka.broker.kafka.PartitionKey;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.CurrentLeader;
import io.minikafka.wire.message.ShareAcknowledgeRequest;
import io.minikafka.wire.message.ShareAcknowledgeResponse;
import io.minikafka.wire.message.ShareAcknowledgeResponse.PartitionData;
import io.minikafka.wire.message.ShareAcknowledgeResponse.ShareAcknowledgeTopicResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** ShareAcknowledge: acknowledgements without a fetch, and the usual end of a share session. */
record ShareAcknowledgeApi(TopicRegistry topics, Supplier<Queues> queues, ShareSessions sessions) {
    void addTo(KafkaHandlers handlers) {
        handlers.add(ShareAcknowledgeRequest.API, this::acknowledge);
    }

    private void acknowledge(ShareAcknowledgeRequest request, KafkaCall<ShareAcknowledgeResponse> call) {
        Client client = call.client();
        ShareSessions.Session session = sessions.next(
                ShareSessions.Member.of(client, request.groupId, request.memberId), request.shareSessionEpoch);
        try {
            ShareAcknowledgements all = new ShareAcknowledgements(session.worker.holder(), request.isRenewAck)
                    .of(batches(request), topics, client.access());
            call.replyWith(queues.get().acknowledge(client, session.worker, all.accepted()), outcomes -> {
                Answer answer = new Answer(call);
                all.outcomes(outcomes, answer::add);
                return answer.response(queues.get().lockMs(session.worker));
            });
        } finally {
            if (request.shareSessionEpoch == ShareSessions.FINAL_EPOCH) {
                session.end();
            }
        }
    }

    private static Map<PartitionKey, List<Batch>> batches(ShareAcknowledgeRequest request) {
        Map<PartitionKey, List<Batch>> batches = new LinkedHashMap<>();
        for (var topic : request.topics) {
            for (var partition : topic.partitions) {
                List<Batch> all = batches.computeIfAbsent(
                        PartitionKey.of(topic.topicId, partition.partitionIndex), key -> new ArrayList<>());
                partition.acknowledgementBatches.forEach(
                        batch -> all.add(new Batch(batch.firstOffset, batch.lastOffset, batch.acknowledgeTypes)));
            }
        }
        return batches;
    }

    private static final class Answer {
        private final KafkaCall<?> call;
        private final Map<UUID, List<PartitionData>> byTopic = new LinkedHashMap<>();
        private NamedLeaders leaders = NamedLeaders.NONE;

        Answer(KafkaCall<?> call) {
            this.call = call;
        }

        void add(PartitionKey key, Optional<BrokerException> outcome) {
            PartitionData data = new PartitionData();
            data.partitionIndex = key.partition();
            byTopic.computeIfAbsent(key.topicId(), id -> new ArrayList<>()).add(data);
            outcome.ifPresent(failure -> {
                call.setError(data, failure);
                Optional<CurrentLeader> leader = call.leaderIn(failure);
                data.currentLeader.leaderId = leader.map(named -> named.id).orElse(-1);
                data.currentLeader.leaderEpoch =
                        leader.map(named -> named.leaderEpoch).orElse(-1);
                leaders = leader.map(leaders::with).orElse(leaders);
            });
        }

        ShareAcknowledgeResponse response(int lockMs) {
            ShareAcknowledgeResponse response = new ShareAcknowledgeResponse();
            response.acquisitionLockTimeoutMs = lockMs;
            response.responses = each(byTopic, ShareAcknowledgeTopicResponse::new, (id, partitions, topic) -> {
                topic.topicId = id;
                topic.partitions = partitions;
            });
            response.nodeEndpoints =
                    leaders.endpoints(ShareAcknowledgeResponse.NodeEndpoint::new, (named, endpoint) -> {
                        endpoint.nodeId = named.id;
                        endpoint.host = named.host;
                        endpoint.port = named.port;
                    });
            return response;
        }
    }
}

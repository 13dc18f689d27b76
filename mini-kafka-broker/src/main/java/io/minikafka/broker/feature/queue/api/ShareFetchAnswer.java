package io.minikafka.broker.feature.queue.api;

import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.feature.queue.Delivery;
import io.minikafka.broker.feature.queue.core.Acquired;
import io.minikafka.broker.kafka.KafkaApi;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaErrors;
import io.minikafka.broker.kafka.NamedLeaders;
import io.minikafka.broker.kafka.PartitionKey;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.CurrentLeader;
import io.minikafka.wire.Records;
import io.minikafka.wire.message.ShareFetchResponse;
import io.minikafka.wire.message.ShareFetchResponse.AcquiredRecords;
import io.minikafka.wire.message.ShareFetchResponse.PartitionData;
import io.minikafka.wire.message.ShareFetchResponse.ShareFetchableTopicResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Collects the response to one ShareFetch. It names the partitions that have records, an error or acknowledgements, and all
 * partitions of a session that begins. Threads: one at a time.
 */
final class ShareFetchAnswer {
    private final KafkaCall<ShareFetchResponse> call;
    private final Map<UUID, Map<Integer, PartitionData>> byTopic = new LinkedHashMap<>();
    private NamedLeaders leaders = NamedLeaders.NONE;

    /** The records of the part with this index in the delivery. */
    private record PartRecords(int index, int sizeInBytes) implements Records {}

    ShareFetchAnswer(KafkaCall<ShareFetchResponse> call) {
        this.call = call;
    }

    /** The response names the partition even if it has no records. */
    void include(PartitionKey key) {
        data(key);
    }

    /** The partition cannot be read. */
    void failed(PartitionKey key, BrokerException failure) {
        PartitionData data = data(key);
        call.setError(data, failure);
        nameLeader(data, failure);
    }

    void acknowledged(PartitionKey key, Optional<BrokerException> outcome) {
        PartitionData data = data(key);
        outcome.ifPresent(failure -> {
            data.acknowledgeErrorCode = call.codeAsIn(KafkaApi.SHARE_ACKNOWLEDGE, failure.code());
            data.acknowledgeErrorMessage = failure.getMessage();
            if (data.errorCode == KafkaErrors.NONE) {
                nameLeader(data, failure);
            }
        });
    }

    /** Without -1, a client would take broker 0 for the leader. */
    private void nameLeader(PartitionData data, BrokerException failure) {
        Optional<CurrentLeader> leader = call.leaderIn(failure);
        data.currentLeader.leaderId = leader.map(named -> named.id).orElse(-1);
        data.currentLeader.leaderEpoch = leader.map(named -> named.leaderEpoch).orElse(-1);
        leaders = leader.map(leaders::with).orElse(leaders);
    }

    /** Answers the request with all that was added, and with the records and failures of the delivery. */
    void reply(Delivery delivery) {
        delivery.failures().forEach((partition, failure) -> failed(PartitionKey.of(partition), failure));
        for (int index = 0; index < delivery.parts().size(); index++) {
            Delivery.Part part = delivery.parts().get(index);
            PartitionData data = data(PartitionKey.of(part.partition()));
            data.records = new PartRecords(index, part.region().sizeInBytes());
            data.acquiredRecords =
                    part.named().stream().map(ShareFetchAnswer::acquired).toList();
        }
        ShareFetchResponse response = response(delivery.lockMs());
        List<LogRegion> ofParts = delivery.send();
        List<LogRegion> inOrder = new ArrayList<>(ofParts.size());
        for (ShareFetchableTopicResponse topic : response.responses) {
            for (PartitionData data : topic.partitions) {
                if (data.records instanceof PartRecords records) {
                    inOrder.add(ofParts.get(records.index));
                }
            }
        }
        call.exchange().reply(response, inOrder);
    }

    ShareFetchResponse response(int lockMs) {
        ShareFetchResponse response = new ShareFetchResponse();
        response.acquisitionLockTimeoutMs = lockMs;
        response.responses = each(byTopic, ShareFetchableTopicResponse::new, (id, partitions, topic) -> {
            topic.topicId = id;
            topic.partitions = List.copyOf(partitions.values());
        });
        response.nodeEndpoints = leaders.endpoints(ShareFetchResponse.NodeEndpoint::new, (named, endpoint) -> {
            endpoint.nodeId = named.id;
            endpoint.host = named.host;
            endpoint.port = named.port;
        });
        return response;
    }

    private PartitionData data(PartitionKey key) {
        PartitionData data = byTopic.computeIfAbsent(key.topicId(), id -> new LinkedHashMap<>())
                .computeIfAbsent(key.partition(), index -> new PartitionData());
        data.partitionIndex = key.partition();
        return data;
    }

    private static AcquiredRecords acquired(Acquired.Range range) {
        AcquiredRecords acquired = new AcquiredRecords();
        acquired.firstOffset = range.first();
        acquired.lastOffset = range.last();
        acquired.deliveryCount = (short) range.deliveryCount();
        return acquired;
    }
}

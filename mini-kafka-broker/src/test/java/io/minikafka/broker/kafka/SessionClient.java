package io.minikafka.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.security.Access;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.wire.message.FetchRequest;
import io.minikafka.wire.message.FetchResponse;
import io.minikafka.wire.message.FetchResponse.FetchableTopicResponse;
import io.minikafka.wire.message.FetchResponse.PartitionData;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A client that fetches with a session, as Kafka's clients do, and knows only what it was told. */
final class SessionClient {
    /** What the last answer that named a partition said. */
    record Told(int error, long highWatermark, long logStartOffset) {}

    final Map<PartitionKey, Long> offsets = new LinkedHashMap<>(); // of the partitions that it wants, where it goes on
    final Map<PartitionKey, Told> told = new HashMap<>();
    final FetchSession session = new FetchSession(new SessionBudget());
    private final ServedTopics topics;
    private final Map<PartitionKey, Long> asked = new LinkedHashMap<>(); // what the broker knows of it
    private int sessionId;
    private int epoch;
    private int lastSessionId;

    SessionClient(ServedTopics topics) {
        this.topics = topics;
    }

    /** The next fetch opens a new session. */
    void startAnew() {
        epoch = 0;
        asked.clear();
        told.clear();
    }

    /**
     * Continues after the records that it gets. Returns the partitions in the answer, with the sizes of their records.
     */
    Map<PartitionKey, Integer> fetch(int maxBytes, int maxPartitionBytes) {
        Map<PartitionKey, Long> changed = new LinkedHashMap<>(offsets);
        changed.entrySet().removeAll(asked.entrySet());
        List<PartitionKey> forgotten = new ArrayList<>(asked.keySet());
        forgotten.removeAll(offsets.keySet());
        forgotten.forEach(told::remove);
        FetchRequest request = FetchRequests.of(sessionId, epoch, changed, forgotten, maxPartitionBytes);
        asked.clear();
        asked.putAll(offsets);

        session.update(request, 13, () -> ++lastSessionId);
        try (FetchedPartitions fetched = FetchedPartitions.of(
                session, topics.registry, Access.BROKER, maxBytes, KafkaErrors::code, BrokerException::currentLeader)) {
            FetchResponse response = fetched.response();
            assertThat(response.sessionId).isEqualTo(lastSessionId);
            sessionId = response.sessionId;
            epoch++;
            return take(response, fetched.send());
        }
    }

    private Map<PartitionKey, Integer> take(FetchResponse response, List<LogRegion> regions) {
        Map<PartitionKey, Integer> named = new LinkedHashMap<>();
        int region = 0;
        for (FetchableTopicResponse topic : response.responses) {
            for (PartitionData data : topic.partitions) {
                PartitionKey key = new PartitionKey(topic.topicId, topic.topic, data.partitionIndex);
                int size = data.records == null ? 0 : data.records.sizeInBytes();
                assertThat(named.put(key, size)).as("%s is named once", key).isNull();
                assertThat(data.errorCode != 0
                                || size > 0
                                || !new Told(0, data.highWatermark, data.logStartOffset).equals(told.get(key)))
                        .as("%s has news", key)
                        .isTrue();
                told.put(key, new Told(data.errorCode, data.highWatermark, data.logStartOffset));
                if (size > 0) {
                    try (LogRegion records = regions.get(region)) {
                        offsets.put(key, endOf(records.readFully(), offsets.get(key)));
                    }
                    region++;
                }
            }
        }
        assertThat(region).isEqualTo(regions.size());
        return named;
    }

    /** Where records end that were read from {@code offset} on. */
    private static long endOf(ByteBuffer records, long offset) {
        long next = offset;
        for (int at = 0; at < records.limit(); ) {
            RecordBatch batch = RecordBatch.at(records, at);
            assertThat(next).isBetween(batch.baseOffset(), batch.lastOffset());
            next = batch.nextOffset();
            at += batch.sizeInBytes();
        }
        return next;
    }
}

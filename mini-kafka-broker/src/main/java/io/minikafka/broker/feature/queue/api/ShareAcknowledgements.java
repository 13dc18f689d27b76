package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.feature.queue.Acknowledgements;
import io.minikafka.broker.feature.queue.Queues;
import io.minikafka.broker.feature.queue.core.AcknowledgeType;
import io.minikafka.broker.feature.queue.core.Acknowledgement;
import io.minikafka.broker.kafka.PartitionKey;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The acknowledgements of a ShareFetch or a ShareAcknowledge. Those of one partition are refused together. */
final class ShareAcknowledgements {
    private static final AcknowledgeType[] TYPES = AcknowledgeType.values();

    private final Map<PartitionKey, Optional<BrokerException>> decided = new LinkedHashMap<>(); // without the queues
    private final List<Acknowledgements> accepted = new ArrayList<>();
    private final long holder;
    private final boolean renews;
    private int rangeCount;

    /** @param types one for all offsets, or one for each */
    @SuppressWarnings("ArrayRecordComponent") // as in the request; never compared or changed
    record Batch(long first, long last, byte[] types) {}

    /** @param renews whether the request says that it renews locks */
    ShareAcknowledgements(long holder, boolean renews) {
        this.holder = holder;
        this.renews = renews;
    }

    /** Checks and translates the batches of each partition. */
    ShareAcknowledgements of(Map<PartitionKey, List<Batch>> batches, TopicRegistry topics, Access access) {
        batches.forEach((key, ofPartition) -> {
            try {
                Partition partition = topics.partition(access, AclOperation.READ, key.topicId(), key.partition());
                if (ofPartition.isEmpty()) {
                    decided.put(key, Optional.empty());
                } else {
                    accepted.add(new Acknowledgements(partition, ranges(ofPartition)));
                }
            } catch (BrokerException e) {
                decided.put(key, Optional.of(e));
            }
        });
        return this;
    }

    /** One range for each run of equal types. */
    private List<Acknowledgement> ranges(List<Batch> batches) {
        List<Acknowledgement> ranges = new ArrayList<>();
        long previous = -1;
        for (Batch batch : batches) {
            check(batch, previous);
            previous = batch.last;
            int start = 0;
            for (int end = 1; end <= batch.types.length; end++) {
                boolean isLast = end == batch.types.length;
                if (isLast || batch.types[end] != batch.types[start]) {
                    ranges.add(range(
                            batch.first + start, isLast ? batch.last : batch.first + end - 1, batch.types[start]));
                    start = end;
                }
            }
        }
        return ranges;
    }

    private static void check(Batch batch, long previous) {
        if (batch.first <= previous || batch.last < batch.first) {
            throw invalid("acknowledgements for offsets " + batch.first + " to " + batch.last
                    + "; allowed: ascending offsets after " + previous);
        }
        if (batch.types.length != 1 && batch.types.length - 1 != batch.last - batch.first) {
            throw invalid(batch.types.length + " acknowledgement types for offsets " + batch.first + " to " + batch.last
                    + "; allowed: one, or one for each offset");
        }
    }

    private Acknowledgement range(long first, long last, byte type) {
        if (type < 0 || type >= TYPES.length || (TYPES[type] == AcknowledgeType.RENEW && !renews)) {
            throw invalid("acknowledgement type " + type + "; allowed: 0 to 3, and 4 with IsRenewAck");
        }
        if (++rangeCount > Queues.MAX_RECORDS) {
            throw invalid("too many ranges of acknowledgements; allowed in a request: " + Queues.MAX_RECORDS);
        }
        return Acknowledgement.of(first, last, TYPES[type], holder);
    }

    private static BrokerException invalid(String message) {
        return BrokerException.ofElement(ErrorCode.KAFKA_INVALID_REQUEST, message);
    }

    /** The acknowledgements that have passed the checks, for the queues to apply. */
    List<Acknowledgements> accepted() {
        return accepted;
    }

    /**
     * Tells the outcome for each partition of the request.
     *
     * @param ofAccepted in the order of {@link #accepted}
     */
    void outcomes(List<Optional<BrokerException>> ofAccepted, BiConsumer<PartitionKey, Optional<BrokerException>> to) {
        decided.forEach(to);
        for (int i = 0; i < accepted.size(); i++) {
            to.accept(PartitionKey.of(accepted.get(i).partition()), ofAccepted.get(i));
        }
    }
}

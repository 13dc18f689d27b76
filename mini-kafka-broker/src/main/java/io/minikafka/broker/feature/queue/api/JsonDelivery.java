package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.feature.queue.Delivery;
import io.minikafka.broker.feature.queue.core.AcknowledgeType;
import io.minikafka.broker.feature.queue.core.Acknowledgement;
import io.minikafka.broker.feature.queue.core.Acquired;
import io.minikafka.broker.records.JsonBudget;
import io.minikafka.broker.records.JsonRecords;
import io.minikafka.broker.request.YieldException;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.api.JsonRecord;
import io.minikafka.common.api.Receive;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/**
 * The locked records of one partition in JSON, as many as fit into the response.
 *
 * @param end the locked offsets from here on go back to the queue
 * @param error why not even the first record could be read
 */
record JsonDelivery(Delivery.Part part, List<JsonRecord> records, long end, Optional<BrokerException> error) {
    /**
     * A record that JSON cannot carry stays locked, and so fails when its lock ends. Otherwise it would come first for ever, and
     * hide all others.
     *
     * @throws YieldException if it would take long
     */
    static JsonDelivery read(Delivery.Part part, JsonRecords json, JsonBudget budget) {
        TreeMap<Long, Acquired.Range> byLast = new TreeMap<>();
        part.ranges().forEach(range -> byLast.put(range.last(), range));
        LongUnaryOperator wanted = from -> {
            Map.Entry<Long, Acquired.Range> next = byLast.ceilingEntry(from);
            return next == null
                    ? Long.MAX_VALUE
                    : Math.max(from, next.getValue().first());
        };
        try {
            budget.read(part.region().sizeInBytes());
            JsonRecords.Page page = json.read(part.region(), wanted, IsolationLevel.READ_UNCOMMITTED, budget);
            List<JsonRecord> records = page.records();
            long afterLast = records.isEmpty() ? 0 : records.get(records.size() - 1).offset + 1;
            return new JsonDelivery(part, records, Math.max(page.nextOffset(), afterLast), Optional.empty());
        } catch (BrokerException e) {
            long first = part.ranges().get(0).first();
            return new JsonDelivery(
                    part, List.of(), e.code() == ErrorCode.KAFKA_STORAGE_ERROR ? first : first + 1, Optional.of(e));
        }
    }

    /** Adds the records to {@code deliveries}, and returns the offsets before the end at which compaction has left none. */
    List<Acknowledgement> addTo(List<Receive.Delivery> deliveries, long lock) {
        Partition partition = part.partition();
        List<Acknowledgement> gaps = new ArrayList<>();
        int index = 0;
        for (Acquired.Range range : part.ranges()) {
            long next = range.first();
            for (; index < records.size() && records.get(index).offset <= range.last(); index++) {
                JsonRecord record = records.get(index);
                Receipt receipt =
                        new Receipt(partition.topicUuid(), partition.id().partition(), record.offset, lock);
                deliveries.add(new Receive.Delivery(partition.id(), record, range.deliveryCount(), receipt.text()));
                addGap(gaps, next, record.offset - 1, lock);
                next = record.offset + 1;
            }
            addGap(gaps, next, Math.min(range.last(), end - 1), lock);
        }
        return gaps;
    }

    private void addGap(List<Acknowledgement> gaps, long first, long last, long lock) {
        if (first <= last && error.isEmpty()) {
            gaps.add(Acknowledgement.of(first, last, AcknowledgeType.GAP, lock));
        }
    }
}

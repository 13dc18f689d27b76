package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.QueueCount;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;

/** The records of one partition of a queue, by their state. Each count is a field of its own in JSON. */
public abstract class QueueCounts implements ApiMessage {
    private final Map<QueueCount, Long> counts;

    QueueCounts(Map<QueueCount, Long> counts) {
        this.counts = Map.copyOf(counts);
    }

    public final long count(QueueCount count) {
        return counts.getOrDefault(count, 0L);
    }

    static Map<QueueCount, Long> readCounts(JsonObject in) {
        Map<QueueCount, Long> counts = new EnumMap<>(QueueCount.class);
        for (QueueCount count : QueueCount.values()) {
            counts.put(count, in.int64(count.wireName(), Long.MIN_VALUE, Long.MAX_VALUE, 0));
        }
        return counts;
    }

    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        for (QueueCount count : QueueCount.values()) {
            out.writeNumberField(count.wireName(), count(count));
        }
    }
}

package io.minikafka.cli.queues;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.OffsetRanges;
import io.minikafka.common.RedrivePosition;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The dead letters that a command is to settle, with one part for each partition of the dead-letter topic, in their order. */
record LetterPlan(List<Part> parts) {
    /**
     * @param position what was settled when the partition was read
     * @param end how far it was read
     * @param goal the position when {@code chosen} are settled too
     */
    record Part(
            TopicPartition partition, RedrivePosition position, long end, OffsetRanges chosen, RedrivePosition goal) {}

    long size() {
        return parts.stream().mapToLong(part -> part.chosen.size()).sum();
    }

    /** Writes the field {@code places}. */
    void writePlaces(JsonGenerator out) throws IOException {
        out.writeArrayFieldStart("places");
        for (Part part : parts) {
            for (long offset : part.chosen.stream().toArray()) {
                out.writeString(new LetterPlace(part.partition.partition(), offset).toString());
            }
        }
        out.writeEndArray();
    }

    /** The positions that the plan changes. */
    Map<TopicPartition, RedrivePosition> goals() {
        Map<TopicPartition, RedrivePosition> goals = new HashMap<>();
        parts.stream()
                .filter(part -> !part.goal.equals(part.position))
                .forEach(part -> goals.put(part.partition, part.goal));
        return goals;
    }
}

package io.minikafka.cli.topics;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.admin.TopicDescription;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeHolds;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** What holds the oldest record of each partition whose leader has said so. */
record OldestRecords(Map<Integer, List<DescribeHolds.Holder>> byPartition) {
    private static final int PARTITIONS_PER_REQUEST = 5_000;

    static OldestRecords of(Session session, TopicDescription topic) {
        Map<Integer, List<DescribeHolds.Holder>> found = new HashMap<>();
        try {
            topic.partitions().stream()
                    .map(one -> new TopicPartition(topic.name(), one.partition()))
                    .gather(Gatherers.windowFixed(PARTITIONS_PER_REQUEST))
                    .flatMap(some -> session.call(new DescribeHolds.Request(some)).partitions.stream())
                    .filter(one -> one.error.isEmpty())
                    .forEach(one -> found.put(one.partition.partition(), one.heldBy));
        } catch (CliException e) {
            if (!e.hasCode(ErrorCode.METHOD_NOT_FOUND)) { // the previous release
                throw e;
            }
        }
        return new OldestRecords(found);
    }

    String text(int partition) {
        List<DescribeHolds.Holder> holders = byPartition.getOrDefault(partition, List.of());
        return holders.isEmpty()
                ? "-"
                : holders.stream().map(OldestRecords::text).collect(Collectors.joining(", "));
    }

    private static String text(DescribeHolds.Holder holder) {
        String group = holder.groupId.map(SafeText::of).orElse("(hidden)");
        return switch (holder.reason) {
            case "queue", "group" -> holder.reason + " " + group;
            case "deadJob" -> "dead job of " + group;
            case "transaction" -> "open transaction";
            case "paused" -> "deletion.paused";
            case "unlimited" -> "unlimited retention";
            case "unknown" -> "a group coordinator that does not answer";
            default -> holder.reason;
        };
    }

    void write(JsonGenerator out, int partition) throws IOException {
        if (byPartition.containsKey(partition)) {
            Json.writeObjects(
                    out, "heldBy", byPartition.get(partition), (fields, holder) -> holder.writeFields(fields));
        }
    }
}

package io.minikafka.it.ledger;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads partitions from their start to their end with the method {@code fetch}, past open transactions. */
final class Logs {
    private static final int MAX_FETCHES = 1000;

    private Logs() {}

    record Stored(String key, String value, long timestampMs, Map<String, String> headers, boolean isCommitted) {}

    /** What one partition has, by offset. */
    static final class Log {
        final Map<Long, Stored> records = new TreeMap<>();
        long start;
        long stableEnd;
        long end;
        private long next;
    }

    static Map<Partition, Log> read(Site site, List<Partition> partitions) {
        Map<Partition, Log> logs = new LinkedHashMap<>();
        for (Partition partition : partitions) {
            logs.computeIfAbsent(partition, _ -> new Log()).next = partition.start;
        }
        List<Partition> rest = partitions;
        for (int round = 0; !rest.isEmpty(); round++) {
            Violation.unless(round < MAX_FETCHES, "a partition cannot be read to its end", rest);
            List<Map<String, ?>> places = new ArrayList<>();
            for (Partition each : rest) {
                places.add(Map.of("topic", each.topic.name, "partition", each.number, "offset", logs.get(each).next));
            }
            JsonNode answers = site.rpc(
                            "fetch",
                            Map.of(
                                    "partitions",
                                    places,
                                    "format",
                                    "json",
                                    "search",
                                    "r", // matches every value, and makes the answer say where to go on
                                    "maxWaitMs",
                                    0,
                                    "isolationLevel",
                                    "read_uncommitted"))
                    .get("partitions");
            for (int i = 0; i < rest.size(); i++) {
                if (!isBeingCreated(rest.get(i), answers.get(i))) {
                    take(answers.get(i), logs.get(rest.get(i)));
                }
            }
            rest = rest.stream()
                    .filter(partition -> logs.get(partition).next < logs.get(partition).end)
                    .toList();
        }
        return logs;
    }

    /** The broker may list a dead-letter topic that it is still creating. Such a topic has no records yet. */
    private static boolean isBeingCreated(Partition partition, JsonNode answer) {
        return partition.topic.isForDeadLetters()
                && partition.end == 0
                && answer.at("/error/data/error").asText().equals("UNKNOWN_TOPIC_OR_PARTITION");
    }

    private static void take(JsonNode answer, Log log) {
        log.start = answer.get("logStartOffset").asLong();
        log.stableEnd = answer.get("lastStableOffset").asLong();
        log.end = answer.get("highWatermark").asLong();
        if (log.next < log.start) {
            log.next = log.start;
            return;
        }
        Violation.unless(!answer.has("error"), "a partition cannot be read", answer);
        for (JsonNode record : answer.path("records")) {
            Map<String, String> headers = new HashMap<>();
            record.path("headers")
                    .forEach(header -> headers.put(
                            header.get("key").asText(), header.get("value").asText()));
            log.records.put(
                    record.get("offset").asLong(),
                    new Stored(
                            record.get("key").asText(),
                            record.get("value").asText(),
                            record.get("timestamp").asLong(),
                            headers,
                            !record.has("transaction")));
        }
        log.next = answer.path("nextOffset").asLong(log.next);
    }
}

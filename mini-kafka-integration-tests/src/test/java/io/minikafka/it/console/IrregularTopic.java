package io.minikafka.it.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawHttp;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Fills a topic with unordered timestamps, transactions, gaps, and partitions of very different lengths. */
final class IrregularTopic {
    private static final int RECORDS = 700;
    private static final long BASE_MS = 1_700_000_000_000L;

    private final Rpc rpc;
    private final String name;
    private final Random random;
    private final List<Map<String, Object>> openTransactions = new ArrayList<>();

    /** A record, as a plain read of the topic has it. */
    record Stored(int partition, long offset, long timestamp, String value) {
        String id() {
            return partition + ":" + offset;
        }
    }

    IrregularTopic(Rpc rpc, String name, Random random) {
        this.rpc = rpc;
        this.name = name;
        this.random = random;
    }

    void fill(int partitions) {
        rpc.call(
                "createTopics",
                "{'topics':[{'name':'" + name + "','partitions':" + partitions + ",'configs':{'retention.ms':'-1'}}]}");
        for (int written = 0; written < RECORDS; ) {
            int partition = random.nextBoolean() ? 0 : random.nextInt(partitions);
            List<Map<String, Object>> records = records(written, 1 + random.nextInt(15));
            written += records.size();
            Map<String, Object> element =
                    new HashMap<>(Map.of("topic", name, "partition", partition, "records", records));
            if (random.nextInt(5) == 0) {
                inTransaction(element, name + written, written < RECORDS - 100);
            } else {
                rpc.call("produce", Map.of("partitions", List.of(element)));
            }
        }
        rpc.call(
                "deleteRecords",
                "{'partitions':[{'topic':'" + name + "','partition':0,'offset':" + random.nextInt(20) + "}]}");
    }

    private List<Map<String, Object>> records(int first, int count) {
        List<Map<String, Object>> records = new ArrayList<>();
        for (int i = first; i < first + count; i++) {
            long timestamp = BASE_MS + 1000L * (random.nextInt(4) == 0 ? random.nextInt(RECORDS) : i / 3 * 3);
            String padding = random.nextInt(100) == 0 ? "x".repeat(50_000) : "";
            records.add(Map.of(
                    "timestamp", timestamp, "value", (random.nextInt(4) == 0 ? "hay " : "needle ") + i + padding));
        }
        return records;
    }

    /** The marker of a transaction that ends leaves a gap in the offsets. */
    private void inTransaction(Map<String, Object> element, String id, boolean ends) {
        JsonNode ids = rpc.call("initProducerId", Map.of("transactionalId", id, "transactionTimeoutMs", 900_000));
        Map<String, Object> producer = Map.of(
                "transactionalId", id, "producerId", ids.get("producerId"), "producerEpoch", ids.get("producerEpoch"));
        element.put("baseSequence", 0);
        rpc.call("produce", with(producer, "partitions", List.of(element)));
        if (ends) {
            rpc.call("endTxn", with(producer, "committed", random.nextBoolean()));
        } else {
            openTransactions.add(producer);
        }
    }

    /** Nothing reads committed records to the end before that. */
    void endTransactions() {
        openTransactions.forEach(producer -> rpc.call("endTxn", with(producer, "committed", random.nextBoolean())));
        openTransactions.clear();
    }

    private static Map<String, Object> with(Map<String, Object> fields, String name, Object value) {
        Map<String, Object> all = new HashMap<>(fields);
        all.put(name, value);
        return all;
    }

    /** Each partition in the order of its offsets. */
    List<Stored> read(InetSocketAddress broker, String isolation) throws IOException {
        List<Stored> all = new ArrayList<>();
        try (RawHttp http = new RawHttp(broker)) {
            http.send(http.head("GET", "/topics/" + name + "/stream?from=earliest&follow=false&isolation=" + isolation)
                    + "\r\n");
            http.readHead();
            for (RawHttp.Event event = http.readEvent(); !"end".equals(event.type()); event = http.readEvent()) {
                if (event.type().isEmpty() && !event.data().isEmpty()) {
                    JsonNode r = event.json();
                    all.add(new Stored(
                            r.get("partition").asInt(),
                            r.get("offset").asLong(),
                            r.get("timestamp").asLong(),
                            r.get("value").asText()));
                }
            }
        }
        return all;
    }
}

package io.minikafka.benchmarks.report;

import io.minikafka.benchmarks.result.Results;
import java.util.List;
import java.util.Optional;

/** A result that the chart shows. */
record Headline(String title, String benchmark, String metric) {
    static final Headline PRODUCED = new Headline("Writing with each system's own client", "produce-all", "records/s");
    static final Headline CONSUMED = new Headline("Reading with each system's own client", "consume-100", "records/s");
    static final Headline LATENCY = new Headline("Median end-to-end latency", "latency-e2e", "p50");
    static final Headline WRITTEN = new Headline("Writing with Kafka's client", "kafka-keyed-200", "records/s");
    static final Headline SYNCED = new Headline("The same, synced to disk", "kafka-keyed-synced", "records/s");
    static final Headline DRAINED = new Headline("Queue with 8 workers", "queue-drain", "records/s");
    static final Headline REPLAY =
            new Headline("p99 of the delay during a replay", "slow-disk-replay", "p99 beside a replay");
    static final Headline RECEIPT =
            new Headline("Median latency 10 s after the start", "send-to-receipt", "p50 after 10 s");
    static final Headline START = new Headline("Start to the first acknowledged record", "start", "cold");
    static final Headline MEMORY = new Headline("Memory of an idle broker", "memory", "idle");

    static final List<Headline> ALL =
            List.of(PRODUCED, CONSUMED, LATENCY, WRITTEN, SYNCED, DRAINED, REPLAY, START, MEMORY, RECEIPT);

    /** Empty if it was not measured. */
    Optional<Row> in(Results results) {
        return Optional.ofNullable(results.entries().get(benchmark)).stream()
                .flatMap(entry -> entry.measurements().stream())
                .filter(measurement -> measurement.metric().name().equals(metric))
                .map(Row::new)
                .findFirst();
    }
}

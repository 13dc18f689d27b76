package io.minikafka.benchmarks.report;

import io.minikafka.benchmarks.result.Results;
import java.util.List;
import java.util.Optional;

/** A result that the chart shows. */
record Headline(String title, String benchmark, String metric) {
    static final Headline PRODUCED = new Headline("Writing with each system's own client", "produce-all", "records/s");
    static final Headline CONSUMED = new Headline("Reading with each system's own client", "consume-100", "records/s");
    static final Headline WRITTEN =
            new Headline("Writing with Kafka's client", "local-disk", "a stream to 200 partitions");
    static final Headline SIXTEEN = new Headline("16 producers that wait", "local-disk", "16 producers that wait");
    static final Headline ONE = new Headline("One producer that waits", "local-disk", "one producer that waits");
    static final Headline ONE_IN_CLOUD = new Headline("The same on a cloud volume", "cloud-disk", ONE.metric);
    static final Headline STREAM_IN_CLOUD =
            new Headline("One partition on a cloud volume", "cloud-disk", "a stream to 1 partition");
    static final Headline DRAINED = new Headline("Queue with 8 workers", "queue-drain", "records/s");
    static final Headline REPLAY =
            new Headline("p99 of the delay during a replay", "slow-disk-replay", "p99 beside a replay");
    static final Headline RECEIPT =
            new Headline("Median latency 10 s after the start", "send-to-receipt", "p50 after 10 s");
    static final Headline START = new Headline("Start to the first acknowledged record", "start", "cold");
    static final Headline MEMORY = new Headline("Memory of an idle broker", "memory", "idle");

    static final List<Headline> ALL = List.of(
            PRODUCED,
            CONSUMED,
            WRITTEN,
            SIXTEEN,
            ONE,
            ONE_IN_CLOUD,
            STREAM_IN_CLOUD,
            DRAINED,
            REPLAY,
            START,
            MEMORY,
            RECEIPT);

    /** Empty if it was not measured. */
    Optional<Row> in(Results results) {
        return Optional.ofNullable(results.entries().get(benchmark)).stream()
                .flatMap(entry -> entry.measurements().stream())
                .filter(measurement -> measurement.metric().name().equals(metric))
                .map(Row::new)
                .findFirst();
    }
}

package io.minikafka.broker.metrics;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.stats.TopicTraffic;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import java.util.List;
import java.util.function.ToLongFunction;

/** The metrics of topics and their logs. A topic without a replica on this broker is left out. */
public record TopicMetrics(TopicRegistry topics) implements MetricSet {
    @Override
    public void addTo(Meters meters) {
        counter(meters, "received", "bytes", "Bytes written to the topic, as stored", traffic(TopicTraffic::bytesIn));
        counter(meters, "received.records", "", "Records written to the topic", traffic(TopicTraffic::recordsIn));
        counter(
                meters,
                "sent",
                "bytes",
                "Bytes read from the topic by clients, as stored",
                traffic(TopicTraffic::bytesOut));
        counter(
                meters,
                "sent.records",
                "",
                "Records read from the topic by clients; can include offsets that compaction has removed",
                traffic(TopicTraffic::recordsOut));
        gauge(meters, "partitions", "", "Partitions of the topic on this broker", List::size);
        gauge(
                meters,
                "partitions.out.of.service",
                "",
                "Partitions of the topic that cannot be read or written; the broker logs the reason",
                partitions ->
                        partitions.stream().filter(Partition::isOutOfService).count());
        gauge(
                meters,
                "unstable.records",
                "",
                "Records that read_committed consumers cannot read yet, because a transaction is open",
                sum(partition -> partition.offsets().highWatermark - partition.offsets().lastStableOffset));
        gauge(
                meters,
                "log.size",
                "bytes",
                "Size of the topic's logs on disk, without indexes",
                sum(partition -> partition.log().sizeInBytes()));
        gauge(
                meters,
                "log.segments",
                "",
                "Segments of the topic's logs",
                sum(partition -> partition.log().segmentCount()));
    }

    private void counter(Meters meters, String name, String unit, String help, ToLongFunction<List<Partition>> value) {
        update(meters, meters.counter("minikafka.topic." + name, unit, help, "topic"), value);
    }

    private void gauge(Meters meters, String name, String unit, String help, ToLongFunction<List<Partition>> value) {
        update(meters, meters.gauge("minikafka.topic." + name, unit, help, "topic"), value);
    }

    private void update(Meters meters, Family family, ToLongFunction<List<Partition>> value) {
        meters.onScrape(() -> topics.topics(Access.BROKER).forEach((topic, partitions) -> {
            if (!partitions.isEmpty()) {
                family.set(value.applyAsLong(partitions), topic);
            }
        }));
    }

    /** All partitions of a topic count together. */
    private static ToLongFunction<List<Partition>> traffic(ToLongFunction<TopicTraffic> value) {
        return partitions -> value.applyAsLong(partitions.get(0).traffic());
    }

    private static ToLongFunction<List<Partition>> sum(ToLongFunction<Partition> value) {
        return partitions -> partitions.stream().mapToLong(value).sum();
    }
}

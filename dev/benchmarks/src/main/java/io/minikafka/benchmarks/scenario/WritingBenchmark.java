package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.Kafka;
import io.minikafka.benchmarks.system.MiniKafka;
import java.util.List;

/** A benchmark that waits for writes. Mini Kafka syncs them by default and Kafka does not, so each runs in both ways. */
interface WritingBenchmark extends Benchmark {
    @Override
    default List<BrokerSystem> peers() {
        return List.of(MiniKafka.unsynced(), new Kafka(), Kafka.synced());
    }
}

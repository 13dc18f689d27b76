package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.MiniKafka;
import io.minikafka.benchmarks.system.Nats;
import io.minikafka.benchmarks.system.Redis;
import io.minikafka.benchmarks.system.Server;
import io.minikafka.benchmarks.worker.WorkerProcess;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The time from send to receipt beside Redis and NATS, in new processes and in warm ones. */
final class ReceiptBenchmark implements Benchmark {
    private static final String NAME = "send-to-receipt";
    private static final String WARM_SERVER = " with a warm server";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "each run starts a new server and a new Java process with that system's own clients, where one thread sends 2,000"
                + " records of 100 bytes a second and another receives them; the time counts from the call that sends, and the"
                + " first 2 s begin when one record has arrived; Mini Kafka has acks=all, linger.ms 0 and the heap of its start"
                + " script; only Jedis waits for each acknowledgement, so a pause of Redis delays one record, not all that are due";
    }

    @Override
    public List<BrokerSystem> peers() {
        return List.of(MiniKafka.unsynced(), MiniKafka.executable(), new Redis(), Redis.synced(), new Nats());
    }

    @Override
    public boolean warmsUp() {
        return false;
    }

    /** New processes write to memory for the first time. */
    @Override
    public long filledBytes() {
        return 4L << 30;
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.lower(NAME, "p50 after 10 s", "µs", withinRedis(1)),
                Metric.lower(NAME, "p99 after 10 s", "µs", withinRedis(1)),
                Metric.lower(NAME, "p50 in the first 2 s", "µs", withinRedis(2)),
                Metric.lower(NAME, "p99 in the first 2 s", "µs", withinRedis(3)),
                Metric.lower(NAME, "p50 in the first 2 s" + WARM_SERVER, "µs", withinRedis(1.5)),
                Metric.lower(NAME, "p99 in the first 2 s" + WARM_SERVER, "µs", withinRedis(2)));
    }

    /** It is the only peer that syncs before it acknowledges, as Mini Kafka does by default. */
    private static Goal withinRedis(double times) {
        return Goal.factor(1 / times).against(Redis.synced().name());
    }

    @Override
    public Map<String, Double> run(Stand stand) throws IOException {
        try (Server server =
                stand.system().start(stand.newFolder(), Map.of(), List.of()).awaitListening()) {
            Map<String, Double> figures = new HashMap<>(inNewClient(stand, server, "receipt", stand.seconds()));
            inNewClient(stand, server, "second", 0).forEach((name, value) -> figures.put(name + WARM_SERVER, value));
            return figures;
        }
    }

    private static Map<String, Double> inNewClient(Stand stand, Server server, String topic, int warmSeconds) {
        try (WorkerProcess worker = new WorkerProcess(stand.system().clients(), Stand.HEAP, stand.logFile("worker"))) {
            return worker.call("receipt", Map.of("address", server.address(), "topic", topic, "seconds", warmSeconds));
        }
    }
}

package io.minikafka.benchmarks.scenario;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.Server;
import io.minikafka.benchmarks.system.Strace;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The system calls for each partition at a start and in a checkpoint. Unlike times, they hardly depend on the machine. */
final class SystemCallsBenchmark implements Benchmark {
    private static final String NAME = "system-calls";
    private static final String TOPIC = "traced";
    private static final int PARTITIONS = 200;
    private static final String UNFLUSHED = "start after kill -9, unflushed logs";
    private static final String FLUSHED = "start after kill -9, flushed logs";
    private static final String CHECKPOINT = "checkpoint";
    private static final String INTERVAL = "log.flush.offset.checkpoint.interval.ms=";
    private static final String NO_CHECKPOINTS = INTERVAL + 3_600_000;
    private static final String SYNCS = "fsync,fdatasync";

    /** Or the syncs of the acknowledgements would count as those of the checkpoint. */
    private static final Map<String, String> UNSYNCED = Map.of("flush.policy", "os");

    private final Map<String, Double> figures = new HashMap<>();

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "strace counts the calls for each of 200 partitions with flush.policy=os, at a start and in a checkpoint; measured once";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.lower(NAME, UNFLUSHED, "calls/log", Goal.limit(25)),
                Metric.lower(NAME, FLUSHED, "calls/log", Goal.limit(25)),
                Metric.lower(NAME, CHECKPOINT, "fsyncs/log", Goal.limit(1.4)));
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    @Override
    public List<BrokerSystem> peers() {
        return List.of();
    }

    @Override
    public Optional<String> missing() {
        return Strace.missing();
    }

    @Override
    public boolean warmsUp() {
        return false;
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        return Map.copyOf(figures);
    }

    @Override
    public void prepare(Stand stand) throws IOException {
        Strace strace = new Strace(stand.newFolder());
        Server server = ready(stand, strace.start(SYNCS, NO_CHECKPOINTS));
        call(stand, server, "createTopic", Map.of("partitions", PARTITIONS, "configs", UNSYNCED));
        call(stand, server, "everyPartition", Map.of("partitions", PARTITIONS, "records", 1));
        server.kill();
        countStart(stand, strace, UNFLUSHED).close();
        ready(stand, strace.start(SYNCS, NO_CHECKPOINTS)).kill();
        countStart(stand, strace, FLUSHED).kill();
        countCheckpoints(stand, strace);
        Folders.delete(strace.folder());
    }

    private Server countStart(Stand stand, Strace strace, String figure) throws IOException {
        Server server = ready(stand, strace.start("%file,%desc", NO_CHECKPOINTS));
        figures.put(figure, count(strace.calls(), "/" + TOPIC + "-") / PARTITIONS);
        return server;
    }

    private void countCheckpoints(Stand stand, Strace strace) throws IOException {
        Server server = ready(stand, strace.start(SYNCS, INTERVAL + 500));
        call(stand, server, "keyed", Map.of("values", "100")); // the first checkpoint also syncs each folder
        int before = strace.calls().size();
        call(stand, server, "keyed", Map.of("values", "100"));
        List<String> syncs = strace.calls().stream().skip(before).toList();
        figures.put(CHECKPOINT, syncs.size() / count(syncs, ".log>"));
        server.kill();
    }

    private static Server ready(Stand stand, Server server) {
        stand.keep(server).awaitListening();
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", server.address()))) {
            admin.listTopics().join();
        }
        return server;
    }

    private static double count(List<String> calls, String text) {
        long count = calls.stream().filter(call -> call.contains(text)).count();
        if (count == 0) {
            throw new IllegalStateException("strace has seen no call with " + text + "; allow ptrace, or run longer");
        }
        return (double) count;
    }

    private static void call(Stand stand, Server server, String task, Map<String, ?> parameters) {
        stand.worker().call(task, Work.with(stand, server, TOPIC, parameters));
    }
}

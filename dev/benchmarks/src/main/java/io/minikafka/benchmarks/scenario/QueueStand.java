package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.system.Server;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The brokers of a stand for a benchmark of queues, and the tasks against them. */
final class QueueStand {
    private final Stand stand;
    private final List<Server> brokers;

    /** Starts one broker or three, and waits for them. */
    QueueStand(Stand stand, boolean cluster, Map<String, String> settings) throws IOException {
        this.stand = stand;
        if (cluster) {
            brokers = new ArrayList<>(stand.system().startCluster(stand.folder(), settings));
        } else {
            brokers = new ArrayList<>(List.of(stand.system().start(stand.newFolder(), settings, Stand.HEAP)));
        }
        brokers.forEach(stand::keep);
        brokers.forEach(Server::awaitListening);
    }

    String createQueue(int partitions, Map<String, String> groupConfigs) {
        String queue = stand.newTopic();
        call("createQueue", queue, Map.of("partitions", partitions, "configs", groupConfigs));
        return queue;
    }

    /** Fills a new queue of 6 partitions, and lets workers empty it. Returns their rate and the CPU time of the brokers. */
    Map<String, Double> drain(int workers, int poll, int mostRecords, int keys, Map<String, String> groupConfigs) {
        String queue = createQueue(6, groupConfigs);
        double records = call("fillQueue", queue, Map.of("records", mostRecords, "keys", keys))
                .get("records");
        String pids =
                brokers.stream().map(broker -> Long.toString(broker.pid())).collect(Collectors.joining(","));
        Map<String, Double> drained =
                call("drain", queue, Map.of("workers", workers, "poll", poll, "records", (int) records, "pids", pids));
        call("deleteQueue", queue, Map.of());
        return Map.of(
                Work.RATE,
                drained.get("records") / drained.get("seconds"),
                Work.BROKER_CPU,
                drained.get("cpu") / drained.get("records") * 1e6);
    }

    void kill(int index) {
        brokers.get(index).kill();
    }

    void startAgain(int index) {
        brokers.set(index, stand.keep(brokers.get(index).startAgain()).awaitListening());
    }

    Map<String, Double> call(String task, String queue, Map<String, ?> parameters) {
        send(task, queue, parameters);
        return stand.worker().answer();
    }

    /** Begins a task. The stand's worker has its result. */
    void send(String task, String queue, Map<String, ?> parameters) {
        Map<String, Object> all = new HashMap<>();
        all.put("address", brokers.stream().map(Server::address).collect(Collectors.joining(",")));
        all.put("topic", queue);
        all.put("seconds", stand.seconds());
        all.putAll(parameters);
        stand.worker().send(task, all);
    }
}

package io.minikafka.broker.cluster.forward;

import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.rpc.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * {@code describeLogDirs} of a cluster: each partition as its leader has it, and the disks of all brokers. If the leader does not
 * answer, another replica stands in.
 */
record ClusterLogDirs(PartitionLeaders leaders, int self) {
    /** @param answers by broker; that of this one is the base of the result */
    JsonObject merged(Map<Integer, JsonObject> answers) {
        Map<TopicPartition, JsonObject> partitions = new TreeMap<>();
        List<JsonObject> dirs = new ArrayList<>();
        answers.forEach((broker, answer) -> {
            dirs.add(JsonObject.EMPTY
                    .with("broker", (long) broker)
                    .with("dir", answer.string("dir"))
                    .with("totalBytes", answer.int64("totalBytes"))
                    .with("usableBytes", answer.int64("usableBytes")));
            for (JsonObject log : answer.list("partitions", log -> log)) {
                TopicPartition id = new TopicPartition(log.string("topic"), log.int32("partition"));
                OptionalInt leader = leaders.of(id);
                if (leader.isEmpty() || !answers.containsKey(leader.getAsInt())) {
                    partitions.putIfAbsent(id, log); // no leader now, or no such topic
                } else if (leader.getAsInt() == broker) {
                    partitions.put(id, log);
                }
            }
        });
        return answers.get(self)
                .with("partitions", List.copyOf(partitions.values()))
                .with("dirs", dirs);
    }
}

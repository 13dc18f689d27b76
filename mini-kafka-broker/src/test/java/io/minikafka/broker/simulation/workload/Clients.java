package io.minikafka.broker.simulation.workload;

import io.minikafka.broker.simulation.runtime.Scheduler;
import io.minikafka.broker.simulation.runtime.SimulatedThread;
import io.minikafka.common.TopicPartition;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;

/**
 * What all clients share.
 *
 * @param brokers the ids of the brokers that a client may try
 */
public record Clients(Scheduler scheduler, SimulatedThread loop, InstantSource clock, Supplier<List<Integer>> brokers) {
    public static final int REPLICAS = 3;

    public RpcClient newClient() {
        return new RpcClient(this);
    }

    boolean oneIn(int cases) {
        return scheduler.random().nextInt(cases) == 0;
    }

    /** @param configs the fields of a JSON object */
    void createTopic(String name, int partitions, String configs) {
        newClient()
                .require(
                        "createTopics",
                        "{'topics':[{'name':'%s','partitions':%d,'replicationFactor':%d,'configs':{%s}}]}"
                                .formatted(name, partitions, REPLICAS, configs));
    }

    /** The JSON fields that name a partition. */
    public static String fields(TopicPartition partition) {
        return "'topic':'" + partition.topic() + "','partition':" + partition.partition();
    }
}

package io.minikafka.it.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ConditionFactory;

/** Finds out and arranges which broker does what. */
final class Roles {
    private final Hosts hosts;

    record Partition(TopicPartition id, int leader, int leaderEpoch, List<Integer> replicas, List<Integer> isr) {}

    Roles(Hosts hosts) {
        this.hosts = hosts;
    }

    static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(90))
                .pollInterval(Duration.ofMillis(250))
                .ignoreExceptions();
    }

    /** Those of all topics, as this broker knows them. */
    List<Partition> partitions(int asked) throws IOException, InterruptedException {
        List<Partition> partitions = new ArrayList<>();
        for (JsonNode topic : hosts.ask(asked, "metadata", "{}").get("topics")) {
            for (JsonNode partition : topic.path("partitions")) {
                partitions.add(new Partition(
                        new TopicPartition(
                                topic.get("name").asText(),
                                partition.get("partition").asInt()),
                        partition.get("leader").asInt(),
                        partition.get("leaderEpoch").asInt(),
                        ids(partition.get("replicas")),
                        ids(partition.get("isr"))));
            }
        }
        return partitions;
    }

    private static List<Integer> ids(JsonNode list) {
        return list.valueStream().map(JsonNode::asInt).toList();
    }

    /** The controller's view of the voters, which this broker asks it for. */
    private JsonNode quorum(int asked) throws IOException, InterruptedException {
        return hosts.ask(asked, "describeCluster", "{quorum:true}").required("quorum");
    }

    /** Raft's term, which grows with each election. */
    long term(int asked) throws IOException, InterruptedException {
        return quorum(asked).get("leaderEpoch").asLong();
    }

    /** Of a cluster without a fault. */
    int controller() {
        return eventually().until(() -> quorum(1).get("leaderId").asInt(), hosts.ids::contains);
    }

    /** Returns when all brokers vote, all replicas are in sync, and {@code can-stop} agrees for each broker. */
    void awaitHealthy() {
        eventually().untilAsserted(() -> {
            assertThat(quorum(1).get("voters")).hasSameSizeAs(hosts.ids);
            for (int id : hosts.ids) {
                assertThat(partitions(id)).allMatch(partition -> partition.isr().containsAll(partition.replicas()));
                assertThat(hosts.ask(id, "checkStop", "{brokerId:" + id + "}").get("problems"))
                        .isEmpty();
            }
        });
    }

    /**
     * Gives each partition a replica on each broker. This broker leads partition 0 of each topic, and so it is the coordinator of
     * all groups, queues and transactions. The next brokers lead the next partitions.
     */
    void makeCoordinator(int id) throws IOException, InterruptedException, ExecutionException {
        Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
        for (Partition partition : partitions(id)) {
            List<Integer> replicas = new ArrayList<>(hosts.ids);
            Collections.rotate(replicas, 1 - id - partition.id().partition());
            moves.put(partition.id(), Optional.of(new NewPartitionReassignment(replicas)));
        }
        try (Admin admin = Admin.create(hosts.clientSettings())) {
            admin.alterPartitionReassignments(moves).all().get();
            eventually().untilAsserted(() -> {
                admin.electLeaders(ElectionType.PREFERRED, moves.keySet())
                        .partitions()
                        .get();
                assertThat(partitions(id)).allSatisfy(partition -> {
                    assertThat(partition.replicas())
                            .isEqualTo(moves.get(partition.id()).orElseThrow().targetReplicas());
                    assertThat(partition.isr()).hasSameSizeAs(hosts.ids);
                    assertThat(partition.leader())
                            .isEqualTo(partition.replicas().get(0));
                });
            });
        }
    }
}

package io.minikafka.broker.simulation.brokers;

import static io.minikafka.broker.simulation.workload.Checks.check;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.simulation.workload.Clients;
import io.minikafka.broker.simulation.workload.IdempotentWrites;
import io.minikafka.broker.simulation.workload.RpcClient;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.rpc.RpcError;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** An operator who adds and removes brokers and moves partitions at bad moments. The cluster may refuse or postpone each request. */
final class Operations {
    private static final int ATTEMPTS = 5;
    private static final long ELECTION_MS = 10_000;

    private Operations() {}

    /** Moves about half of the partitions, and then cancels one move or elects the preferred leaders. */
    static void move(Incident incident) {
        SimulatedCluster cluster = incident.cluster();
        addSpareBroker(cluster);
        for (TopicPartition partition : cluster.partitions()) {
            if (incident.random().nextBoolean()) {
                List<Integer> brokers = new ArrayList<>(cluster.ids());
                Collections.shuffle(brokers, incident.random());
                reassign(incident, partition, brokers.subList(0, Clients.REPLICAS));
            }
        }
        if (incident.random().nextBoolean()) {
            reassign(incident, incident.oneOf(cluster.partitions()), List.of());
        } else {
            request(incident, "electLeaders", "{'preferred':true,'partitions':[]}");
        }
    }

    /** Limits the rate at which replicas catch up for the rest of the run, and lets one fall behind. */
    static void throttle(Incident incident) {
        String prefix = incident.oneOf(List.of("leader", "follower")) + ".replication.throttled";
        request(
                incident,
                "alterConfigs",
                "{'brokers':[{'set':{'%s.rate':'4000'}}],'topics':[{'name':'%s','set':{'%s.replicas':'*'}}]}"
                        .formatted(prefix, IdempotentWrites.PARTITION.topic(), prefix));
        Outages.stop(incident);
    }

    /** Adds a fourth broker, or removes one of four. */
    static void resize(Incident incident) {
        SimulatedCluster cluster = incident.cluster();
        addSpareBroker(cluster);
        incident.pause();
        if (cluster.members().stream().allMatch(Machine::isUp) && cluster.takeSpare()) {
            completeRemoval(incident, incident.victim());
        }
    }

    /** Moves a partition off the victim and back. The victim stops before the second move, or while it copies. */
    static void interruptMove(Incident incident) {
        SimulatedCluster cluster = incident.cluster();
        Machine target = incident.victim();
        addSpareBroker(cluster);
        TopicPartition partition = IdempotentWrites.PARTITION; // the largest
        List<Integer> others = cluster.ids().stream()
                .filter(id -> id != target.id())
                .limit(Clients.REPLICAS)
                .toList();
        if (others.size() < Clients.REPLICAS) {
            return; // a removal has ended meanwhile
        }
        reassign(incident, partition, others);
        cluster.scheduler().await(() -> !cluster.partition(partition).isMoving(), 5, TimeUnit.SECONDS);
        if (incident.random().nextBoolean()) {
            target.stop();
        }
        reassign(incident, partition, List.of(others.get(0), others.get(1), target.id()));
        Outages.stop(incident);
    }

    /** Removes a stopped broker before its successor has started. */
    static void replace(Incident incident) {
        incident.victim().stop();
        remove(incident, incident.victim());
        incident.pause();
        replaceWithNewBroker(incident, incident.victim());
    }

    /** Removes a running broker instead of the one that is down. */
    static void removeWrongBroker(Incident incident) {
        SimulatedCluster cluster = incident.cluster();
        Machine wrong = incident.anotherBroker();
        incident.victim().kill();
        cluster.scheduler().sleep(ELECTION_MS);
        remove(incident, wrong);
        cluster.scheduler().sleep(ELECTION_MS);
        check(
                cluster.scheduler()
                        .await(() -> cluster.quorum().controller().isPresent(), ELECTION_MS, TimeUnit.MILLISECONDS),
                "the removal of",
                wrong,
                "has cost the controller; the voters are",
                cluster.quorum().voters(),
                "and",
                incident.victim(),
                "is down");
        incident.victim().start();
        if (isLeaving(cluster, wrong)) {
            replaceWithNewBroker(incident, wrong);
        }
    }

    /** In half of the cases, makes the victim the preferred leader of all its partitions, so that clients depend on its disk. */
    static void perhapsPreferAsLeader(Incident incident) {
        if (incident.random().nextBoolean()) {
            return;
        }
        int victim = incident.victim().id();
        List<String> elements = new ArrayList<>();
        for (TopicPartition id : incident.cluster().partitions()) {
            PartitionImage partition = incident.cluster().partition(id);
            if (!partition.isMoving() && partition.replicas().contains(victim)) {
                List<Integer> replicas = new ArrayList<>(partition.replicas());
                Collections.swap(replicas, 0, replicas.indexOf(victim));
                elements.add("{%s,'replicas':%s}".formatted(Clients.fields(id), replicas));
            }
        }
        if (!elements.isEmpty()) {
            incident.cluster().note(incident.victim() + " becomes the preferred leader");
            incident.operator().ask("reassignPartitions", "{'partitions':%s}".formatted(elements));
            incident.operator().ask("electLeaders", "{'preferred':true,'partitions':[]}");
        }
    }

    /** Fails if a decision drops an old replica that is in sync, while a new one has not caught up. */
    static void checkMovesKeepCopies(MetadataImage before, MetadataImage after) {
        for (TopicImage topic : before.topics().values()) {
            for (TopicPartition id : topic.partitions()) {
                PartitionImage old = topic.replicas().get(id.partition());
                PartitionImage next = after.topics().get(id.topic()).replicas().get(id.partition());
                Predicate<Integer> isNew = replica ->
                        old.adding().contains(replica) || !old.replicas().contains(replica);
                List<Integer> dropped = old.isr().stream()
                        .filter(replica ->
                                !isNew.test(replica) && !next.replicas().contains(replica))
                        .toList();
                List<Integer> behind = next.replicas().stream()
                        .filter(replica -> isNew.test(replica)
                                && !next.isr().contains(replica)
                                && !next.adding().contains(replica))
                        .toList();
                check(
                        dropped.isEmpty() || behind.isEmpty(),
                        "the move of",
                        id,
                        "drops the replicas",
                        dropped,
                        "before",
                        behind,
                        "have caught up");
            }
        }
    }

    private static void addSpareBroker(SimulatedCluster cluster) {
        if (cluster.members().size() == Clients.REPLICAS) {
            cluster.scheduler().await(cluster.addBroker()::isUp, 2, TimeUnit.SECONDS);
        }
    }

    private static void replaceWithNewBroker(Incident incident, Machine old) {
        SimulatedCluster cluster = incident.cluster();
        if (!cluster.takeSpare()) {
            cluster.addBroker();
            cluster.takeSpare();
        }
        completeRemoval(incident, old);
    }

    private static void completeRemoval(Incident incident, Machine machine) {
        SimulatedCluster cluster = incident.cluster();
        cluster.eventually(() -> {
            remove(incident, machine);
            check(!cluster.image().brokers().containsKey(machine.id()), "the removal of", machine, "does not end");
        });
        cluster.retire(machine);
    }

    private static void remove(Incident incident, Machine machine) {
        for (int i = 0; i < ATTEMPTS && !isLeaving(incident.cluster(), machine); i++) {
            request(incident, "removeBroker", "{'brokerId':%d}".formatted(machine.id()));
        }
    }

    private static boolean isLeaving(SimulatedCluster cluster, Machine machine) {
        BrokerImage broker = cluster.image().brokers().get(machine.id());
        return broker == null || broker.leaving();
    }

    private static void reassign(Incident incident, TopicPartition partition, List<Integer> replicas) {
        request(
                incident,
                "reassignPartitions",
                "{'partitions':[{%s,'replicas':%s}]}".formatted(Clients.fields(partition), replicas));
    }

    private static void request(Incident incident, String method, String params) {
        RpcClient.Response response = incident.operator().ask(method, params);
        incident.cluster()
                .note(method + " " + params + ": "
                        + response.error().map(RpcError::toString).orElse("accepted"));
    }
}

package io.minikafka.broker.sim;

import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.api.OffsetFetch;
import io.minikafka.common.error.BrokerException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** A consumer in a group. It sends one request at a time, each to the broker that it takes for the coordinator. */
final class SimMember {
    private static final long ANSWER_TIMEOUT_MS = 300;
    private static final int SESSION_TIMEOUT_MS = 3_000;

    private final ClusterSimulation world;
    private final SimGroup group;
    private String id;
    private int epoch;
    private final SortedSet<TopicPartition> assigned = new TreeSet<>();
    private final SortedSet<TopicPartition> owned = new TreeSet<>();
    private final Map<TopicPartition, Long> positions = new HashMap<>(); // absent until the committed offset is known
    private int requests;
    private long waitsUntilMs;

    SimMember(ClusterSimulation world, SimGroup group) {
        this.world = world;
        this.group = group;
        begin();
        act();
    }

    /** As a new process, or as one that was removed from the group. */
    private void begin() {
        id = "member " + world.newValue();
        epoch = 0;
        owned.clear();
        assigned.clear();
        requests++;
        waitsUntilMs = world.nowMs;
    }

    /** The partitions that it owns, and of which it knows where to read on. */
    Stream<TopicPartition> positions() {
        return owned.stream().filter(positions::containsKey);
    }

    private void act() {
        if (world.fails(200)) {
            begin();
        }
        if (world.nowMs >= waitsUntilMs) {
            if (epoch == 0 || owned.isEmpty() || world.chance(2)) {
                heartbeat();
            } else {
                List<TopicPartition> partitions = List.copyOf(owned);
                TopicPartition partition = partitions.get(world.random.nextInt(partitions.size()));
                if (!positions.containsKey(partition)) {
                    fetch(partition);
                } else if (world.writersPause()) {
                    heartbeat();
                } else if (world.chance(3)) {
                    commitInTransaction(partition);
                } else {
                    commit(partition);
                }
            }
        }
        int pauseMs = world.fails(100) ? 2 * SESSION_TIMEOUT_MS : 100;
        world.after(20 + world.random.nextInt(pauseMs), this::act);
    }

    private void heartbeat() {
        if (epoch > 0) {
            owned.retainAll(assigned);
        }
        List<TopicPartition> owns = List.copyOf(owned);
        ConsumerGroupHeartbeat.Request request = new ConsumerGroupHeartbeat.Request(
                SimGroup.ID,
                id,
                epoch,
                Optional.empty(),
                id,
                List.of(ClusterSimulation.TOPIC),
                Optional.empty(),
                SESSION_TIMEOUT_MS,
                SESSION_TIMEOUT_MS,
                owns);
        ask(coordinator -> coordinator.heartbeat(request, SimCoordinator.CONNECTION), answer -> {
            epoch = answer.memberEpoch;
            assigned.clear();
            assigned.addAll(answer.assignment.orElse(owns));
            for (TopicPartition partition : assigned) {
                if (owned.add(partition)) {
                    world.trace(() -> id + " gets " + partition + " in epoch " + epoch);
                    positions.remove(partition);
                    group.owns(partition, id);
                }
            }
        });
    }

    private void fetch(TopicPartition partition) {
        long committedBefore = group.committed(partition);
        OffsetFetch.Request request = new OffsetFetch.Request(SimGroup.ID, Optional.of(List.of(partition)), true);
        ask(coordinator -> coordinator.fetch(Access.BROKER, request, Optional.of(id), epoch), answer -> {
            if (answer.partitions.get(0).error.isEmpty()) { // otherwise a transaction may change it
                long offset = answer.partitions.get(0).offset;
                group.fetched(partition, offset, committedBefore);
                positions.put(partition, Math.max(0, offset));
            }
        });
    }

    private void commit(TopicPartition partition) {
        long offset = positions.get(partition) + 1;
        group.commitSent(partition, offset);
        Runnable committed = committed(partition, offset);
        OffsetCommit.Request request = request(partition, offset);
        ask(coordinator -> coordinator.commit(Access.BROKER, request, Optional.empty(), () -> {}), answer -> {
            if (answer.partitions.get(0).error.isEmpty()) {
                positions.put(partition, offset);
                committed.run();
            }
        });
    }

    private Runnable committed(TopicPartition partition, long offset) {
        String member = id;
        boolean isOwner = group.isOwner(partition, id);
        return () -> group.committed(partition, offset, isOwner, member);
    }

    private OffsetCommit.Request request(TopicPartition partition, long offset) {
        OffsetCommit.Partition element = new OffsetCommit.Partition(partition, Optional.empty(), offset, "");
        return new OffsetCommit.Request(SimGroup.ID, id, epoch, List.of(element));
    }

    /** The next fetch has to wait until the transaction has ended. If it is aborted, nobody may see its offset. */
    private void commitInTransaction(TopicPartition partition) {
        boolean commits = world.chance(2);
        long offset = positions.remove(partition) + (commits ? 1 : 1_000);
        if (commits) {
            group.commitSent(partition, offset);
        }
        SimOffsetTransaction transaction =
                new SimOffsetTransaction(world, group, request(partition, offset), committed(partition, offset));
        ask(transaction::add, answer -> {
            if (commits && answer.partitions.get(0).error.isEmpty()) {
                transaction.commit();
            }
        });
    }

    private <T> void ask(Function<GroupCoordinator, CompletableFuture<T>> request, Consumer<T> reader) {
        int number = ++requests;
        waitsUntilMs = world.nowMs + ANSWER_TIMEOUT_MS;
        group.findCoordinator()
                .ifPresent(broker -> broker.after(
                        1 + world.random.nextInt(4),
                        () -> request.apply(broker.coordinator().groups)
                                .whenComplete((answer, failure) -> world.after(1 + world.random.nextInt(4), () -> {
                                    if (number == requests) {
                                        waitsUntilMs = world.nowMs;
                                        if (failure == null) {
                                            reader.accept(answer);
                                        } else {
                                            refused(BrokerException.of(failure));
                                        }
                                    }
                                }))));
    }

    private void refused(BrokerException refusal) {
        switch (refusal.code()) {
            case UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, STALE_MEMBER_EPOCH -> begin();
            case NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE -> {}
            default -> world.require(false, () -> id + " is refused: " + refusal);
        }
    }
}

package io.minikafka.broker.group;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** A member that keeps to the protocol where a test does not make it do something else. */
public final class TestMember {
    private final GroupHarness harness;
    String id;
    String groupId = GroupHarness.GROUP;
    public TestConnection connection = new TestConnection();
    public Optional<String> instanceId = Optional.empty();
    public List<String> topics = List.of("orders");
    public Optional<String> assignor = Optional.empty();
    public int rebalanceTimeoutMs = 60_000;
    int sessionTimeoutMs = 10_000;
    int epoch;
    /** The partitions in the latest answer. */
    SortedSet<TopicPartition> assigned = new TreeSet<>();
    /** The partitions that it owns: the assigned ones, and those that it has not revoked yet. */
    final SortedSet<TopicPartition> owned = new TreeSet<>();

    ConsumerGroupHeartbeat.Result last;

    TestMember(GroupHarness harness, String id) {
        this.harness = harness;
        this.id = id;
    }

    public TestMember join() {
        epoch = 0;
        owned.clear();
        take(send(0, List.of()));
        return this;
    }

    /** Sends a heartbeat that revokes all partitions that the latest answer did not list. */
    public TestMember beat() {
        owned.retainAll(assigned);
        return beatHolding();
    }

    /** Sends a heartbeat that revokes nothing. */
    public TestMember beatHolding() {
        take(send(epoch, owned));
        return this;
    }

    public void leave() {
        send(-1, owned);
    }

    /** Sends without looking at the answer. */
    ConsumerGroupHeartbeat.Result send(int underEpoch, Collection<TopicPartition> saying) {
        return harness.send(request(underEpoch, saying), connection);
    }

    public ConsumerGroupHeartbeat.Request request(int underEpoch, Collection<TopicPartition> saying) {
        return new ConsumerGroupHeartbeat.Request(
                groupId,
                id,
                underEpoch,
                instanceId,
                "client-" + id,
                topics,
                assignor,
                rebalanceTimeoutMs,
                sessionTimeoutMs,
                new ArrayList<>(saying));
    }

    void take(ConsumerGroupHeartbeat.Result answer) {
        last = answer;
        id = answer.memberId;
        epoch = answer.memberEpoch;
        assigned = answer.assignment.map(TreeSet::new).orElseGet(() -> new TreeSet<>(owned));
        owned.addAll(assigned);
    }
}

package io.minikafka.broker.group;

import io.minikafka.broker.group.classic.Bytes;
import io.minikafka.broker.group.classic.ClassicMember;
import io.minikafka.broker.group.classic.ConsumerProtocol;
import io.minikafka.broker.group.classic.JoinGroup;
import io.minikafka.broker.group.classic.JoinGroup.ClientSupport;
import io.minikafka.broker.group.classic.JoinedGroup;
import io.minikafka.broker.group.classic.LeavingMember;
import io.minikafka.broker.group.classic.MemberGeneration;
import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.classic.Protocol;
import io.minikafka.broker.group.classic.SyncGroup;
import io.minikafka.broker.group.classic.SyncedGroup;
import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** A client of the classic group protocol that a test leads by the hand. */
final class ClassicTestMember {
    private final GroupHarness harness;
    String groupId = GroupHarness.GROUP;
    TestConnection connection = new TestConnection();
    String id = "";
    Optional<String> instanceId = Optional.empty();
    ClientSupport support = ClientSupport.SKIP_ASSIGNMENT;
    String protocolType = "consumer";
    String reason = "";
    List<String> assignors = List.of("range");
    List<String> topics = List.of("orders");
    Collection<TopicPartition> owned = List.of();
    Optional<Bytes> metadata = Optional.empty(); // in place of the subscription
    int sessionTimeoutMs = 10_000;
    int rebalanceTimeoutMs = 60_000;
    int generation = -1;
    CompletableFuture<JoinedGroup> joining;
    CompletableFuture<SyncedGroup> syncing;

    ClassicTestMember(GroupHarness harness) {
        this.harness = harness;
    }

    /** Sends a JoinGroup request, and a second one with the id if that is what the broker asks for. */
    ClassicTestMember join() {
        sendJoin();
        if (joining.isDone()
                && !joining.isCompletedExceptionally()
                && joining.join().isMemberIdRequired()) {
            id = joining.join().memberId();
            sendJoin();
        }
        return this;
    }

    void sendJoin() {
        List<Protocol> protocols = assignors.stream()
                .map(name -> new Protocol(name, metadata.orElseGet(() -> subscription(topics, owned))))
                .toList();
        MemberIdentity identity = new MemberIdentity(id, instanceId, "app", connection.host());
        ClassicMember member =
                new ClassicMember(identity, sessionTimeoutMs, rebalanceTimeoutMs, protocols, Bytes.EMPTY);
        joining = harness.coordinator.joinGroup(
                new JoinGroup(groupId, member, protocolType, support, reason), connection);
    }

    /** The answer to its JoinGroup request, which has to be there. */
    JoinedGroup joined() {
        JoinedGroup answer = GroupHarness.outcome(finished(joining));
        id = answer.memberId();
        generation = answer.generation();
        return answer;
    }

    ClassicTestMember sync() {
        return sync(Map.of());
    }

    ClassicTestMember sync(Map<String, List<TopicPartition>> assignment) {
        Map<String, Bytes> assignments = new HashMap<>();
        assignment.forEach((member, partitions) -> assignments.put(member, assignment(partitions)));
        syncing = harness.coordinator.syncGroup(
                Access.BROKER, new SyncGroup(sender(), Optional.of(protocolType), Optional.empty(), assignments));
        return this;
    }

    Bytes synced() {
        return GroupHarness.outcome(finished(syncing)).assignment();
    }

    void heartbeat() {
        GroupHarness.outcome(harness.coordinator.classicHeartbeat(Access.BROKER, sender(), 0));
    }

    /** Sends a heartbeat, and joins again if the broker wants it: for groups in which the broker assigns the partitions. */
    void followBroker() {
        try {
            heartbeat();
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.REBALANCE_IN_PROGRESS) {
                throw e;
            }
            joinAsBrokerSays();
        }
    }

    /** Keeps the session, and may wait with the next rebalance. */
    void heartbeatOrFollow() {
        try {
            heartbeat();
        } catch (BrokerException e) {
            assert e.code() == ErrorCode.REBALANCE_IN_PROGRESS : e;
        }
    }

    /** A cooperative member keeps its partitions while it joins, and joins once more if it had to revoke some. */
    void joinAsBrokerSays() {
        if (!assignors.get(0).startsWith("cooperative")) {
            owned = List.of();
        }
        join().joined();
        Collection<TopicPartition> assigned =
                ConsumerProtocol.partitions(sync().synced()).orElseThrow();
        boolean hadToRevoke = !assigned.containsAll(owned);
        owned = assigned;
        if (hadToRevoke) {
            joinAsBrokerSays();
        }
    }

    Optional<ErrorCode> leave() {
        return harness.coordinator
                .leaveGroup(Access.BROKER, groupId, List.of(new LeavingMember(id, instanceId, "closed")))
                .join()
                .get(0)
                .error();
    }

    Optional<ErrorCode> commit(long offset, TopicPartition partition) {
        return harness.commit(new OffsetCommit.Request(
                        groupId,
                        id,
                        generation,
                        instanceId,
                        List.of(new OffsetCommit.Partition(partition, Optional.empty(), offset, 3, ""))))
                .get(0);
    }

    MemberGeneration sender() {
        return new MemberGeneration(groupId, id, instanceId, generation);
    }

    private static <T> CompletableFuture<T> finished(CompletableFuture<T> future) {
        if (!future.isDone()) {
            throw new AssertionError("there is no answer yet");
        }
        return future;
    }

    static Bytes subscription(List<String> topics) {
        return subscription(topics, List.of());
    }

    /** As Kafka's ConsumerProtocolSubscription of version 1. */
    static Bytes subscription(List<String> topics, Collection<TopicPartition> owned) {
        ByteBuffer out = ByteBuffer.allocate(10_000).putShort((short) 1).putInt(topics.size());
        topics.forEach(topic -> putString(out, topic));
        putPartitions(out.putInt(-1), owned);
        return bytes(out);
    }

    /** The owned partitions of a subscription to one topic. */
    static Collection<TopicPartition> owned(Bytes subscription) {
        byte[] array = subscription.array();
        int topicBytes = ByteBuffer.wrap(array).getShort(6);
        byte[] asAssignment =
                Arrays.copyOfRange(array, 10 + topicBytes, array.length); // from inside of the user data's -1
        asAssignment[0] = 0;
        asAssignment[1] = 0;
        return ConsumerProtocol.partitions(Bytes.of(asAssignment)).orElseThrow();
    }

    /** As Kafka's ConsumerProtocolAssignment of version 0. */
    static Bytes assignment(Collection<TopicPartition> partitions) {
        ByteBuffer out = ByteBuffer.allocate(10_000).putShort((short) 0);
        putPartitions(out, partitions);
        return bytes(out.putInt(-1));
    }

    private static void putPartitions(ByteBuffer out, Collection<TopicPartition> partitions) {
        SortedMap<String, TreeSet<Integer>> byTopic = new TreeMap<>();
        partitions.forEach(partition -> byTopic.computeIfAbsent(partition.topic(), topic -> new TreeSet<>())
                .add(partition.partition()));
        out.putInt(byTopic.size());
        byTopic.forEach((topic, numbers) -> {
            putString(out, topic);
            out.putInt(numbers.size());
            numbers.forEach(out::putInt);
        });
    }

    private static void putString(ByteBuffer out, String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        out.putShort((short) utf8.length).put(utf8);
    }

    private static Bytes bytes(ByteBuffer out) {
        byte[] array = new byte[out.position()];
        out.flip().get(array);
        return Bytes.of(array);
    }
}

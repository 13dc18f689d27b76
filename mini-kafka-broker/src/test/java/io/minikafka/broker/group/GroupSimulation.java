package io.minikafka.broker.group;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.group.model.GroupTopic;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * A broker, some processes and a bad network, controlled by a seed. After each step, no partition may belong to one
 * member while another current member still owns it, and each visible commit must have been made for the current topic
 * of that name.
 */
final class GroupSimulation extends Simulation {
    private final List<SimMember> processes = new ArrayList<>();
    private final Map<TopicPartition, List<String>> tenures = new HashMap<>();
    private final Map<Long, String> topicIdOfCommit = new HashMap<>();
    private final Map<String, Long> heardAtMs = new HashMap<>();
    private final Map<String, SimMember> byId = new HashMap<>();
    private final Set<String> excused = new HashSet<>();
    private Map<String, Set<TopicPartition>> brokerView = new TreeMap<>();
    private int ids;
    private long offset;
    int refusedForTheirTopic;

    GroupSimulation(long seed) {
        super(seed);
    }

    /** All that was ever written. */
    List<StateRecord> records() {
        return harness.store.records();
    }

    GroupTopics topics() {
        return harness.topics();
    }

    String newId() {
        return "m" + ++ids;
    }

    long nextOffset() {
        return ++offset;
    }

    /** A member reads that it owns a partition; one that has lost its membership meanwhile is mistaken. */
    int newTenure(TopicPartition partition, String memberId) {
        List<String> owners = tenures.computeIfAbsent(partition, p -> new ArrayList<>());
        if (!view().containsKey(memberId)) {
            return owners.size();
        }
        owners.add(memberId);
        return owners.size() - 1;
    }

    @Override
    void happen() {
        switch (random.nextInt(26)) {
            case 0, 1, 2, 3, 4, 5, 6 -> someRequestArrives(1);
            case 7, 8, 9, 10, 11 -> someAnswerArrives();
            case 12, 13, 14, 15 -> someProcess().ifPresent(process -> process.beat(false));
            case 16, 17 -> someProcess().ifPresent(SimMember::commit);
            case 18 -> someProcess().ifPresent(this::reconnect);
            case 19, 20 -> harness.clock.advanceMs(random.nextInt(300));
            case 21 -> start();
            case 22 -> sometimes(8, () -> someProcess().ifPresent(SimMember::crash));
            case 23 -> sometimes(8, () -> someProcess().ifPresent(SimMember::leave));
            case 24 -> sometimes(3, this::pauseOrResume);
            default -> sometimes(4, this::somethingRare);
        }
    }

    private void somethingRare() {
        switch (random.nextInt(8)) {
            case 0 -> restartBroker();
            case 1 ->
                harness.setTopic(
                        "orders", Math.min(16, harness.topics.get("orders").partitionCount() + 1));
            case 2 -> harness.setTopic("refunds", 1 + random.nextInt(5));
            case 3 -> harness.deleteTopic("refunds");
            case 4 -> harness.clock.advanceMs(random.nextInt(12_000));
            case 5, 6 -> recreate(random.nextInt(3) > 0 ? "orders" : "refunds", harness::recreateTopic);
            default -> harness.store.fail(random.nextBoolean());
        }
    }

    private void recreate(String topic, BiConsumer<String, Integer> how) {
        if (harness.topics.containsKey(topic)) {
            how.accept(topic, harness.topics.get(topic).partitionCount());
        }
    }

    private void restartBroker() {
        harness.store.fail(false);
        harness.clock.advanceMs(300); // what could not be written before is written, the view below is what is kept
        Map<String, Set<TopicPartition>> before = view();
        cutConnections();
        sometimes(3, () -> recreate("orders", harness::setTopicWhileDown));
        harness.restart();
        if (!view().equals(before)) {
            throw new AssertionError("a restart made " + view() + " of " + before);
        }
        processes.stream().filter(process -> !process.dead).forEach(SimMember::reconnect);
        before.keySet().forEach(id -> heardAtMs.put(id, nowMs()));
    }

    private void start() {
        processes.removeIf(SimMember::isDone);
        if (processes.size() < MAX_PROCESSES) {
            Optional<String> instance = Optional.empty();
            if (random.nextInt(3) == 0) {
                String name = "i" + random.nextInt(3);
                boolean taken = processes.stream().anyMatch(process -> process.instanceId.equals(Optional.of(name)));
                instance = taken ? Optional.empty() : Optional.of(name);
            }
            SimMember process = new SimMember(this, random, newId(), instance);
            processes.add(process);
            process.beat(false);
        }
    }

    private void pauseOrResume() {
        if (!processes.isEmpty()) {
            SimMember process = processes.get(random.nextInt(processes.size()));
            process.paused = !process.paused;
        }
    }

    private void reconnect(SimMember process) {
        if (random.nextBoolean()) {
            process.link.requests.clear(); // lost, not late
        }
        process.reconnect();
    }

    private Optional<SimMember> someProcess() {
        List<SimMember> able = processes.stream().filter(SimMember::acts).toList();
        return able.isEmpty() ? Optional.empty() : Optional.of(able.get(random.nextInt(able.size())));
    }

    private void someAnswerArrives() {
        someProcess().map(process -> process.link.answers.poll()).ifPresent(Runnable::run);
    }

    /** At the broker. */
    void heartbeat(SimMember process, SimLink on, ConsumerGroupHeartbeat.Request request) {
        byId.put(request.memberId, process);
        process.instanceId.ifPresent(instance -> excused.addAll(membersOf(instance, on)));
        if (request.memberEpoch == -1) {
            excused.add(request.memberId);
        }
        try {
            ConsumerGroupHeartbeat.Result result = harness.send(request, on.broker);
            heardAtMs.put(request.memberId, nowMs());
            Map<String, GroupTopic> topics = Map.copyOf(harness.topics);
            on.answer(result, answer -> process.onAnswer(request, answer, topics));
        } catch (BrokerException e) {
            if (view().containsKey(request.memberId)) {
                heardAtMs.put(request.memberId, nowMs());
            }
            on.answer(e, process::onRefusal);
        }
    }

    /** Static members of an instance may be replaced once their connection is gone. */
    private Set<String> membersOf(String instance, SimLink by) {
        Set<String> others = new HashSet<>();
        for (DescribeGroups.Member member : harness.described().members) {
            SimMember process = byId.get(member.memberId);
            if (member.instanceId.equals(Optional.of(instance)) && (process.link != by)) {
                others.add(member.memberId);
            }
        }
        return others;
    }

    /**
     * At the broker: accepted only where nobody else has owned the partition since it was sent.
     *
     * @param topicId of the topic that the member was given
     */
    void commit(OffsetCommit.Request request, String topicId, int tenure) {
        TopicPartition partition = request.partitions.get(0).partition;
        try {
            Optional<ErrorCode> refused = harness.commit(request).get(0);
            if (refused.isPresent()) {
                refusedCommits++;
                refusedForTheirTopic += refused.get() == ErrorCode.INCONSISTENT_TOPIC_ID ? 1 : 0;
                return;
            }
            topicIdOfCommit.put(request.partitions.get(0).offset, topicId);
        } catch (BrokerException e) {
            return; // could not be written
        }
        acceptedCommits++;
        List<String> since =
                tenures.get(partition).subList(tenure, tenures.get(partition).size());
        if (!Set.of(request.memberId).containsAll(since)) {
            throw new AssertionError("accepted a commit of " + request.memberId + " for " + partition
                    + " though it has belonged to " + since + " since");
        }
    }

    private long nowMs() {
        return harness.clock.millis();
    }

    private Map<String, Set<TopicPartition>> view() {
        Map<String, Set<TopicPartition>> view = new TreeMap<>();
        harness.described().members.forEach(member -> view.put(member.memberId, new TreeSet<>(member.owned)));
        return view;
    }

    @Override
    void check() {
        Map<String, Set<TopicPartition>> view = view();
        Set<TopicPartition> seen = new HashSet<>();
        view.forEach((id, held) -> held.forEach(partition -> require(seen.add(partition), partition + " twice")));
        for (SimMember process : processes) {
            Set<TopicPartition> held = view.get(process.id);
            if (held != null) {
                require(
                        held.containsAll(process.owned),
                        process.id + " owns " + process.owned + ", the broker thinks " + held + " of " + view);
            }
        }
        for (String gone : brokerView.keySet()) {
            if (!view.containsKey(gone)) {
                SimMember process = byId.get(gone);
                boolean silent = nowMs() - heardAtMs.get(gone) >= process.sessionTimeoutMs;
                boolean held = !brokerView.get(gone).isEmpty();
                require(silent || excused.contains(gone) || held, gone + " was dropped for no reason");
            }
        }
        excused.clear();
        brokerView = view;
        for (PartitionLag partition : harness.described().partitions) {
            if (partition.committedOffset >= 0) {
                String of = topicIdOfCommit.get(partition.committedOffset);
                String now = harness.topics.get(partition.partition.topic()).id();
                require(now.equals(of), partition.partition + " is " + now + " and has a commit for " + of);
            }
        }
    }

    /** What has died is dead, and who was paused goes on. */
    @Override
    void actCalmly() {
        processes.removeIf(SimMember::isDone);
        processes.forEach(process -> {
            process.paused = false;
            process.beat(true);
        });
    }

    @Override
    String unsettled() {
        DescribeGroups.Group group = harness.described();
        if (processes.isEmpty()) {
            return group.members.isEmpty() ? "" : "members without a process";
        }
        List<String> problems = new ArrayList<>();
        if (!group.state.equals("stable") || group.members.size() != processes.size()) {
            problems.add(group.state + " with " + group.members.size() + " members, processes: " + processes.size());
        }
        Map<String, Set<TopicPartition>> view = view();
        for (SimMember process : processes) {
            if (!process.owned.equals(view.get(process.id))) {
                problems.add(process.id + " owns " + process.owned + ", not " + view.get(process.id));
            }
        }
        group.partitions.stream()
                .filter(partition -> partition.owner.isEmpty() && isWanted(group, partition.partition.topic()))
                .forEach(partition -> problems.add(partition.partition + " belongs to nobody"));
        return String.join("; ", problems);
    }

    private static boolean isWanted(DescribeGroups.Group group, String topic) {
        return group.members.stream().anyMatch(member -> member.subscribedTopics.contains(topic));
    }
}

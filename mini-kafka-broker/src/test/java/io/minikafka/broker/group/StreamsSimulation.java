package io.minikafka.broker.group;

import io.minikafka.broker.feature.streams.StreamsGroups;
import io.minikafka.broker.feature.streams.StreamsHeartbeat;
import io.minikafka.broker.feature.streams.core.ManagedTopic;
import io.minikafka.broker.feature.streams.core.Task;
import io.minikafka.broker.feature.streams.core.TaskRoles;
import io.minikafka.broker.feature.streams.core.TestTopologies;
import io.minikafka.broker.feature.streams.core.Topology;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Threads of a few processes on a bad network, with new coordinators and changing topics. No two members may have a task active, no
 * process may have it open twice, and the commit of an owner always counts.
 */
final class StreamsSimulation extends Simulation {
    private static final Topology TOPOLOGY = TestTopologies.topology("orders refunds >keyed", "<keyed:5 +counts");

    private final List<Client> clients = new ArrayList<>();
    private final Queue<Runnable> creations = new ArrayDeque<>();
    private int ids;

    StreamsSimulation(long seed) {
        super(seed);
        settings.sessionMs = 10_000;
        settings.delayMs = 100;
        settings.standbys = 1;
        harness.setTopic("refunds", 2);
    }

    private final class Client {
        final TestStreamThread thread = new TestStreamThread((char) ('a' + random.nextInt(3)) + "-" + ++ids);
        final Map<Task, Integer> activeSinceEpoch = new HashMap<>();
        SimLink link = connect();
        boolean waits;

        /** False from its removal until it has joined again. What it believes meanwhile does not count. */
        boolean isMember;

        void beat() {
            if (!waits) {
                waits = true;
                thread.topology = TOPOLOGY;
                StreamsHeartbeat request = thread.request();
                SimLink on = link;
                on.requests.add(() -> arrive(request, on));
            }
        }

        private void arrive(StreamsHeartbeat request, SimLink on) {
            try {
                StreamsHeartbeat.Result result = GroupHarness.outcome(new StreamsGroups(harness.coordinator)
                        .heartbeat(GroupHarness.GROUP, request, on.broker, StreamsSimulation.this::create));
                isMember |= request.memberEpoch() == 0 && !on.clientClosed;
                on.answer(result, this::answered);
            } catch (BrokerException e) {
                require(e.code().retriable() || isFencing(e), e.toString());
                on.answer(e, this::refused);
            }
        }

        private void answered(StreamsHeartbeat.Result result) {
            waits = false;
            thread.take(result);
            activeSinceEpoch.keySet().retainAll(thread.target.active());
            thread.target.active().forEach(task -> activeSinceEpoch.putIfAbsent(task, thread.epoch));
        }

        private void refused(BrokerException e) {
            waits = false;
            thread.failed();
            if (isFencing(e)) {
                thread.fenced();
                activeSinceEpoch.clear();
            }
        }

        void reconnect() {
            link.closeByClient();
            link = connect();
            waits = false;
            thread.failed();
        }

        void leave() {
            clients.remove(this);
            thread.epoch = MemberHeartbeat.LEAVE;
            waits = false;
            beat();
        }

        /** Under the oldest epoch that may count. */
        void commit() {
            Task task = new Task("1", random.nextInt(5));
            if (!isMember || thread.epoch == 0 || !harness.topics.containsKey("keyed")) {
                return;
            }
            harness.store.fail(false);
            boolean counts = harness.commit(
                            thread.id,
                            activeSinceEpoch.getOrDefault(task, thread.epoch),
                            1,
                            new TopicPartition("keyed", task.partition()))
                    .get(0)
                    .isEmpty();
            require(
                    counts || !activeSinceEpoch.containsKey(task),
                    "the commit of " + thread.id + " for its task " + task + " is refused");
            require(
                    !counts
                            || clients.stream()
                                    .noneMatch(other -> other != this
                                            && other.open(TaskRoles::active).contains(task)),
                    thread.id + " commits the task of another member");
            acceptedCommits += counts ? 1 : 0;
            refusedCommits += counts ? 0 : 1;
        }

        Set<Task> open(Function<TaskRoles, Set<Task>> role) {
            return Stream.of(thread.completed, thread.opening, thread.target)
                    .filter(roles -> isMember)
                    .flatMap(roles -> role.apply(roles).stream())
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private static boolean isFencing(BrokerException e) {
        return e.code() == ErrorCode.UNKNOWN_MEMBER_ID || e.code() == ErrorCode.FENCED_MEMBER_EPOCH;
    }

    private CompletableFuture<Optional<String>> create(List<ManagedTopic> topics) {
        CompletableFuture<Optional<String>> done = new CompletableFuture<>();
        creations.add(() -> {
            topics.forEach(topic -> harness.setTopic(topic.name(), topic.partitions()));
            done.complete(Optional.empty());
        });
        return done;
    }

    @Override
    void happen() {
        switch (random.nextInt(27)) {
            case 0, 1, 2, 3, 4 -> someRequestArrives(4);
            case 5, 6, 7, 8, 9 -> some(client -> runNext(client.link.answers));
            case 10, 11, 12, 13, 14 -> some(Client::beat);
            case 15, 16, 17 -> some(client -> client.thread.reconcile());
            case 18 -> some(Client::commit);
            case 19 -> some(Client::reconnect);
            case 20 -> harness.clock.advanceMs(random.nextInt(300));
            case 21 -> sometimes(3, this::start);
            case 22 -> sometimes(15, () -> some(random.nextInt(3) == 0 ? clients::remove : Client::leave));
            case 23 -> runNext(creations);
            case 24 -> sometimes(2, this::acceptGrowth);
            default -> sometimes(8, this::somethingRare);
        }
    }

    private void somethingRare() {
        switch (random.nextInt(8)) {
            case 0, 1 -> changeCoordinator();
            case 2 ->
                harness.setTopic(
                        "refunds", Math.min(7, harness.topics.get("refunds").partitionCount() + 1));
            case 3 -> harness.recreateTopic("refunds", 1 + random.nextInt(6));
            case 4 -> harness.deleteTopic("counts");
            case 5 -> settings.standbys = random.nextInt(3);
            case 6 -> harness.clock.advanceMs(random.nextInt(10_000));
            default -> harness.store.fail(true);
        }
    }

    private void acceptGrowth() {
        settings.acceptedGrownTopics =
                List.of("refunds:" + harness.topics.get("refunds").partitionCount());
    }

    /** Clients do not always notice it, and then do not repeat their reports. */
    private void changeCoordinator() {
        harness.store.fail(false);
        List<String> before =
                harness.described().members.stream().map(Json::text).toList();
        harness.restart();
        require(
                harness.described().members.stream().map(Json::text).toList().equals(before),
                "the new coordinator lacks " + before);
        sometimes(2, () -> {
            cutConnections();
            clients.forEach(Client::reconnect);
        });
    }

    private void start() {
        if (clients.size() < MAX_PROCESSES) {
            clients.add(new Client());
        }
    }

    private void some(Consumer<Client> action) {
        if (!clients.isEmpty()) {
            action.accept(clients.get(random.nextInt(clients.size())));
        }
    }

    private static void runNext(Queue<Runnable> queue) {
        Optional.ofNullable(queue.poll()).ifPresent(Runnable::run);
    }

    @Override
    void check() {
        Set<String> members = harness.described().members.stream()
                .map(member -> member.memberId)
                .collect(Collectors.toSet());
        Set<String> seen = new HashSet<>();
        for (Client client : clients) {
            client.isMember &= members.contains(client.thread.id);
            Set<Task> open = client.open(TaskRoles::active);
            open.forEach(task -> require(seen.add(task.toString()), task + " is active twice"));
            open.addAll(client.open(TaskRoles::standby));
            open.forEach(task -> require(
                    seen.add(client.thread.process + task),
                    task + " is open twice in process " + client.thread.process));
        }
    }

    @Override
    void actCalmly() {
        acceptGrowth();
        runNext(creations);
        for (Client client : clients) {
            client.thread.reconcile();
            client.beat();
        }
    }

    @Override
    String unsettled() {
        if (clients.isEmpty()) {
            return "";
        }
        long processes =
                clients.stream().map(client -> client.thread.process).distinct().count();
        String expected =
                "stable, " + (5 + Math.max(4, harness.topics.get("refunds").partitionCount())) + " active, "
                        + 5 * Math.min(settings.standbys, processes - 1) + " standby";
        String found = harness.described().state + ", " + count(TaskRoles::active) + " active, "
                + count(TaskRoles::standby) + " standby";
        return found.equals(expected) ? "" : found + " instead of " + expected;
    }

    private int count(Function<TaskRoles, Set<Task>> role) {
        return clients.stream()
                .mapToInt(client -> role.apply(client.thread.completed).size())
                .sum();
    }
}

package io.minikafka.broker.group.classic;

import io.minikafka.broker.group.classic.ClassicMembers.State;
import io.minikafka.common.error.BrokerException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The requests of a classic group that wait for other members: at most one JoinGroup, SyncGroup and Heartbeat request of
 * each member. {@link #answer} compares them with the state of the group. On the coordinator's owner only.
 */
public final class ClassicWaits {
    private final Map<String, Join> joins = new HashMap<>();
    private final Map<String, Sync> syncs = new HashMap<>();
    private final Map<String, Heartbeat> heartbeats = new HashMap<>();

    private record Join(JoinGroup request, BooleanSupplier isConnected, CompletableFuture<JoinedGroup> future) {}

    private record Sync(MemberGeneration sender, CompletableFuture<SyncedGroup> future) {}

    private record Heartbeat(MemberGeneration sender, CompletableFuture<Void> future) {}

    public CompletableFuture<JoinedGroup> join(String memberId, JoinGroup request, BooleanSupplier isConnected) {
        Join wait = new Join(request, isConnected, new CompletableFuture<>());
        Optional.ofNullable(joins.put(memberId, wait)).ifPresent(old -> refuse(old.future()));
        return wait.future();
    }

    public CompletableFuture<SyncedGroup> sync(MemberGeneration sender) {
        Sync wait = new Sync(sender, new CompletableFuture<>());
        Optional.ofNullable(syncs.put(sender.memberId(), wait)).ifPresent(old -> refuse(old.future()));
        return wait.future();
    }

    /** The caller completes the future when the member has waited long enough. */
    public CompletableFuture<Void> heartbeat(MemberGeneration sender) {
        endHeartbeat(sender.memberId());
        Heartbeat wait = new Heartbeat(sender, new CompletableFuture<>());
        heartbeats.put(sender.memberId(), wait);
        return wait.future();
    }

    /** Nothing has changed for the member. */
    public void endHeartbeat(String memberId) {
        Optional.ofNullable(heartbeats.remove(memberId))
                .ifPresent(wait -> wait.future().complete(null));
    }

    /** The member has sent the same request again, on another connection: nobody reads the answer to the old one. */
    private static void refuse(CompletableFuture<?> old) {
        old.completeExceptionally(ClassicMembers.rebalancing());
    }

    /** Members that send no heartbeats because they wait for an answer. */
    public boolean isWaiting(String memberId) {
        return joins.containsKey(memberId) || syncs.containsKey(memberId);
    }

    /** Members whose connection was closed while they waited for the others to join. */
    public Set<String> disconnected() {
        return joins.entrySet().stream()
                .filter(join -> !join.getValue().isConnected().getAsBoolean())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /**
     * Answers all requests for which there is an answer now.
     *
     * @return the members that were answered: they send heartbeats again
     */
    public Set<String> answer(ClassicMembers now) {
        Map<String, Runnable> answers = new LinkedHashMap<>(); // run last: whoever reads them may send the next request
        joins.forEach((memberId, join) -> {
            if (now.state() != State.PREPARING || !now.members().containsKey(memberId)) {
                answers.put(memberId, () -> complete(join.future(), () -> joined(now, memberId, join.request())));
            }
        });
        joins.keySet().removeAll(answers.keySet());
        Map<String, Runnable> syncAnswers = new LinkedHashMap<>();
        syncs.forEach((memberId, sync) -> {
            if (now.state() != State.COMPLETING || !isCurrent(now, sync.sender())) {
                syncAnswers.put(
                        memberId,
                        () -> complete(sync.future(), () -> {
                            check(now, sync.sender());
                            return now.synced(memberId);
                        }));
            }
        });
        syncs.keySet().removeAll(syncAnswers.keySet());
        List<Heartbeat> over = heartbeats.values().stream()
                .filter(heartbeat -> heartbeat.future().isDone()
                        || now.state() == State.PREPARING
                        || !isCurrent(now, heartbeat.sender()))
                .toList();
        heartbeats.values().removeAll(over);
        answers.values().forEach(Runnable::run);
        syncAnswers.values().forEach(Runnable::run);
        over.forEach(heartbeat -> complete(heartbeat.future(), () -> {
            check(now, heartbeat.sender());
            return null;
        }));
        Set<String> answered = new HashSet<>(answers.keySet());
        answered.addAll(syncAnswers.keySet());
        return answered;
    }

    private static JoinedGroup joined(ClassicMembers now, String memberId, JoinGroup request) {
        if (now.pending().containsKey(memberId)) {
            return JoinedGroup.memberIdRequired(memberId);
        }
        now.member(memberId, request.member().identity().instanceId());
        return now.joined(memberId, request.support());
    }

    private static boolean isCurrent(ClassicMembers now, MemberGeneration sender) {
        return now.members().containsKey(sender.memberId())
                && now.generation().of(sender.memberId()) == sender.generation();
    }

    /** The group has begun a rebalance since, or even finished it: the member has to join again. */
    private static void check(ClassicMembers now, MemberGeneration sender) {
        now.member(sender.memberId(), sender.instanceId());
        if (now.state() == State.PREPARING || now.generation().of(sender.memberId()) != sender.generation()) {
            throw ClassicMembers.rebalancing();
        }
    }

    private static <T> void complete(CompletableFuture<T> future, Supplier<T> answer) {
        try {
            future.complete(answer.get());
        } catch (BrokerException e) {
            future.completeExceptionally(e);
        }
    }

    /** Ends all waiting with this failure. */
    public void fail(BrokerException failure) {
        joins.values().forEach(join -> join.future().completeExceptionally(failure));
        syncs.values().forEach(sync -> sync.future().completeExceptionally(failure));
        heartbeats.values().forEach(heartbeat -> heartbeat.future().completeExceptionally(failure));
        joins.clear();
        syncs.clear();
        heartbeats.clear();
    }
}

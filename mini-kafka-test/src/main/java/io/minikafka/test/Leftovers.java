package io.minikafka.test;

import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.classic.LeavingMember;
import io.minikafka.broker.group.model.GroupDescription;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.start.BrokerState;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.transaction.TransactionCoordinator;
import io.minikafka.broker.transaction.TransactionDescription;
import io.minikafka.common.InternalTopics;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.DeleteGroups;
import io.minikafka.common.api.ListGroups;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** What earlier tests have left in a broker. Used by one thread at a time; any may call {@link #removed}. */
final class Leftovers {
    private static final Duration PATIENCE = Duration.ofMillis(500);

    private final Map<TopicPartition, Long> hiddenBefore = new HashMap<>();
    private volatile Map<String, Long> removed = Map.of();

    /**
     * Hides all records, and deletes the groups without members. Topics stay and offsets go on, so that consumers of the
     * application under test go on too. Its transactions have a moment to end; then they are aborted.
     *
     * @param closed ids of members that are gone, but have not left their groups
     */
    void remove(BrokerState state, Set<String> closed) {
        endTransactions(state.transactions());
        TopicRegistry topics = state.registry();
        GroupCoordinator groups = state.groups();
        hiddenBefore.clear();
        Map<String, Long> counts = new TreeMap<>();
        for (Partition partition : topics.partitions()) {
            if (!InternalTopics.NAMES.contains(partition.id().topic())) {
                hiddenBefore.put(partition.id(), partition.log().logEndOffset());
                counts.merge(
                        partition.id().topic(), partition.log().logEndOffset() - partition.logStartOffset(), Long::sum);
            }
        }
        counts.values().removeIf(count -> count == 0);
        removed = counts;
        hide(topics);
        List<String> all = Answers.await(groups.list(Access.BROKER)).groups.stream()
                .map((ListGroups.Group group) -> group.groupId)
                .toList();
        if (!closed.isEmpty()) {
            Answers.await(groups.descriptions(Access.BROKER, all))
                    .forEach(group -> removeMembers(group, closed, groups));
        }
        Answers.await(groups.delete(Access.BROKER, new DeleteGroups.Request(all))); // refuses those with members
        state.queues().ifUsed().ifPresent(queues -> {
            List<String> staying = Answers.await(groups.idsOf(GroupType.SHARE));
            all.stream().filter(id -> !staying.contains(id)).forEach(id -> Answers.await(queues.unload(id)));
        });
    }

    /** The number of records that the last call of {@link #remove} has hidden, by topic. The marker of a transaction counts as one. */
    Map<String, Long> removed() {
        return removed;
    }

    /** A consumer with {@code read_committed} would not get the records of the next test before they end. */
    private static void endTransactions(TransactionCoordinator transactions) {
        long beganNanos = System.nanoTime();
        Duration waited = Duration.ZERO;
        List<TransactionDescription> open = openFor(waited, transactions);
        while (!open.isEmpty() && waited.compareTo(PATIENCE) < 0) {
            Await.pause();
            waited = Duration.ofNanos(System.nanoTime() - beganNanos);
            open = openFor(waited, transactions);
        }
        open.forEach(left -> transactions
                .abort(Access.BROKER, left.transactionalId(), OptionalLong.empty())
                .exceptionally(ended -> null) // by its producer, meanwhile
                .join());
    }

    private static List<TransactionDescription> openFor(Duration time, TransactionCoordinator transactions) {
        return Answers.await(transactions.list(Access.BROKER, time.toMillis()));
    }

    private static void removeMembers(GroupDescription group, Set<String> closed, GroupCoordinator groups) {
        List<LeavingMember> leaving = group.members().stream()
                .map(GroupDescription.Member::identity)
                .filter(member -> closed.contains(member.memberId()))
                .map(member -> new LeavingMember(member.memberId(), member.instanceId(), "its test has ended"))
                .toList();
        if (!leaving.isEmpty()) {
            Answers.await(groups.leaveGroup(Access.BROKER, group.group().groupId(), leaving));
        }
    }

    /** The broker has started again, and has read all records that its files have. */
    void hide(TopicRegistry topics) {
        hiddenBefore.forEach((partition, offset) -> topics.find(
                        Access.BROKER, AclOperation.READ, partition.topic(), partition.partition())
                .filter(found -> found.log().logEndOffset() >= offset) // otherwise a later topic of the same name
                .ifPresent(found -> found.hideRecordsBefore(offset)));
    }
}

package io.minikafka.consumer;

import io.minikafka.common.ConsumerGroupMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.ownership.PartitionOwner;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Applies the assignment of the group on the polling thread, step by step: revokes partitions, adds new ones, calls the
 * listener, and tells {@link GroupMembership} which partitions the consumer owns.
 *
 * <p>Threads: the polling thread.
 */
final class AssignmentHandler {
    private final Subscription subscription;
    private final Partitions partitions;
    private final Network network;
    private final Network.Group group;
    private final Mailbox mailbox;

    /** Still held, because their owner is not ready. They are revoked even if the group has assigned them again since. */
    private final Set<TopicPartition> revoking = new HashSet<>();

    private GroupSnapshot applied = GroupSnapshot.OUTSIDE;
    private boolean subscriptionChanged;
    private RuntimeException refusal; // null unless the next poll must throw it

    /** {@code network} must have a group id. */
    AssignmentHandler(Subscription subscription, Partitions partitions, Network network, Mailbox mailbox) {
        this.subscription = subscription;
        this.partitions = partitions;
        this.network = network;
        this.group = network.group.orElseThrow();
        this.mailbox = mailbox;
    }

    String memberId() {
        return group.membership.memberId();
    }

    /** The membership in which the current partitions were assigned, for a transaction. */
    ConsumerGroupMetadata groupMetadata() {
        return new ConsumerGroupMetadata(
                group.coordinator.groupId(), group.membership.epochIn(applied.incarnation), memberId());
    }

    /** The membership in which the current partitions were assigned. */
    int incarnation() {
        return applied.incarnation;
    }

    /** The next poll sends the new subscription to the group. */
    void subscriptionChanged() {
        subscriptionChanged = true;
        refusal = null;
        partitions.restrictTo(subscription::includes);
    }

    /** Applies the latest assignment and calls the listener. Throws what the listener threw, or the group's refusal. */
    void update(OffsetCommitter commits, Duration commitTimeout) {
        if (applied.isFenced()) {
            throw applied.failure;
        }
        if (subscriptionChanged) {
            subscriptionChanged = false;
            startSubscription();
        }

        GroupSnapshot latest = group.membership.snapshot();
        if (latest.version != applied.version || !revoking.isEmpty()) {
            ListenerCalls calls = new ListenerCalls();
            if (latest.kind == GroupSnapshot.Kind.MEMBER) {
                applyAssignment(latest, commits, commitTimeout, calls);
            } else {
                loseAll(latest, calls);
            }
            calls.throwFirst();
        }
        if (refusal != null) {
            RuntimeException thrown = refusal;
            subscriptionChanged(); // the next poll tries again, because the cause may be gone by then
            throw thrown;
        }
        if (subscription.matchesNothing() && applied.kind == GroupSnapshot.Kind.MEMBER) {
            // A heartbeat cannot express an empty subscription.
            ListenerCalls calls = new ListenerCalls();
            leave(commits, commits.budget(commitTimeout), false, "no topic matches its pattern", calls);
            subscriptionChanged();
            mailbox.signal();
            calls.throwFirst();
        }
        subscription.throwIfInvalid();
    }

    /** Whether the partitions are certain to belong to this consumer. If not, this sends a heartbeat to find out. */
    boolean canReturnRecords() {
        if (group.membership.canReturnRecords(applied.version)) {
            return true;
        }
        if (applied.kind == GroupSnapshot.Kind.MEMBER) {
            network.run(group.membership::heartbeatNow);
        }
        return false;
    }

    private void startSubscription() {
        Consumer<RuntimeException> onFailure = e -> mailbox.post(() -> refusal = e);
        if (subscription.mode() == Subscription.Mode.PATTERN) {
            Pattern pattern = subscription.pattern();
            Consumer<List<String>> onTopics = names -> mailbox.post(() -> subscription.matched(pattern, names));
            network.run(() -> group.topics.subscribe(pattern, onTopics, onFailure));
        } else {
            List<String> topics = List.copyOf(subscription.topics());
            network.run(() -> group.topics.subscribe(topics, onFailure));
        }
    }

    private void applyAssignment(
            GroupSnapshot latest, OffsetCommitter commits, Duration commitTimeout, ListenerCalls calls) {
        long startNanos = System.nanoTime();
        revoking.addAll(minus(partitions.assigned(), latest.assignment));
        Set<TopicPartition> revoked = Set.copyOf(revoking);
        if (!revoked.isEmpty()
                && !owner().map(one -> one.isReadyToRevoke(revoked)).orElse(true)) {
            applied = latest;
            return;
        }
        commits.autoCommitAndWait(commitTimeout);
        if (!revoked.isEmpty()) {
            calls.run(group.metrics.revokedMs, () -> subscription.listener().onPartitionsRevoked(revoked));
            release(revoked);
        }
        applied = latest;
        acknowledge(latest.assignment);
        Set<TopicPartition> added = minus(latest.assignment, partitions.assigned());
        partitions.add(added);
        partitions.restrictTo(subscription::includes);
        owner().ifPresent(one ->
                added.forEach(each -> one.own(new OwnedState(partitions, partitions.get(each), network))));
        calls.run(group.metrics.assignedMs, () -> subscription.listener().onPartitionsAssigned(added));
        group.metrics.rebalanced(startNanos);
    }

    private Optional<PartitionOwner> owner() {
        return Optional.of(subscription.listener())
                .filter(PartitionOwner.class::isInstance)
                .map(PartitionOwner.class::cast);
    }

    private void loseAll(GroupSnapshot latest, ListenerCalls calls) {
        Set<TopicPartition> lost = partitions.assigned();
        applied = latest;
        if (latest.failure != null) {
            refusal = latest.failure;
        }
        group.metrics.failedRebalances.record(1);
        if (!lost.isEmpty()) {
            calls.run(group.metrics.lostMs, () -> subscription.listener().onPartitionsLost(lost));
        }
        release(lost);
        acknowledge(Set.of());
    }

    private void acknowledge(Set<TopicPartition> held) {
        long version = applied.version;
        network.run(() -> group.membership.acknowledge(version, held));
    }

    private void release(Set<TopicPartition> given) {
        revoking.removeAll(given);
        partitions.remove(given);
        network.run(() -> network.fetcher.forget(given));
    }

    /**
     * Revokes all partitions and leaves the group.
     *
     * @param quietly does not tell the group, which keeps its place until the session expires
     * @param reason for the group's history
     * @return completes when the broker has answered or cannot be reached
     */
    CompletableFuture<Void> leave(
            OffsetCommitter commits, WaitBudget budget, boolean quietly, String reason, ListenerCalls calls) {
        Set<TopicPartition> held = partitions.assigned();
        GroupSnapshot latest = group.membership.snapshot();
        boolean lost = latest.kind != GroupSnapshot.Kind.MEMBER || latest.incarnation != applied.incarnation;
        if (!held.isEmpty() && lost) {
            calls.run(group.metrics.lostMs, () -> subscription.listener().onPartitionsLost(held));
        } else if (!held.isEmpty()) {
            calls.run(() -> budget.spend(commits::autoCommitAndWait)); // it must leave even if it is interrupted here
            calls.run(group.metrics.revokedMs, () -> subscription.listener().onPartitionsRevoked(held));
        }
        release(held);
        CompletableFuture<Void> heard = new CompletableFuture<>();
        // No older assignment can arrive after this.
        applied = network.call(() -> {
            group.topics.stop();
            if (quietly) {
                group.membership.leaveSilently();
                heard.complete(null);
            } else {
                group.membership.leave(reason).thenAccept(heard::complete);
            }
            return group.membership.snapshot();
        });
        mailbox.runTasks();
        subscriptionChanged = false;
        refusal = null;
        return heard;
    }

    private static Set<TopicPartition> minus(Set<TopicPartition> from, Collection<TopicPartition> without) {
        Set<TopicPartition> rest = new HashSet<>(from);
        rest.removeAll(without);
        return Collections.unmodifiableSet(rest);
    }
}

package io.minikafka.broker.group.members;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.group.classic.ClassicMembers;
import io.minikafka.broker.group.classic.JoinGroup;
import io.minikafka.broker.group.classic.JoinedGroup;
import io.minikafka.broker.group.model.MemberConnection;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.group.store.GroupJournal;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.error.BrokerException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Lets a consumer or a classic member take over an empty group of a {@code GroupKind.WithCommits}. The group keeps its kind and its records
 * until a join is accepted. On the coordinator's owner only.
 */
public final class KindTakeover {
    private final GroupJournal journal;
    private final Function<ClassicMembers, ClassicGroupMembers> classic;

    /** Has only the member ids with which classic clients are to join again. It is null until one asks. */
    private ClassicGroupMembers pending;

    public KindTakeover(GroupJournal journal, Function<ClassicMembers, ClassicGroupMembers> classic) {
        this.classic = classic;
        this.journal = journal;
    }

    /** {@code onAccepted} gets the new members after the tombstone of the kind has been written */
    public ConsumerGroupHeartbeat.Result joinConsumer(
            StateRecord tombstone,
            ConsumerGroupMembers next,
            MemberHeartbeat heartbeat,
            MemberConnection from,
            Consumer<Members> onAccepted) {
        try {
            return journal.withFirstWrite(tombstone, () -> next.heartbeat(heartbeat, from));
        } finally {
            if (next.size() == 0) {
                next.close(ClassicMembers.rebalancing());
            } else {
                onAccepted.accept(next);
            }
        }
    }

    /** A classic join writes nothing, so the tombstone is a batch of its own. */
    public CompletableFuture<JoinedGroup> joinClassic(
            StateRecord tombstone, JoinGroup request, MemberConnection from, Consumer<Members> onAccepted) {
        if (pending == null) {
            pending = classic.apply(ClassicMembers.empty(journal.metadata().epoch(), ""));
        }
        ClassicGroupMembers next = pending;
        CompletableFuture<JoinedGroup> answer = next.join(request, from);
        if (next.size() > 0) {
            pending = null;
            try {
                journal.write(journal.metadata(), List.of(tombstone));
            } catch (BrokerException e) {
                next.close(e);
                throw e;
            }
            onAccepted.accept(next);
        }
        return answer;
    }

    /** Forgets the pending member ids. */
    public void cancel() {
        if (pending != null) {
            pending.close(ClassicMembers.rebalancing());
            pending = null;
        }
    }
}

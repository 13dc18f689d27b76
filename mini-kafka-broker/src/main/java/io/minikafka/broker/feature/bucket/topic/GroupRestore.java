package io.minikafka.broker.feature.bucket.topic;

import io.minikafka.broker.group.MirroredGroups;
import io.minikafka.broker.group.model.GroupOffset;
import io.minikafka.broker.group.model.OffsetChange;
import io.minikafka.broker.group.store.OffsetsOfTopic;
import io.minikafka.broker.topic.TopicChanges;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.rpc.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Gives one group its saved offsets, at its coordinator. Threads: any. */
record GroupRestore(String topic, String topicId, OffsetsOfTopic.OfGroup saved) {
    private static final int SHOWN_OFFSETS = 1_000;

    enum Outcome {
        RESTORED,
        ACTIVE,
        HAS_OFFSETS,
        OTHER_TYPE
    }

    static GroupRestore read(JsonObject in) {
        return new GroupRestore(
                in.string("topic"),
                in.string("topicId"),
                new OffsetsOfTopic.OfGroup(
                        in.string("groupId"),
                        in.bool("share", false),
                        in.list(
                                "offsets",
                                one -> new OffsetsOfTopic.Offset(
                                        one.int32("partition"), one.int64("offset"), one.string("metadata")))));
    }

    JsonObject toJson() {
        return JsonObject.EMPTY
                .with("topic", topic)
                .with("topicId", topicId)
                .with("groupId", saved.groupId())
                .with("share", saved.isShare())
                .with(
                        "offsets",
                        saved.offsets().stream()
                                .map(one -> JsonObject.EMPTY
                                        .with("partition", (long) one.partition())
                                        .with("offset", one.offset())
                                        .with("metadata", one.metadata()))
                                .toList());
    }

    CompletableFuture<Outcome> run(MirroredGroups groups, TopicChanges.Mode mode) {
        return groups.read(saved.groupId(), topic::equals).thenCompose(now -> {
            List<OffsetChange> changes = changesFrom(now);
            Outcome outcome = changes.isEmpty() ? Outcome.RESTORED : outcomeOf(changes, now);
            if (changes.isEmpty() || outcome != Outcome.RESTORED || mode == TopicChanges.Mode.VALIDATE) {
                return CompletableFuture.completedFuture(outcome);
            }
            return groups.write(saved.groupId(), saved.isShare(), changes, () -> {})
                    .handle((written, failure) -> {
                        if (failure != null && BrokerException.of(failure).code() != ErrorCode.REBALANCE_IN_PROGRESS) {
                            throw BrokerException.of(failure);
                        }
                        return failure == null ? Outcome.RESTORED : Outcome.ACTIVE;
                    });
        });
    }

    /** They need no leader epoch, because the logs are committed and on the disk before any group gets its offsets. */
    private List<OffsetChange> changesFrom(MirroredGroups.State now) {
        List<OffsetChange> changes = new ArrayList<>();
        for (OffsetsOfTopic.Offset wanted : saved.offsets()) {
            TopicPartition partition = new TopicPartition(topic, wanted.partition());
            GroupOffset own = now.offsets().get(partition);
            if (own == null || own.offset() != wanted.offset()) {
                changes.add(new OffsetChange(
                        new TopicIdPartition(partition, topicId),
                        wanted.offset(),
                        wanted.metadata(),
                        RecordBatch.NO_LEADER_EPOCH));
            }
        }
        return changes;
    }

    private Outcome outcomeOf(List<OffsetChange> changes, MirroredGroups.State now) {
        if (now.exists() && now.isShare() != saved.isShare()) {
            return Outcome.OTHER_TYPE;
        }
        if (changes.stream().anyMatch(change -> now.offsets().containsKey(change.partition().partition))) {
            return Outcome.HAS_OFFSETS;
        }
        return now.isInUse() ? Outcome.ACTIVE : Outcome.RESTORED;
    }

    /** What the operator has to do or know after this outcome. */
    Optional<String> todo(Outcome outcome, String restoreCommand) {
        return switch (outcome) {
            case RESTORED -> Optional.empty();
            case ACTIVE ->
                Optional.of(notMoved("it is active. If it reads " + topic
                        + ", it can repeat or skip records. Stop its members, and run \"" + restoreCommand
                        + "\" again"));
            case HAS_OFFSETS ->
                Optional.of(notMoved("it already has other offsets in " + topic
                        + ". To take it back, stop its members, and run \"mini-kafka groups reset-offsets GROUP --topic "
                        + topic
                        + ":PARTITION --to OFFSET\""));
            case OTHER_TYPE -> Optional.of(notMoved("its id now belongs to another type of group"));
        };
    }

    private String notMoved(String reason) {
        return "Group " + saved.groupId() + " is not moved, because " + reason + ". Its saved offsets, by partition: "
                + saved.offsets().stream()
                        .limit(SHOWN_OFFSETS)
                        .map(one -> one.partition() + "=" + one.offset())
                        .collect(Collectors.joining(", "))
                + (saved.offsets().size() > SHOWN_OFFSETS ? ", and more" : "");
    }
}

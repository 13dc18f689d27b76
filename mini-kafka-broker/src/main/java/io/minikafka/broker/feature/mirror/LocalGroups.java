package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.broker.group.MirroredGroups;
import io.minikafka.broker.group.MirroredGroups.State;
import io.minikafka.broker.group.model.GroupOffset;
import io.minikafka.broker.group.model.OffsetChange;
import io.minikafka.broker.group.model.OffsetOrigin;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Lists;
import io.minikafka.common.api.MirrorOffsets;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Lets the mirror controller read and write the groups of the target cluster. This class both sends and serves
 * {@code mirrorOffsets}.
 *
 * <p>Threads: any for {@link #serve}; the mirror thread for the rest.
 */
record LocalGroups(TargetCluster cluster) {
    private enum Action {
        LIST,
        READ,
        WRITE
    }

    /** The groups that have offsets in the mirror's topics. Notes a delay if some coordinator has not answered. */
    CompletableFuture<Set<String>> list(MirrorImage mirror, SyncProblems problems) {
        Set<String> groups = new HashSet<>();
        Set<Integer> loaded = new HashSet<>();

        return cluster.forEach(
                        cluster.brokers(),
                        broker -> ask(OptionalInt.of(broker), params(Action.LIST, mirror))
                                .thenAccept(result -> result.list("partitions", one -> one)
                                        .forEach(one -> {
                                            loaded.add(one.int32("partition"));
                                            groups.addAll(one.strings("groups"));
                                        }))
                                .exceptionally(failure -> null))
                .thenApply(done -> {
                    if (loaded.size() < cluster.leaders().partitionCount(TopicNames.CONSUMER_OFFSETS)) {
                        problems.delays.add("some groups here have no coordinator now");
                    }
                    return groups;
                });
    }

    CompletableFuture<State> read(MirrorImage mirror, String group) {
        return ask(coordinator(group), params(Action.READ, mirror).with("groupId", group))
                .thenApply(LocalGroups::state);
    }

    /** Whether clients work with the group here, also in other topics than the mirror's. */
    CompletableFuture<Boolean> isUsedHere(MirrorImage mirror, String group) {
        return read(mirror, group).thenApply(LocalGroups::isUsed);
    }

    /** The first offset that the group has not finished, or {@link Long#MAX_VALUE} if no client works with the group here. */
    CompletableFuture<Long> neededFrom(MirrorImage mirror, String group, TopicPartition partition) {

        return read(mirror, group)
                .thenApply(state -> isUsed(state)
                        ? Optional.ofNullable(state.offsets().get(partition))
                                .map(GroupOffset::offset)
                                .orElse(0L)
                        : Long.MAX_VALUE);
    }

    private static boolean isUsed(State state) {
        return state.isInUse()
                || state.hadMembers()
                || (state.exists() && state.offsets().isEmpty())
                || state.offsets().values().stream().anyMatch(one -> one.origin() == OffsetOrigin.LOCAL);
    }

    CompletableFuture<?> write(MirrorImage mirror, String group, boolean isShare, List<OffsetChange> changes) {
        return ask(
                coordinator(group),
                params(Action.WRITE, mirror)
                        .with("changedMs", mirror.changedMs())
                        .with("brokerId", (long) cluster.brokerId())
                        .with("groupId", group)
                        .with("share", isShare)
                        .with(
                                "partitions",
                                changes.stream().map(LocalGroups::json).toList()));
    }

    private OptionalInt coordinator(String group) {
        return CoordinatorRuntime.coordinatorOf(cluster.leaders(), TopicNames.CONSUMER_OFFSETS, group);
    }

    private static JsonObject params(Action action, MirrorImage mirror) {
        return JsonObject.EMPTY.with("action", action.name()).with("mirror", mirror.name());
    }

    private CompletableFuture<JsonObject> ask(OptionalInt broker, JsonObject params) {
        MirrorOffsets.Request request = new MirrorOffsets.Request(params);
        return cluster.ask(broker, request, () -> serve(request)).thenApply(result -> result.fields);
    }

    CompletableFuture<MirrorOffsets.Result> serve(MirrorOffsets.Request request) {
        JsonObject in = request.fields;
        MetadataImage image = cluster.image();
        String mirror = image.existingMirror(in.string("mirror")).name();
        Predicate<String> topics = name -> image.topic(name)
                .flatMap(TopicImage::mirror)
                .filter(copy -> copy.mirror().equals(mirror))
                .isPresent();
        MirroredGroups groups = new MirroredGroups(cluster.groups());
        CompletableFuture<JsonObject> result = switch (in.oneOf("action", Action.class)) {
            case LIST -> groups.list(topics).thenApply(LocalGroups::json);
            case READ -> groups.read(in.string("groupId"), topics).thenApply(LocalGroups::json);
            case WRITE ->
                groups.write(
                                in.string("groupId"),
                                in.bool("share", false),
                                in.list("partitions", LocalGroups::change),
                                () -> requireCurrent(in))
                        .thenApply(written -> JsonObject.EMPTY);
        };
        return result.thenApply(MirrorOffsets.Result::new);
    }

    /** Rejects a write from an abandoned sync or a former mirror controller, whose offsets may be older than those here. */
    private void requireCurrent(JsonObject in) {
        MirrorImage mirror = cluster.image().existingMirror(in.string("mirror"));
        if (mirror.changedMs() != in.int64("changedMs") || !cluster.isMirrorController(in.int32("brokerId"))) {
            throw BrokerException.ofElement(
                    ErrorCode.NOT_CONTROLLER,
                    "mirror " + mirror.name() + " has changed meanwhile, or another broker steers it");
        }
    }

    private static JsonObject json(Map<Integer, List<String>> groupsByPartition) {
        return JsonObject.EMPTY.with(
                "partitions",
                groupsByPartition.entrySet().stream()
                        .map(one -> JsonObject.EMPTY
                                .with("partition", (long) one.getKey())
                                .with("groups", one.getValue()))
                        .toList());
    }

    private static JsonObject json(State state) {
        List<JsonObject> offsets = state.offsets().entrySet().stream()
                .map(one -> json(
                                one.getKey(),
                                one.getValue().offset(),
                                one.getValue().metadata())
                        .with("origin", one.getValue().origin().name()))
                .toList();
        return JsonObject.EMPTY
                .with("exists", state.exists())
                .with("share", state.isShare())
                .with("inUse", state.isInUse())
                .with("hadMembers", state.hadMembers())
                .with("partitions", offsets);
    }

    private static State state(JsonObject in) {
        Map<TopicPartition, GroupOffset> offsets = new HashMap<>();
        for (JsonObject one : in.list("partitions", object -> object)) {
            offsets.put(
                    Lists.readPartition(one),
                    new GroupOffset(
                            one.int64("offset"), one.string("metadata"), one.oneOf("origin", OffsetOrigin.class)));
        }
        return new State(
                in.bool("exists", false),
                in.bool("share", false),
                in.bool("inUse", false),
                in.bool("hadMembers", false),
                offsets);
    }

    private static JsonObject json(OffsetChange change) {
        return json(change.partition().partition, change.offset(), change.metadata())
                .with("topicId", change.partition().topicId)
                .with("leaderEpoch", (long) change.leaderEpoch());
    }

    private static OffsetChange change(JsonObject in) {
        return new OffsetChange(
                new TopicIdPartition(Lists.readPartition(in), in.string("topicId")),
                in.int64("offset", OffsetChange.REMOVED, Long.MAX_VALUE),
                in.string("metadata"),
                in.int32("leaderEpoch"));
    }

    private static JsonObject json(TopicPartition partition, long offset, String metadata) {
        return JsonObject.EMPTY
                .with("topic", partition.topic())
                .with("partition", (long) partition.partition())
                .with("offset", offset)
                .with("metadata", metadata);
    }
}

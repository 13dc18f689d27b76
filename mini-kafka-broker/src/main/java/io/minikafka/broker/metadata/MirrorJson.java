package io.minikafka.broker.metadata;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.api.Lists;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Mirrors, what their topics say about them, and their commands as JSON. */
final class MirrorJson {
    private static final String SOURCE_CONFIG = "sourceConfig";

    private MirrorJson() {}

    static MirrorImage read(JsonObject in) {
        return new MirrorImage(
                in.string("name"),
                in.string("source"),
                readSourceConfig(in).orElse(Map.of()),
                in.string("sourceClusterId"),
                in.string("topics"),
                in.int64("sinceMs"),
                in.int64("bytesPerSecond"),
                in.string("schemasFrom"),
                in.bool("acls", false),
                in.oneOf("state", MirrorState.class),
                in.bool("forced", false),
                in.bool("deleteWhenDone", false),
                in.bool("sharesProducerIds", true),
                in.int64("createdMs"),
                in.int64("changedMs"),
                readHistory(in));
    }

    private static MirrorHistory readHistory(JsonObject in) {
        MirrorHistory history =
                new MirrorHistory(Map.of(), List.copyOf(in.stringsOrEmpty("left")), MirrorTopics.read(in));
        for (JsonObject copied : in.listOrEmpty("copied", object -> object)) {
            history = history.withCopied(copied.oneOf("kind", MirrorHistory.Kind.class), readFingerprints(copied));
        }
        return history;
    }

    private static Set<Long> readFingerprints(JsonObject in) {
        return in.strings("fingerprints").stream()
                .map(HexFormat::fromHexDigitsToLong)
                .collect(Collectors.toSet());
    }

    private static void writeHistory(JsonGenerator out, MirrorHistory history) throws IOException {
        if (!history.copied().isEmpty()) {
            Json.writeObjects(
                    out,
                    "copied",
                    new TreeSet<>(history.copied().keySet()),
                    (fields, kind) -> writeFingerprints(fields, kind, history.copied(kind)));
        }
        if (!history.left().isEmpty()) {
            Lists.writeStrings(out, "left", history.left());
        }
        if (!history.topics().equals(MirrorTopics.NONE)) {
            history.topics().addTo(JsonObject.EMPTY).writeFields(out);
        }
    }

    private static void writeFingerprints(JsonGenerator out, MirrorHistory.Kind kind, Set<Long> fingerprints)
            throws IOException {
        out.writeStringField("kind", kind.name().toLowerCase(Locale.ROOT));
        Lists.writeStrings(
                out,
                "fingerprints",
                fingerprints.stream().map(HexFormat.of()::toHexDigits).sorted().toList());
    }

    private static Optional<Map<String, String>> readSourceConfig(JsonObject in) {
        return in.has(SOURCE_CONFIG) ? Optional.of(in.texts(SOURCE_CONFIG)) : Optional.empty();
    }

    static void writeFields(JsonGenerator out, MirrorImage mirror) throws IOException {
        out.writeStringField("name", mirror.name());
        out.writeStringField("source", mirror.source());
        if (!mirror.sourceConfig().isEmpty()) {
            Lists.writeTexts(out, SOURCE_CONFIG, mirror.sourceConfig());
        }
        out.writeStringField("sourceClusterId", mirror.sourceClusterId());
        out.writeStringField("topics", mirror.topics());
        out.writeNumberField("sinceMs", mirror.sinceMs());
        out.writeNumberField("bytesPerSecond", mirror.bytesPerSecond());
        out.writeStringField("schemasFrom", mirror.schemasFrom());
        out.writeBooleanField("acls", mirror.acls());
        writeState(out, mirror.state(), mirror.forced(), mirror.deleteWhenDone());
        out.writeBooleanField("sharesProducerIds", mirror.sharesProducerIds());
        out.writeNumberField("createdMs", mirror.createdMs());
        out.writeNumberField("changedMs", mirror.changedMs());
        writeHistory(out, mirror.history());
    }

    private static void writeState(JsonGenerator out, MirrorState state, boolean forced, boolean delete)
            throws IOException {
        out.writeStringField("state", state.name().toLowerCase(Locale.ROOT));
        out.writeBooleanField("forced", forced);
        out.writeBooleanField("deleteWhenDone", delete);
    }

    static TopicMirror readOfTopic(JsonObject in) {
        return new TopicMirror(
                in.string("name"),
                in.string("sourceTopicId"),
                in.bool("confirmed", false),
                readStopped(in),
                readProgress(in));
    }

    static void writeFields(JsonGenerator out, TopicMirror mirror) throws IOException {
        out.writeStringField("name", mirror.mirror());
        out.writeStringField("sourceTopicId", mirror.sourceTopicId());
        out.writeBooleanField("confirmed", mirror.confirmed());
        writeStopped(out, mirror.stopped());
        writeProgress(out, mirror.progress());
    }

    private static Map<Integer, TopicMirror.Progress> readProgress(JsonObject in) {
        return in.mapOrEmpty(
                "progress",
                one -> one.int32("partition"),
                one -> new TopicMirror.Progress(
                        one.int32("sourceEpoch"),
                        one.int64("missedOffsets"),
                        one.int32(
                                "sourceBroker",
                                TopicMirror.Progress.SEVERAL_BROKERS,
                                Integer.MAX_VALUE,
                                TopicMirror.Progress.NO_BROKER)));
    }

    private static void writeProgress(JsonGenerator out, Map<Integer, TopicMirror.Progress> progress)
            throws IOException {
        if (!progress.isEmpty()) {
            Json.writeObjects(out, "progress", progress.entrySet(), (fields, one) -> {
                fields.writeNumberField("partition", one.getKey());
                fields.writeNumberField("sourceEpoch", one.getValue().sourceEpoch());
                fields.writeNumberField("missedOffsets", one.getValue().missedOffsets());
                fields.writeNumberField("sourceBroker", one.getValue().sourceBroker());
            });
        }
    }

    private static Map<Integer, String> readStopped(JsonObject in) {
        return in.map("stopped", one -> one.int32("partition"), one -> one.string("reason"));
    }

    private static void writeStopped(JsonGenerator out, Map<Integer, String> stopped) throws IOException {
        Json.writeObjects(out, "stopped", stopped.entrySet(), (fields, one) -> {
            fields.writeNumberField("partition", one.getKey());
            fields.writeStringField("reason", one.getValue());
        });
    }

    static MetadataCommand readCommand(JsonObject in) {
        String mirror = in.string("mirror");
        String topic = in.string("topic", "");
        String topicId = in.string("topicId", "");
        return switch (in.string("action")) {
            case "create" -> new MirrorCommand.Create(read(in.object("created")), in.int64("firstProducerId"));
            case "changeState" ->
                new MirrorCommand.ChangeState(
                        mirror,
                        in.int64("seenChangedMs"),
                        in.oneOf("state", MirrorState.class),
                        in.bool("forced", false),
                        in.bool("deleteWhenDone", false),
                        in.int64("nowMs"),
                        in.stringsOrEmpty("left"));
            case "reconfigure" ->
                new MirrorCommand.Reconfigure(
                        mirror,
                        readSourceConfig(in),
                        in.has("bytesPerSecond") ? OptionalLong.of(in.int64("bytesPerSecond")) : OptionalLong.empty());
            case "finish" -> new MirrorCommand.Finish(mirror, in.int64("createdMs"), in.int64("nowMs"));
            case "remember" ->
                new MirrorCommand.Remember(mirror, in.oneOf("kind", MirrorHistory.Kind.class), readFingerprints(in));
            case "leave" -> new MirrorCommand.Leave(mirror, in.int64("createdMs"), in.strings("left"));
            case "listTopics" -> new MirrorCommand.ListTopics(mirror, in.int64("createdMs"), MirrorTopics.read(in));
            case "advance" -> new MirrorCommand.Advance(mirror, topic, topicId, readProgress(in));
            case "remove" -> new MirrorCommand.Remove(mirror);
            case "mark" ->
                new MirrorCommand.Mark(
                        mirror, topic, topicId, in.string("sourceTopicId"), TopicJson.readInitialPartitions(in));
            case "confirm" -> new MirrorCommand.Confirm(mirror, topic, topicId);
            case "release" -> new MirrorCommand.Release(mirror, topic, topicId);
            case "follow" ->
                new MirrorCommand.Follow(
                        mirror,
                        topic,
                        topicId,
                        in.int32("partitions"),
                        TopicJson.readInitialPartitions(in),
                        in.texts("configs"));
            case "stop" -> new MirrorCommand.Stop(mirror, topic, topicId, readStopped(in));
            default -> throw in.wrong("action", "a command for mirrors");
        };
    }

    static void writeFields(JsonGenerator out, MirrorCommand command) throws IOException {
        out.writeStringField("mirror", command.mirror());
        switch (command) {
            case MirrorCommand.OfTopic ofTopic -> writeTopicFields(out, ofTopic);
            case MirrorCommand.Create create -> {
                out.writeStringField("action", "create");
                out.writeNumberField("firstProducerId", create.firstProducerId());
                Json.writeObject(out, "created", create.created(), MirrorJson::writeFields);
            }
            case MirrorCommand.ChangeState change -> {
                out.writeStringField("action", "changeState");
                out.writeNumberField("seenChangedMs", change.seenChangedMs());
                writeState(out, change.next(), change.forced(), change.deleteWhenDone());
                out.writeNumberField("nowMs", change.nowMs());
                if (!change.left().isEmpty()) {
                    Lists.writeStrings(out, "left", change.left());
                }
            }
            case MirrorCommand.Reconfigure change -> {
                out.writeStringField("action", "reconfigure");
                if (change.sourceConfig().isPresent()) {
                    Lists.writeTexts(out, SOURCE_CONFIG, change.sourceConfig().get());
                }
                if (change.bytesPerSecond().isPresent()) {
                    out.writeNumberField(
                            "bytesPerSecond", change.bytesPerSecond().getAsLong());
                }
            }
            case MirrorCommand.Finish finish -> {
                out.writeStringField("action", "finish");
                out.writeNumberField("createdMs", finish.createdMs());
                out.writeNumberField("nowMs", finish.nowMs());
            }
            case MirrorCommand.Remember remember -> {
                out.writeStringField("action", "remember");
                writeFingerprints(out, remember.kind(), remember.fingerprints());
            }
            case MirrorCommand.Leave leave -> {
                out.writeStringField("action", "leave");
                out.writeNumberField("createdMs", leave.createdMs());
                Lists.writeStrings(out, "left", leave.sentences());
            }
            case MirrorCommand.ListTopics list -> {
                out.writeStringField("action", "listTopics");
                out.writeNumberField("createdMs", list.createdMs());
                list.topics().addTo(JsonObject.EMPTY).writeFields(out);
            }
            case MirrorCommand.Remove _ -> out.writeStringField("action", "remove");
        }
    }

    private static void writeTopicFields(JsonGenerator out, MirrorCommand.OfTopic command) throws IOException {
        out.writeStringField("topic", command.name());
        out.writeStringField("topicId", command.topicId());
        switch (command) {
            case MirrorCommand.Mark mark -> {
                out.writeStringField("action", "mark");
                out.writeStringField("sourceTopicId", mark.sourceTopicId());
                out.writeNumberField("initialPartitions", mark.initialPartitions());
            }
            case MirrorCommand.Confirm _ -> out.writeStringField("action", "confirm");
            case MirrorCommand.Release _ -> out.writeStringField("action", "release");
            case MirrorCommand.Follow follow -> {
                out.writeStringField("action", "follow");
                out.writeNumberField("partitions", follow.partitions());
                out.writeNumberField("initialPartitions", follow.initialPartitions());
                Lists.writeTexts(out, "configs", follow.configs());
            }
            case MirrorCommand.Advance advance -> {
                out.writeStringField("action", "advance");
                writeProgress(out, advance.progress());
            }
            case MirrorCommand.Stop stop -> {
                out.writeStringField("action", "stop");
                writeStopped(out, stop.reasons());
            }
        }
    }
}

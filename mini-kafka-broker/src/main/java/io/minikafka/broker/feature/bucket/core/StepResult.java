package io.minikafka.broker.feature.bucket.core;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A broker's response to a {@link Step}. Each kind of step fills only its own fields.
 *
 * @param leaderEpochs of the partitions whose snapshot offsets the broker has noted
 * @param startOffsets of those partitions, see {@link NotedStart#firstNeeded}
 * @param unsaved why a partition could not be noted, or was not saved up to its snapshot offset
 * @param cutBack the partitions whose log lacks records that the bucket had
 * @param unreadable see {@link LocalBroker#unreadableSegments}
 */
public record StepResult(
        Set<Long> tags,
        long metadataVersion,
        Map<PartitionId, Integer> leaderEpochs,
        Map<PartitionId, Long> startOffsets,
        Map<PartitionId, String> unsaved,
        List<PartitionChange> changes,
        List<StoredObject> tailObjects,
        Set<PartitionId> cutBack,
        List<String> unreadable)
        implements Json.ObjectWriter {

    static final StepResult DONE = ofTags(Set.of());

    static StepResult ofTags(Set<Long> tags) {
        return new StepResult(tags, 0, Map.of(), Map.of(), Map.of(), List.of(), List.of(), Set.of(), List.of());
    }

    public static StepResult read(JsonObject in) {
        Map<PartitionId, Long> starts = new HashMap<>();
        in.list("leaderEpochs", one -> one).stream()
                .filter(one -> one.has("startOffset"))
                .forEach(one -> starts.put(PointJson.readPartition(one), one.int64("startOffset")));

        return new StepResult(
                Set.copyOf(in.list("tags", one -> PointJson.readTag(one, "tag"))),
                in.int64("metadataVersion"),
                in.map("leaderEpochs", PointJson::readPartition, one -> one.int32("epoch")),
                starts,
                in.map("unsaved", PointJson::readPartition, one -> one.string("reason")),
                in.list("changes", PointJson::readChange),
                in.list("tailObjects", PointJson::readObject),
                Set.copyOf(in.list("cutBack", PointJson::readPartition)),
                in.list("unreadable", one -> one.string("message")));
    }

    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        Json.writeObjects(out, "tags", tags, (fields, tag) -> fields.writeStringField("tag", PointId.tagText(tag)));
        out.writeNumberField("metadataVersion", metadataVersion);
        Json.writeObjects(out, "leaderEpochs", leaderEpochs.entrySet(), (fields, led) -> {
            PointJson.writePartition(fields, led.getKey());
            fields.writeNumberField("epoch", led.getValue());
            if (startOffsets.containsKey(led.getKey())) {
                fields.writeNumberField("startOffset", startOffsets.get(led.getKey()));
            }
        });
        Json.writeObjects(out, "unsaved", unsaved.entrySet(), (fields, one) -> {
            PointJson.writePartition(fields, one.getKey());
            fields.writeStringField("reason", one.getValue());
        });
        Json.writeObjects(out, "changes", changes, PointJson::writeChange);
        Json.writeObjects(out, "tailObjects", tailObjects, PointJson::writeObject);
        Json.writeObjects(out, "cutBack", cutBack, PointJson::writePartition);
        Json.writeObjects(
                out, "unreadable", unreadable, (fields, message) -> fields.writeStringField("message", message));
    }
}

package io.minikafka.broker.metadata;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.broker.metadata.MetadataChange.ChangeSecurity;
import io.minikafka.broker.metadata.MetadataChange.PutBroker;
import io.minikafka.broker.metadata.MetadataChange.PutBrokerConfigs;
import io.minikafka.broker.metadata.MetadataChange.PutGroupConfigs;
import io.minikafka.broker.metadata.MetadataChange.PutNextProducerId;
import io.minikafka.broker.metadata.MetadataChange.PutPartition;
import io.minikafka.broker.metadata.MetadataChange.PutTopic;
import io.minikafka.broker.metadata.MetadataChange.RemoveBroker;
import io.minikafka.broker.metadata.MetadataChange.RemoveTopic;
import io.minikafka.broker.security.SecurityJson;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Lists;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Entries of the metadata log as JSON: {@code {"base":41,"changes":[{"removeBroker":3}]}}. Readers ignore fields that they do
 * not know, but not changes: a broker that skipped one would have other metadata than the rest. So a new kind of change needs a
 * new {@link MetadataFormat}.
 */
public final class EntryJson {
    private EntryJson() {}

    public static MetadataEntry read(JsonObject in) {
        return new MetadataEntry(in.int64("base", 0, Long.MAX_VALUE), in.list("changes", EntryJson::readChange));
    }

    private static MetadataChange readChange(JsonObject in) {
        if (in.has("putFormat")) {
            return new MetadataChange.PutFormat(MetadataFormat.requireKnown(in.int32("putFormat")));
        }
        if (in.has("useStreamsGroups")) {
            return new MetadataChange.UseStreamsGroups();
        }
        if (in.has("putTopic")) {
            return new PutTopic(TopicJson.read(in.object("putTopic")));
        }
        if (in.has("removeTopic")) {
            return new RemoveTopic(in.string("removeTopic"));
        }
        if (in.has("putPartition")) {
            JsonObject put = in.object("putPartition");
            TopicPartition id = new TopicPartition(put.string("topic"), put.int32("partition", 0, Integer.MAX_VALUE));
            return new PutPartition(id, TopicJson.readPartition(put));
        }
        if (in.has("leaveIsrs")) {
            Map<String, List<Integer>> leaders =
                    new TreeMap<>(in.map("topics", topic -> topic.string("name"), topic -> topic.int32s("leaders")));
            return new MetadataChange.LeaveIsrs(in.int32("leaveIsrs"), leaders);
        }
        if (in.has("putBroker")) {
            return new PutBroker(MetadataJson.readBroker(in.object("putBroker")));
        }
        if (in.has("removeBroker")) {
            return new RemoveBroker(in.int32("removeBroker"));
        }
        if (in.has("putBrokerConfigs")) {
            return new PutBrokerConfigs(in.int32("putBrokerConfigs"), in.texts("configs"));
        }
        if (in.has("putGroupConfigs")) {
            return new PutGroupConfigs(in.string("putGroupConfigs"), in.texts("configs"));
        }
        if (in.has("security")) {
            return new ChangeSecurity(SecurityJson.readChange(in.object("security")));
        }
        if (in.has("putMirror")) {
            return new MetadataChange.PutMirror(MirrorJson.read(in.object("putMirror")));
        }
        if (in.has("removeMirror")) {
            return new MetadataChange.RemoveMirror(in.string("removeMirror"));
        }
        return new PutNextProducerId(in.int64("putNextProducerId", 0, Long.MAX_VALUE));
    }

    public static void write(JsonGenerator out, MetadataEntry entry) throws IOException {
        out.writeStartObject();
        out.writeNumberField("base", entry.base());
        Json.writeObjects(out, "changes", entry.changes(), EntryJson::write);
        out.writeEndObject();
    }

    private static void write(JsonGenerator out, MetadataChange change) throws IOException {
        switch (change) {
            case PutTopic put -> Json.writeObject(out, "putTopic", put.topic(), TopicJson::writeFields);
            case RemoveTopic remove -> out.writeStringField("removeTopic", remove.name());
            case PutPartition put -> {
                out.writeObjectFieldStart("putPartition");
                out.writeStringField("topic", put.id().topic());
                out.writeNumberField("partition", put.id().partition());
                TopicJson.writeFields(out, put.partition());
                out.writeEndObject();
            }
            case MetadataChange.LeaveIsrs leave -> {
                out.writeNumberField("leaveIsrs", leave.broker());
                Json.writeObjects(out, "topics", List.copyOf(leave.leaders().entrySet()), (json, topic) -> {
                    json.writeStringField("name", topic.getKey());
                    Lists.writeInts(json, "leaders", topic.getValue());
                });
            }
            case PutBroker put -> Json.writeObject(out, "putBroker", put.broker(), MetadataJson::writeFields);
            case RemoveBroker remove -> out.writeNumberField("removeBroker", remove.id());
            case PutBrokerConfigs put -> {
                out.writeNumberField("putBrokerConfigs", put.broker());
                Lists.writeTexts(out, "configs", put.configs());
            }
            case PutGroupConfigs put -> {
                out.writeStringField("putGroupConfigs", put.group());
                Lists.writeTexts(out, "configs", put.configs());
            }
            case ChangeSecurity security ->
                Json.writeObject(out, "security", security.change(), SecurityJson::writeChange);
            case PutNextProducerId put -> out.writeNumberField("putNextProducerId", put.next());
            case MetadataChange.PutMirror put ->
                Json.writeObject(out, "putMirror", put.mirror(), MirrorJson::writeFields);
            case MetadataChange.RemoveMirror remove -> out.writeStringField("removeMirror", remove.name());
            case MetadataChange.UseStreamsGroups _ -> out.writeBooleanField("useStreamsGroups", true);
            case MetadataChange.PutFormat put -> out.writeNumberField("putFormat", put.format());
        }
    }
}

package io.minikafka.broker.metadata;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.broker.metadata.MetadataCommand.AlterBrokerConfigs;
import io.minikafka.broker.metadata.MetadataCommand.AlterConfigs;
import io.minikafka.broker.metadata.MetadataCommand.AlterGroupConfigs;
import io.minikafka.broker.metadata.MetadataCommand.ChangeSecurity;
import io.minikafka.broker.metadata.MetadataCommand.CreatePartitions;
import io.minikafka.broker.metadata.MetadataCommand.CreateTopic;
import io.minikafka.broker.metadata.MetadataCommand.DeleteTopic;
import io.minikafka.broker.metadata.MetadataCommand.ReserveProducerIds;
import io.minikafka.broker.security.SecurityJson;
import io.minikafka.common.api.Lists;
import io.minikafka.common.api.ReplicaAssignment;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Commands as JSON, for the way from the broker that a client has asked to the controller. */
public final class CommandJson {
    private CommandJson() {}

    public static MetadataCommand read(JsonObject in) {
        if (in.has("createTopic")) {
            return new CreateTopic(
                    TopicJson.read(in.object("createTopic")),
                    new CreateTopic.Unset(
                            in.bool("defaultPartitions", false), in.bool("defaultReplicationFactor", false)));
        }
        if (in.has("createPartitions")) {
            return new CreatePartitions(
                    in.string("createPartitions"),
                    in.int32("partitions", 1, Integer.MAX_VALUE),
                    ReplicaAssignment.read(in));
        }
        if (in.has("deadLetterSource")) {
            return new DeadLetterSources.Add(in.string("alterConfigs"), in.string("deadLetterSource"));
        }
        if (in.has("alterConfigs")) {
            return new AlterConfigs(
                    in.string("alterConfigs"), in.texts("set"), Set.copyOf(in.strings("unset")), readExpected(in));
        }
        if (in.has("alterBrokerConfigs")) {
            return new AlterBrokerConfigs(
                    in.int32("alterBrokerConfigs", BrokerConfigs.ALL, Integer.MAX_VALUE),
                    in.texts("set"),
                    Set.copyOf(in.strings("unset")));
        }
        if (in.has("alterGroupConfigs")) {
            return new AlterGroupConfigs(
                    in.string("alterGroupConfigs"), in.texts("set"), Set.copyOf(in.strings("unset")), readExpected(in));
        }
        if (in.has("deleteTopic")) {
            return new DeleteTopic(in.string("deleteTopic"), in.string("topicId", ""));
        }
        if (in.has("finishRestore")) {
            return new FinishRestore(in.string("finishRestore"), in.string("topicId"), in.texts("set"));
        }
        if (in.has("security")) {
            return new ChangeSecurity(SecurityJson.readChange(in.object("security")));
        }
        if (in.has("useFormat")) {
            return new MetadataCommand.UseFormat(in.int32("useFormat", MetadataFormat.FIRST, MetadataFormat.NEWEST));
        }
        if (in.has("useStreamsGroups")) {
            return new MetadataCommand.UseStreamsGroups();
        }
        if (in.has("mirror")) {
            return MirrorJson.readCommand(in);
        }
        return new ReserveProducerIds(in.int32("reserveProducerIds", 1, 1_000_000));
    }

    public static void write(JsonGenerator out, MetadataCommand command) throws IOException {
        out.writeStartObject();
        switch (command) {
            case CreateTopic create -> {
                Json.writeObject(out, "createTopic", create.topic(), TopicJson::writeFields);
                out.writeBooleanField("defaultPartitions", create.unset().partitions());
                out.writeBooleanField("defaultReplicationFactor", create.unset().replicationFactor());
            }
            case CreatePartitions create -> {
                out.writeStringField("createPartitions", create.name());
                out.writeNumberField("partitions", create.partitions());
                ReplicaAssignment.write(out, create.replicas());
            }
            case AlterConfigs alter -> {
                out.writeStringField("alterConfigs", alter.name());
                writeEdits(out, alter.set(), alter.unset());
                writeExpected(out, alter.expected());
            }
            case DeadLetterSources.Add add -> { // for a controller of the previous release, this changes nothing
                out.writeStringField("alterConfigs", add.name());
                writeEdits(out, Map.of(), Set.of());
                out.writeStringField("deadLetterSource", add.source());
            }
            case AlterBrokerConfigs alter -> {
                out.writeNumberField("alterBrokerConfigs", alter.broker());
                writeEdits(out, alter.set(), alter.unset());
            }
            case AlterGroupConfigs alter -> {
                out.writeStringField("alterGroupConfigs", alter.group());
                writeEdits(out, alter.set(), alter.unset());
                writeExpected(out, alter.expected());
            }
            case DeleteTopic delete -> {
                out.writeStringField("deleteTopic", delete.name());
                out.writeStringField("topicId", delete.topicId());
            }
            case FinishRestore finish -> {
                out.writeStringField("finishRestore", finish.name());
                out.writeStringField("topicId", finish.topicId());
                Lists.writeTexts(out, "set", finish.set());
            }
            case ChangeSecurity security ->
                Json.writeObject(out, "security", security.change(), SecurityJson::writeChange);
            case ReserveProducerIds reserve -> out.writeNumberField("reserveProducerIds", reserve.count());
            case MetadataCommand.UseFormat use -> out.writeNumberField("useFormat", use.format());
            case MetadataCommand.UseStreamsGroups _ -> out.writeBooleanField("useStreamsGroups", true);
            case MirrorCommand ofMirror -> MirrorJson.writeFields(out, ofMirror);
            case MetadataCommand.RemovePartitions _, MetadataCommand.BeginLeaderEpochs _ ->
                throw new IllegalArgumentException("only a single broker has " + command);
        }
        out.writeEndObject();
    }

    private static Optional<Map<String, String>> readExpected(JsonObject in) {
        return in.has("expected") ? Optional.of(in.texts("expected")) : Optional.empty();
    }

    private static void writeExpected(JsonGenerator out, Optional<Map<String, String>> expected) throws IOException {
        if (expected.isPresent()) {
            Lists.writeTexts(out, "expected", expected.get());
        }
    }

    private static void writeEdits(JsonGenerator out, Map<String, String> set, Set<String> unset) throws IOException {
        Lists.writeTexts(out, "set", set);
        Lists.writeStrings(out, "unset", unset);
    }
}

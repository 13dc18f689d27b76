package io.minikafka.broker.metadata;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.api.Lists;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Topics and their partitions as JSON. Without a cluster, nothing is written about partitions but their number. */
final class TopicJson {
    private TopicJson() {}

    static TopicImage read(JsonObject in) {
        String name = in.string("name");
        int partitions = in.int32("partitions", 1, Integer.MAX_VALUE);
        List<PartitionImage> replicas = in.has("replicas")
                ? in.list("replicas", TopicJson::readPartition)
                : Collections.nCopies(partitions, PartitionImage.WITHOUT_CLUSTER);
        if (replicas.size() != partitions) {
            throw in.wrong("partitions", "the length of \"replicas\"");
        }
        return new TopicImage(
                name,
                in.string("topicId"),
                replicas,
                in.int32("replicationFactor", -1, Integer.MAX_VALUE, 1), // older versions did not write it
                in.texts("configs"),
                in.int64("createdMs", 0, Long.MAX_VALUE, TopicImage.UNKNOWN),
                in.has("mirror") ? Optional.of(MirrorJson.readOfTopic(in.object("mirror"))) : Optional.empty(),
                readInitialPartitions(in),
                in.has("restore") ? Optional.of(TopicRestore.read(in.object("restore"))) : Optional.empty(),
                in.has("deadLetterSources") ? in.strings("deadLetterSources") : List.of());
    }

    static int readInitialPartitions(JsonObject in) {
        return in.int32("initialPartitions", 0, Integer.MAX_VALUE, 0);
    }

    static PartitionImage readPartition(JsonObject in) {
        return new PartitionImage(
                in.int32s("replicas"),
                brokers(in, "adding"),
                brokers(in, "removing"),
                in.int32s("isr"),
                brokers(in, "elr"),
                brokers(in, "lastIsr"),
                in.int32("leader", PartitionImage.NO_LEADER, Integer.MAX_VALUE),
                in.int32("leaderEpoch", 0, Integer.MAX_VALUE),
                in.int32("partitionEpoch", 0, Integer.MAX_VALUE),
                in.int32("lossyEpoch", -1, Integer.MAX_VALUE, -1),
                in.int32("ownFactor", 0, Integer.MAX_VALUE, PartitionImage.AS_TOPIC));
    }

    private static List<Integer> brokers(JsonObject in, String name) {
        return in.has(name) ? in.int32s(name) : List.of();
    }

    static void writeFields(JsonGenerator out, TopicImage topic) throws IOException {
        out.writeStringField("name", topic.name());
        out.writeStringField("topicId", topic.topicId());
        out.writeNumberField("partitions", topic.partitionCount());
        if (topic.initialPartitions() > 0) {
            out.writeNumberField("initialPartitions", topic.initialPartitions());
        }
        out.writeNumberField("replicationFactor", topic.replicationFactor());
        if (topic.createdMs() != TopicImage.UNKNOWN) {
            out.writeNumberField("createdMs", topic.createdMs());
        }
        Lists.writeTexts(out, "configs", topic.configs());
        if (!topic.deadLetterSources().isEmpty()) {
            Lists.writeStrings(out, "deadLetterSources", topic.deadLetterSources());
        }
        if (topic.restore().isPresent()) {
            Json.writeObject(out, "restore", topic.restore().get(), (fields, from) -> from.writeFields(fields));
        }
        if (topic.mirror().isPresent()) {
            Json.writeObject(out, "mirror", topic.mirror().get(), MirrorJson::writeFields);
        }
        if (!topic.replicas().get(0).replicas().isEmpty()) { // a single broker stores nothing about partitions
            Json.writeObjects(out, "replicas", topic.replicas(), TopicJson::writeFields);
        }
    }

    static void writeFields(JsonGenerator out, PartitionImage partition) throws IOException {
        Lists.writeInts(out, "replicas", partition.replicas());
        Lists.writeInts(out, "isr", partition.isr());
        out.writeNumberField("leader", partition.leader());
        out.writeNumberField("leaderEpoch", partition.leaderEpoch());
        out.writeNumberField("partitionEpoch", partition.partitionEpoch());
        writeUnlessEmpty(out, "adding", partition.adding());
        writeUnlessEmpty(out, "removing", partition.removing());
        writeUnlessEmpty(out, "elr", partition.elr());
        writeUnlessEmpty(out, "lastIsr", partition.lastIsr());
        if (partition.ownFactor() != PartitionImage.AS_TOPIC) {
            out.writeNumberField("ownFactor", partition.ownFactor());
        }
        if (partition.lossyEpoch() >= 0) {
            out.writeNumberField("lossyEpoch", partition.lossyEpoch());
        }
    }

    private static void writeUnlessEmpty(JsonGenerator out, String name, List<Integer> brokers) throws IOException {
        if (!brokers.isEmpty()) {
            Lists.writeInts(out, name, brokers);
        }
    }
}

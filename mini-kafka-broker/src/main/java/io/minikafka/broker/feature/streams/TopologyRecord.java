package io.minikafka.broker.feature.streams;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.feature.streams.core.ManagedTopic;
import io.minikafka.broker.feature.streams.core.StateLayout;
import io.minikafka.broker.feature.streams.core.Subtopology;
import io.minikafka.broker.feature.streams.core.Topology;
import io.minikafka.broker.group.GroupKind;
import io.minikafka.broker.group.members.GroupParts;
import io.minikafka.broker.group.store.GroupRecords;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** Writes and reads the record that makes a group a streams group. {@code docs/internals/file-formats.md} describes it. */
final class TopologyRecord {
    static final int MAX_BYTES = 1 << 20;

    private TopologyRecord() {}

    /** Only the last record counts, whatever compaction has left of the earlier ones. */
    static final class Replay implements GroupKind.Replay<StreamsGroup> {
        private Optional<Topology> topology = Optional.empty();
        private StateLayout layout = StateLayout.NONE;

        @Override
        public void replay(JsonObject key, Optional<JsonObject> value) {
            topology = Optional.empty(); // an earlier topology must not stand in for one that cannot be read
            layout = value.filter(in -> in.has("layout"))
                    .map(TopologyRecord::readLayout)
                    .orElse(StateLayout.NONE);
            topology = value.map(
                    in -> new Topology(in.int32("epoch"), in.list("subtopologies", TopologyRecord::readSubtopology)));
        }

        @Override
        public boolean exists() {
            return topology.isPresent();
        }

        @Override
        public StreamsMembers load(GroupParts group) {
            return StreamsMembers.loaded(group, topology.orElseThrow(), layout);
        }

        StateLayout layout() {
            return layout;
        }

        Set<String> topics() {
            return topology.orElseThrow().topics();
        }
    }

    static StateRecord of(String groupId, Topology topology, StateLayout layout) {
        return new StateRecord(key(groupId), Optional.of(value(topology, layout)));
    }

    /** The value of the record, compressed for the heap. */
    static byte[] pack(Topology topology, StateLayout layout) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(packed)) {
            out.write(value(topology, layout));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return packed.toByteArray();
    }

    static Replay unpack(byte[] packed) {
        Replay unpacked = new Replay();
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(packed))) {
            unpacked.replay(JsonObject.EMPTY, Optional.of(Json.readTrustedObject(GroupRecords.STREAMS, in)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return unpacked;
    }

    private static byte[] value(Topology topology, StateLayout layout) {
        List<JsonObject> topics = new ArrayList<>();
        layout.topics()
                .forEach((name, entry) -> topics.add(JsonObject.EMPTY
                        .with("name", name)
                        .with("topicId", entry.topicId())
                        .with("partitions", (long) entry.partitions())));
        return Json.bytes(json(topology).with("layout", topics));
    }

    static StateRecord tombstone(String groupId) {
        return StateRecord.tombstone(key(groupId));
    }

    private static byte[] key(String groupId) {
        return GroupRecords.key(GroupRecords.STREAMS, groupId, out -> {});
    }

    static int sizeOf(Topology topology) {
        return Json.bytes(json(topology)).length;
    }

    private static JsonObject json(Topology topology) {
        return JsonObject.EMPTY
                .with("epoch", (long) topology.epoch())
                .with(
                        "subtopologies",
                        topology.subtopologies().stream()
                                .map(TopologyRecord::json)
                                .toList());
    }

    private static JsonObject json(Subtopology part) {
        return JsonObject.EMPTY
                .with("id", part.id())
                .with("sources", part.sources())
                .with(
                        "repartitionSources",
                        part.repartitionSources().stream()
                                .map(TopologyRecord::json)
                                .toList())
                .with("repartitionSinks", part.repartitionSinks())
                .with(
                        "changelogs",
                        part.changelogs().stream().map(TopologyRecord::json).toList())
                .with(
                        "copartitionGroups",
                        part.copartitionGroups().stream()
                                .map(topics -> JsonObject.EMPTY.with("topics", topics))
                                .toList());
    }

    private static JsonObject json(ManagedTopic topic) {
        return JsonObject.EMPTY
                .with("name", topic.name())
                .with("partitions", (long) topic.partitions())
                .with("replicationFactor", (long) topic.replicationFactor())
                .with("configs", topic.configs());
    }

    private static StateLayout readLayout(JsonObject in) {
        Map<String, StateLayout.Entry> topics = new TreeMap<>();
        for (JsonObject topic : in.list("layout", one -> one)) {
            topics.put(topic.string("name"), new StateLayout.Entry(topic.string("topicId"), topic.int32("partitions")));
        }
        return new StateLayout(topics);
    }

    private static Subtopology readSubtopology(JsonObject in) {
        return new Subtopology(
                in.string("id"),
                in.strings("sources"),
                in.list("repartitionSources", TopologyRecord::readTopic),
                in.strings("repartitionSinks"),
                in.list("changelogs", TopologyRecord::readTopic),
                in.list("copartitionGroups", group -> group.strings("topics")));
    }

    private static ManagedTopic readTopic(JsonObject in) {
        return new ManagedTopic(
                in.string("name"),
                in.int32("partitions"),
                in.int32("replicationFactor"),
                new TreeMap<>(in.texts("configs")));
    }
}

package io.minikafka.broker.feature.queue.group;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.feature.queue.core.Head;
import io.minikafka.broker.feature.queue.core.Page;
import io.minikafka.broker.feature.queue.core.StoredQueue;
import io.minikafka.broker.group.GroupKind;
import io.minikafka.broker.group.members.GroupParts;
import io.minikafka.broker.group.store.GroupRecords;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** How share groups are written and read; {@code docs/internals/file-formats.md} describes it. */
final class QueueRecords {
    private QueueRecords() {}

    /** Comes before all other records of the group. */
    static StateRecord group(String groupId, long createdMs) {
        return StateRecord.of(groupKey(groupId), out -> out.writeNumberField("createdMs", createdMs));
    }

    static StateRecord noGroup(String groupId) {
        return StateRecord.tombstone(groupKey(groupId));
    }

    static void addChange(String groupId, GroupQueue queue, StoredQueue.Change change, List<StateRecord> records) {
        for (Page page : change.pages()) {
            byte[] key = pageKey(groupId, queue.key, page);
            records.add(
                    page.isFree()
                            ? StateRecord.tombstone(key)
                            : StateRecord.of(key, out -> QueueJson.writeRuns(out, page)));
        }
        records.add(StateRecord.of(headKey(groupId, queue.key), out -> {
            out.writeStringField("topic", queue.topic);
            QueueJson.writeHead(out, change.head());
        }));
    }

    static void addRemoval(String groupId, GroupQueue queue, List<StateRecord> records) {
        queue.state.pages().forEach(page -> records.add(StateRecord.tombstone(pageKey(groupId, queue.key, page))));
        records.add(StateRecord.tombstone(headKey(groupId, queue.key)));
    }

    private static byte[] groupKey(String groupId) {
        return GroupRecords.key(GroupRecords.SHARE, groupId, out -> {});
    }

    private static byte[] headKey(String groupId, GroupQueue.Key key) {
        return GroupRecords.key(GroupRecords.QUEUE, groupId, out -> write(out, key));
    }

    private static byte[] pageKey(String groupId, GroupQueue.Key key, Page page) {
        return GroupRecords.key(GroupRecords.QUEUE_PAGE, groupId, out -> {
            write(out, key);
            out.writeNumberField("slot", page.slot());
        });
    }

    private static void write(JsonGenerator out, GroupQueue.Key key) throws IOException {
        out.writeStringField("topicId", key.topicId());
        out.writeNumberField("partition", key.partition());
    }

    /** What the records of one share group say, as far as they have been read. */
    static final class Replay implements GroupKind.Replay<ShareMembers> {
        final Map<GroupQueue.Key, GroupQueue> queues = new HashMap<>();
        private boolean created;

        @Override
        public void replay(JsonObject name, Optional<JsonObject> value) {
            String type = name.string("type");
            if (type.equals(GroupRecords.SHARE)) {
                created = value.isPresent();
                return;
            }
            GroupQueue.Key key = new GroupQueue.Key(name.string("topicId"), name.int32("partition"));
            if (type.equals(GroupRecords.QUEUE_PAGE)) {
                int slot = name.int32("slot");
                Page page = value.map(in -> QueueJson.page(slot, in)).orElseGet(() -> Page.free(slot));
                if (!page.isFree() || queues.containsKey(key)) {
                    queues.computeIfAbsent(key, GroupQueue::new).state.replay(page);
                }
            } else if (value.isPresent()) {
                Head head = QueueJson.head(value.get());
                GroupQueue queue = queues.computeIfAbsent(key, GroupQueue::new);
                queue.topic = value.get().string("topic");
                queue.state.replay(head);
            } else {
                queues.remove(key);
            }
        }

        @Override
        public ShareMembers load(GroupParts group) {
            return new ShareMembers(group, GroupQueues.loaded(group, this));
        }

        @Override
        public boolean exists() {
            return created || !queues.isEmpty();
        }
    }
}

package io.minikafka.broker.group.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.group.model.CommittedOffset;
import io.minikafka.broker.group.model.OffsetOrigin;
import io.minikafka.common.TopicPartition;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class OffsetsOfTopicTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final OffsetsOfTopic offsets = new OffsetsOfTopic("orders", "id");

    @Test
    void aPendingOffsetCountsOnlyIfItsTransactionIsCommitted() {
        replay(GroupRecords.offset("billing", ORDERS, commit("id", 1)));
        replay(GroupRecords.pendingOffset("billing", 7, (short) 1, ORDERS, commit("id", 2)));

        assertThat(offsets.groups(Map.of()).get(0).offsets()).containsExactly(new OffsetsOfTopic.Offset(0, 1, "note"));
        assertThat(offsets.groups(Map.of(7L, 0)).get(0).offsets())
                .containsExactly(new OffsetsOfTopic.Offset(0, 1, "note"));
        assertThat(offsets.groups(Map.of(7L, 1)).get(0).offsets())
                .containsExactly(new OffsetsOfTopic.Offset(0, 2, "note"));
    }

    @Test
    void deletedOffsetsAndThoseOfAnEarlierTopicDoNotCount() {
        replay(GroupRecords.offset("deleted", ORDERS, commit("id", 1)));
        replay(GroupRecords.noOffset("deleted", ORDERS));
        replay(GroupRecords.offset("earlier", ORDERS, commit("other", 1)));

        assertThat(offsets.groups(Map.of())).isEmpty();
    }

    private static CommittedOffset commit(String topicId, long offset) {
        return new CommittedOffset(topicId, offset, -1, "note", 0, OffsetOrigin.UNKNOWN, 0, false);
    }

    private void replay(StateRecord record) {
        offsets.replay(record.key(), record.value().orElse(null));
    }
}

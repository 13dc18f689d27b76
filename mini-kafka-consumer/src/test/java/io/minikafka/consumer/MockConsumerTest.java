package io.minikafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.RecordDeserializationException.DeserializationExceptionOrigin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class MockConsumerTest {
    private static final TopicPartition P0 = new TopicPartition("orders", 0);
    private static final TopicPartition P1 = new TopicPartition("orders", 1);

    private final MockConsumer<String, String> consumer = new MockConsumer<>("earliest");

    private static ConsumerRecord<String, String> record(TopicPartition partition, long offset) {
        return new ConsumerRecord<>(partition.topic(), partition.partition(), offset, "k", "v" + offset);
    }

    private List<String> poll() {
        List<String> values = new ArrayList<>();
        consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
        return values;
    }

    @Test
    void aLoopOfAServiceCanBeTested() {
        List<String> processed = new ArrayList<>();
        consumer.subscribe(List.of("orders"));
        consumer.schedulePollTask(() -> {
            consumer.rebalance(List.of(P0));
            consumer.updateBeginningOffsets(Map.of(P0, 5L));
            consumer.addRecord(record(P0, 5));
            consumer.addRecord(record(P0, 6));
        });
        consumer.schedulePollTask(consumer::wakeup);

        try {
            while (true) {
                processed.addAll(poll());
                consumer.commitSync();
            }
        } catch (WakeupException e) {
            consumer.close();
        }

        assertThat(processed).containsExactly("v5", "v6");
        assertThat(consumer.closed()).isTrue();
        assertThatThrownBy(this::poll).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void whatAServiceDoesWithARecordThatCannotBeDeserializedCanBeTested() {
        ConsumerRecord<byte[], byte[]> received = new ConsumerRecord<>("orders", 0, 5, 1000, null, new byte[] {7});
        received.headers().add("trace", new byte[] {1});
        RuntimeException cause = new IllegalArgumentException("not this one");
        consumer.assign(List.of(P0));
        consumer.setPollException(
                new RecordDeserializationException(DeserializationExceptionOrigin.VALUE, received, cause));

        assertThatThrownBy(this::poll)
                .isInstanceOfSatisfying(RecordDeserializationException.class, e -> {
                    assertThat(e.topicPartition()).isEqualTo(P0);
                    assertThat(e.offset()).isEqualTo(5);
                    assertThat(e.timestamp()).isEqualTo(1000);
                    assertThat(e.keyBuffer()).isNull();
                    assertThat(e.valueBuffer().array()).containsExactly(7);
                    assertThat(e.headers().lastHeader("trace")).isNotNull();
                })
                .hasMessageContaining("value of orders-0 at offset 5")
                .hasCause(cause);
    }

    @Test
    void aCallbackIsToldWhatWasCommittedThisTime() {
        consumer.assign(List.of(P0, P1));
        consumer.commitSync(Map.of(P1, new OffsetAndMetadata(7)));
        consumer.seek(P0, 3);
        Map<TopicPartition, OffsetAndMetadata> told = new HashMap<>();

        consumer.commitAsync((offsets, failure) -> told.putAll(offsets));
        consumer.commitAsync((OffsetCommitCallback) null);

        assertThat(told).containsOnly(Map.entry(P0, new OffsetAndMetadata(3)));
    }

    @Test
    void readsFromThePositionAndCommitsIt() {
        consumer.assign(List.of(P0));
        consumer.updateBeginningOffsets(Map.of(P0, 0L));
        consumer.updateEndOffsets(Map.of(P0, 3L));
        List.of(0, 1, 2).forEach(offset -> consumer.addRecord(record(P0, offset)));
        consumer.seek(P0, 1);
        consumer.setMaxPollRecords(1);

        assertThat(poll()).containsExactly("v1");
        consumer.commitSync();

        assertThat(consumer.committed(Set.of(P0))).containsOnly(Map.entry(P0, new OffsetAndMetadata(2)));
        assertThat(poll()).containsExactly("v2");
        consumer.seekToEnd(List.of());
        assertThat(consumer.position(P0)).isEqualTo(3);
    }

    @Test
    void aPausedPartitionGivesNothing() {
        consumer.assign(List.of(P0, P1));
        consumer.updateBeginningOffsets(Map.of(P0, 0L, P1, 0L));
        consumer.addRecord(record(P0, 0));
        consumer.addRecord(record(P1, 1));
        consumer.pause(List.of(P0));

        assertThat(poll()).containsExactly("v1");
        consumer.resume(List.of(P0));
        assertThat(poll()).containsExactly("v0");
    }

    @Test
    void theListenerHearsOfARebalance() {
        List<String> heard = new ArrayList<>();
        consumer.subscribe(List.of("orders"), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                heard.add("revoked " + partitions);
            }

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                heard.add("assigned " + partitions);
            }
        });

        consumer.rebalance(List.of(P0));
        consumer.rebalance(List.of(P1));

        assertThat(heard).containsExactly("assigned [orders-0]", "revoked [orders-0]", "assigned [orders-1]");
        assertThat(consumer.assignment()).containsExactly(P1);
    }

    @Test
    void saysWhatATestHasForgotten() {
        assertThatThrownBy(() -> consumer.addRecord(record(P0, 0))).hasMessageContaining("orders-0 is not assigned");
        consumer.assign(List.of(P0));
        assertThatThrownBy(this::poll).hasMessageContaining("updateBeginningOffsets");
        consumer.setPollException(new IllegalStateException("once"));
        assertThatThrownBy(this::poll).hasMessage("once");
    }

    @Test
    void theLagIsKnownWithTheEndOffset() {
        MockConsumer<String, String> mock = new MockConsumer<>("earliest");
        TopicPartition lagging = new TopicPartition("orders", 0);
        mock.assign(List.of(lagging));
        mock.seek(lagging, 2);
        assertThat(mock.currentLag(lagging)).isEmpty();

        mock.updateEndOffsets(Map.of(lagging, 5L));

        assertThat(mock.currentLag(lagging)).hasValue(3);
    }
}

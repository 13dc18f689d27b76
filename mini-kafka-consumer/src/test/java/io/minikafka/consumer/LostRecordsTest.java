package io.minikafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.record.TimestampType;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Records that a consumer has read are lost, because a replica without them became the leader. */
final class LostRecordsTest extends ConsumerTestBase {
    private MiniKafkaConsumer<String, String> readTen(String... settings) {
        broker.topic("orders", 1);
        broker.appendNumbers("orders", 0, 0, 5);
        broker.appendNumbers("orders", 0, 5, 10);
        MiniKafkaConsumer<String, String> consumer = consumer(settings);
        consumer.assign(List.of(partition(0)));
        consumer.seek(partition(0), 0);
        assertThat(pollValues(consumer, 10)).isEqualTo(numbers(0, 10));
        return consumer;
    }

    @Test
    void theConsumerGoesBackToWhereTheLogHasChanged() {
        MiniKafkaConsumer<String, String> consumer = readTen();

        broker.divergeAt(5);

        assertThat(pollValues(consumer, 5)).isEqualTo(numbers(5, 10));
    }

    @Test
    void theNextConsumerOfTheGroupGoesBackToo() {
        readTen("group.id", "billing", "enable.auto.commit", "false").commitSync();
        broker.divergeAt(5);

        MiniKafkaConsumer<String, String> next = member();
        next.assign(List.of(partition(0)));

        assertThat(pollValues(next, 5)).isEqualTo(numbers(5, 10));
    }

    @Test
    void aConsumerThatHasBegunAtTheEndGoesBackToo() {
        broker.topic("orders", 1);
        broker.appendNumbers("orders", 0, 0, 5);
        broker.appendNumbers("orders", 0, 5, 10);
        MiniKafkaConsumer<String, String> consumer = consumer();
        consumer.assign(List.of(partition(0)));
        consumer.seekToEnd(List.of());
        assertThat(consumer.position(partition(0))).isEqualTo(10);

        broker.divergeAt(5);

        assertThat(pollValues(consumer, 5)).isEqualTo(numbers(5, 10));
    }

    @Test
    void anOffsetThatTheApplicationHasStoredWithItsEpochIsChecked() {
        MiniKafkaConsumer<String, String> consumer = readTen();

        consumer.seek(partition(0), new io.minikafka.common.OffsetAndMetadata(10, Optional.of(0), ""));
        broker.divergeAt(5);

        assertThat(pollValues(consumer, 5)).isEqualTo(numbers(5, 10));
    }

    private static PartitionState afterEpochs(int... epochs) {
        PartitionState state = new PartitionState(partition(0));
        state.seek(0);
        for (int offset = 0; offset < epochs.length; offset++) {
            RecordBatchBuilder batch = new RecordBatchBuilder(new byte[100], Compression.NONE);
            batch.append(0, null, new byte[1], List.of());
            ByteBuf bytes = Unpooled.wrappedBuffer(batch.build(offset, epochs[offset], TimestampType.CREATE_TIME));
            state.add(new CompletedFetch(partition(0), bytes, offset, List.of(), true));
        }
        state.rewind(epochs.length);
        return state;
    }

    @Test
    void recordsThatAreFetchedAgainAreStillChecked() {
        PartitionState state = afterEpochs(1, 1, 2, 2);

        state.rewind(2);

        assertThat(state.lastEpoch()).isEqualTo(1);
    }

    /** The new leader may have more records of the common epoch, at offsets where the consumer has read others. */
    @Test
    void theLogsDifferFromTheFirstRecordOfAnEpochThatTheLeaderLacks() {
        PartitionState state = afterEpochs(1, 1, 2, 2);

        assertThat(state.endOfEpoch(1)).isEqualTo(2);
        assertThat(state.endOfEpoch(2)).isEqualTo(4);
    }

    @Test
    void onlyOffsetsBehindRecordsThatWereReadHaveALeaderEpoch() {
        MiniKafkaConsumer<String, String> consumer = readTen("group.id", "billing", "enable.auto.commit", "false");

        consumer.commitSync(Map.of(partition(0), new io.minikafka.common.OffsetAndMetadata(7)));
        consumer.commitSync(Map.of(partition(0), new io.minikafka.common.OffsetAndMetadata(11)));
        consumer.seek(partition(0), 3);
        consumer.commitSync();

        assertThat(broker.commits()).extracting(commit -> commit.leaderEpoch).containsExactly(0, -1, -1);
        assertThat(await().pollInSameThread()
                        .until(() -> consumer.poll(Duration.ofMillis(100)), records -> !records.isEmpty())
                        .nextOffsets()
                        .get(partition(0))
                        .leaderEpoch())
                .as("for a transaction")
                .contains(0);
    }

    @Test
    void withoutAResetPolicyAnExceptionNamesBothOffsets() {
        MiniKafkaConsumer<String, String> consumer = readTen("auto.offset.reset", "none");

        broker.divergeAt(5);

        assertThatThrownBy(() -> pollUntil(consumer, () -> false))
                .isInstanceOfSatisfying(LogTruncationException.class, e -> {
                    assertThat(e.offset()).isEqualTo(10);
                    assertThat(e.divergentOffset()).isEqualTo(5);
                })
                .hasMessageContaining("from offset 5 to 10");
    }
}

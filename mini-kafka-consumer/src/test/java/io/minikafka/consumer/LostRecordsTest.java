package io.minikafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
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

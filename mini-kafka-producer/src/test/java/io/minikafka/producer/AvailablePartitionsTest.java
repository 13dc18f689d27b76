package io.minikafka.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.record.KeyHash;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AvailablePartitionsTest extends ProducerTestBase {
    private static final ProducerRecord<String, String> KEYLESS = new ProducerRecord<>("orders", "tea");

    @ParameterizedTest
    @ValueSource(strings = {"", "org.apache.kafka.clients.producer.RoundRobinPartitioner"})
    void recordsWithoutAKeySpreadOverThePartitionsThatHaveALeader(String partitioner) {
        broker.createTopic("orders", 3);
        broker.showLeaders("orders", true, false, true);
        var producer = producer("partitioner.class", partitioner);

        assertThat(IntStream.range(0, 6).map(i -> get(producer.send(KEYLESS)).partition()))
                .containsExactlyInAnyOrder(0, 0, 0, 2, 2, 2);
    }

    @Test
    void aPartitionGetsRecordsAgainWhenItsLeaderIsBack() {
        broker.createTopic("orders", 2);
        broker.showLeaders("orders", true, false);
        var producer = producer();
        get(producer.send(KEYLESS));

        broker.showLeaders("orders", true, true);

        await().until(() -> get(producer.send(KEYLESS)).partition() == 1);
    }

    @Test
    void aRecordWithAKeyWaitsForItsPartition() {
        int partition = KeyHash.partitionFor(new byte[] {'k'}, 2);
        broker.createTopic("orders", 2);
        broker.showLeaders("orders", partition != 0, partition != 1);

        var sent = producer().send(new ProducerRecord<>("orders", "k", "tea"));
        broker.showLeaders("orders", true, true);

        assertThat(get(sent).partition()).isEqualTo(partition);
    }

    @Test
    void aStalledPartitionIsSkippedAfterTheAvailabilityTimeout() {
        broker.createTopic("orders", 2);
        broker.script(
                request -> request.number == 0 ? new ScriptedBroker.Plan().neverAnswer() : new ScriptedBroker.Plan());
        var producer = producer("partitioner.availability.timeout.ms", 1, "batch.size", 0);
        producer.send(new ProducerRecord<>("orders", 0, null, "unanswered"));
        producer.send(new ProducerRecord<>("orders", 0, null, "stalled"));
        await().until(() -> broker.seen().size() == 1);

        await().untilAsserted(() -> {
            var pair = List.of(producer.send(KEYLESS), producer.send(KEYLESS));
            get(producer.send(new ProducerRecord<>("orders", 1, null, "after them")));
            assertThat(pair).allMatch(CompletableFuture::isDone);
        });
    }
}

package io.minikafka.compatibility.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Test;

/**
 * Where our clients break the contracts of Kafka's. The reason is the same for all: programs for earlier releases of our clients
 * must keep working, and that promise outranks the likeness to Kafka. Each test shows both results.
 */
final class DifferencesTest extends ConsumerContract {
    @Test
    void aNegativeTimeoutCountsAsZeroInsteadOfBeingRefused() {
        Duration negative = Duration.ofMillis(-1);
        var consumer = assigned();
        consumer.position(partition);
        var producer = producer();
        var worker = shareConsumer("group.id", unique("workers"));
        worker.subscribe(List.of(topic));
        List<Runnable> calls = List.of(
                () -> consumer.poll(negative),
                () -> consumer.position(partition, negative),
                () -> consumer.close(CloseOptions.timeout(negative)),
                () -> producer.close(negative),
                () -> worker.poll(negative),
                () -> worker.commitSync(negative));

        for (Runnable call : calls) {
            if (kind == Kind.KAFKA) {
                assertThatThrownBy(call::run).isInstanceOf(IllegalArgumentException.class);
            } else {
                call.run();
            }
        }
    }

    @Test
    void aPollWaitsForRecordsInsteadOfEndingAtAbortedOnes() {
        var producer = producer("transactional.id", unique("writer"));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, "aborted"));
        producer.flush();
        producer.abortTransaction();
        write(topic, 0, "d");
        var consumer = assigned("isolation.level", "read_committed", "max.partition.fetch.bytes", 1);
        consumer.seek(partition, 3);

        assertThat(consumer.poll(LONG)).hasSize(kind == Kind.KAFKA ? 0 : 1);
    }

    @Test
    void aRecordForAMissingPartitionFailsAsUnknownInsteadOfTimingOut() {
        var producer = producer("max.block.ms", 3000);

        assertThatThrownBy(producer.send(new ProducerRecord<>(topic, 1, null, "tea"))::get)
                .hasCauseInstanceOf(
                        kind == Kind.KAFKA ? TimeoutException.class : UnknownTopicOrPartitionException.class);
    }

    @Test
    void partitionsForAsksTheBrokerInsteadOfUsingTheCache() throws Exception {
        var producer = producer();
        producer.partitionsFor(topic);
        producer.send(new ProducerRecord<>(topic, "tea")).get();

        admin().createPartitions(Map.of(topic, NewPartitions.increaseTo(2)))
                .all()
                .get();

        assertThat(producer.partitionsFor(topic)).hasSize(kind == Kind.KAFKA ? 1 : 2);
    }

    @Test
    void autoCommitKeepsTheMetadataOfAnUnchangedPositionInsteadOfErasingIt() {
        var consumer = assigned("enable.auto.commit", true);
        values(consumer, 3);

        consumer.commitSync(Map.of(partition, new OffsetAndMetadata(3, "checkpoint")));
        consumer.close();

        assertThat(consumer().committed(Set.of(partition)).get(partition).metadata())
                .isEqualTo(kind == Kind.KAFKA ? "" : "checkpoint");
    }
}

package io.minikafka.compatibility.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Test;

/** Where our clients differ from Kafka's on purpose. Each test gives the reason, and shows both results. */
final class DifferencesTest extends ConsumerContract {
    /** A loop that ends at an empty poll would skip the records that follow. */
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

    /** The error names the mistake, and does not block the caller for a minute. */
    @Test
    void aRecordForAMissingPartitionFailsAsUnknownInsteadOfTimingOut() {
        var producer = producer("max.block.ms", 3000);

        assertThatThrownBy(producer.send(new ProducerRecord<>(topic, 1, null, "tea"))::get)
                .hasCauseInstanceOf(
                        kind == Kind.KAFKA ? TimeoutException.class : UnknownTopicOrPartitionException.class);
    }

    /** A program that chooses partitions itself sees new ones at once. */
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

    /** The application may have collected the records, and then failed to store them. */
    @Test
    void closeDoesNotCommitTheLastPoll() {
        var consumer = assigned("enable.auto.commit", true, "max.poll.records", 1);
        values(consumer, 3);

        consumer.close();

        assertThat(consumer().committed(Set.of(partition)).get(partition).offset())
                .isEqualTo(kind == Kind.KAFKA ? 3 : 2);
    }

    /** An application can rely on a checkpoint that it has stored in the metadata. */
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

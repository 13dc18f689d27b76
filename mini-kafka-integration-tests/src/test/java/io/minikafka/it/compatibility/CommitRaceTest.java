package io.minikafka.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Kafka's producer can send a commit before the last record of the transaction: its sender thread looks for unfinished batches,
 * and then takes the next request, without a common lock. These tests force that order. They also run against Apache Kafka.
 */
@ExtendWith(SharedBroker.class)
@Timeout(60)
final class CommitRaceTest {
    @Test
    void aCommitThatOvertakesTheOnlyRecordFails(KafkaClients clients) throws Exception {
        String topic = clients.topic("only", 1);
        try (KafkaProducer<String, String> producer = clients.producer("transactional.id=" + topic)) {
            producer.initTransactions();
            producer.partitionsFor(topic);
            producer.beginTransaction();

            PausedSender.untilCommit(producer);
            Future<RecordMetadata> overtaken = producer.send(new ProducerRecord<>(topic, "overtaken"));

            assertThatThrownBy(producer::commitTransaction).isInstanceOf(InvalidTxnStateException.class);
            assertThatThrownBy(overtaken::get).hasCauseInstanceOf(InvalidTxnStateException.class);
        }
        clients.write(topic, 1, 1);
        assertThat(clients.read(topic, 1).get(0).value()).isEqualTo("1");
    }

    @Test
    void aCommitThatOvertakesALaterRecordLeavesItToTheNextTransaction(KafkaClients clients) throws Exception {
        String topic = clients.topic("later", 1);
        try (KafkaProducer<String, String> producer = clients.producer("transactional.id=" + topic)) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "first")).get();

            PausedSender.untilCommit(producer);
            Future<RecordMetadata> overtaken = producer.send(new ProducerRecord<>(topic, "overtaken"));
            producer.commitTransaction();

            assertThat(clients.readCommitted(topic, 1)).containsExactly("first");
            assertThat(overtaken).isNotDone();

            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "aborted")).get();
            producer.abortTransaction();

            assertThat(overtaken.get().offset()).as("after the commit marker").isEqualTo(2);
        }
        clients.write(topic, 1, 1);
        assertThat(clients.readCommitted(topic, 2)).containsExactly("first", "1");
    }
}

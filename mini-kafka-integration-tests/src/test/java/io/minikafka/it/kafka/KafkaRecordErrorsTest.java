package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.NewTopic;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The response to a refused batch says which of its records are at fault. */
final class KafkaRecordErrorsTest extends KafkaTestBase {
    private static final byte[] KEY = {'k'};
    private static final SimpleRecord GOOD = new SimpleRecord(1, KEY, KEY);
    private static final SimpleRecord NO_KEY = new SimpleRecord(1, null, KEY);
    private static final SimpleRecord LATE = new SimpleRecord(Long.MAX_VALUE / 2, KEY, KEY);

    private MiniKafkaAdmin admin;
    private RawKafka client;

    @BeforeEach
    void createTopic() throws IOException {
        admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", bootstrapServers()));
        admin.createTopic(new NewTopic("table", 2).withConfigs(Map.of("cleanup.policy", "compact")))
                .join();
        client = new RawKafka(broker().address());
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        admin.close();
    }

    private PartitionProduceResponse produce(String codec, SimpleRecord... records) throws IOException {
        return client.produce(
                "table",
                MemoryRecords.withRecords(Compression.of(codec).build(), records)
                        .buffer());
    }

    private static void assertRefused(PartitionProduceResponse response, Errors error, Integer... indexes) {
        assertThat(Errors.forCode(response.errorCode())).isEqualTo(error);
        assertThat(response.recordErrors())
                .map(BatchIndexAndErrorMessage::batchIndex)
                .containsExactly(indexes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip"})
    void eachRecordThatBreaksARuleIsListed(String codec) throws IOException {
        assertRefused(produce(codec, GOOD, NO_KEY, GOOD, NO_KEY), Errors.INVALID_RECORD, 1, 3);
        assertRefused(produce(codec, LATE, GOOD, LATE), Errors.INVALID_TIMESTAMP, 0, 2);
        assertRefused(produce(codec, new SimpleRecord(LATE.timestamp(), null, KEY)), Errors.INVALID_RECORD, 0);

        PartitionProduceResponse both = produce(codec, NO_KEY, GOOD, LATE);

        assertRefused(both, Errors.INVALID_TIMESTAMP, 0, 2);
        assertThat(both.recordErrors().get(0).batchIndexErrorMessage()).contains("table-0 has no key");
        assertThat(both.recordErrors().get(1).batchIndexErrorMessage()).contains("message.timestamp.after.max.ms");
        assertThat(produce(codec, GOOD).baseOffset()).isZero();
    }

    @Test
    void aRefusalHasTheStartOfTheLog() throws IOException {
        produce("none", GOOD, GOOD, GOOD);
        admin.deleteRecords(Map.of(new TopicPartition("table", 0), 2L)).all().join();

        assertThat(produce("none", NO_KEY).logStartOffset()).isEqualTo(2);
    }

    @Test
    void aResponseListsTenThousandRecordsAndThenOneForEachBatch() throws IOException {
        SimpleRecord[] records = Collections.nCopies(10_050, NO_KEY).toArray(SimpleRecord[]::new);
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, records);
        ProduceRequestData request = new ProduceRequestData().setAcks((short) 1);
        request.topicData()
                .add(new TopicProduceData()
                        .setName("table")
                        .setPartitionData(List.of(
                                new PartitionProduceData().setIndex(0).setRecords(batch),
                                new PartitionProduceData().setIndex(1).setRecords(batch))));

        ProduceResponse response = (ProduceResponse) client.call(new ProduceRequest(request, (short) 12));

        assertThat(response.data().responses().iterator().next().partitionResponses())
                .map(partition -> partition.recordErrors().size())
                .containsExactly(10_000, 1);
    }

    @Test
    void kafkasProducerBlamesOnlyTheBadRecord() {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrapServers(), "linger.ms", "60000");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            Future<?> good = producer.send(new ProducerRecord<>("table", 0, "a", "1"));
            Future<?> bad = producer.send(new ProducerRecord<>("table", 0, null, "2"));

            producer.flush();

            assertThatThrownBy(bad::get).hasCauseInstanceOf(InvalidRecordException.class);
            assertThatThrownBy(good::get).hasCauseExactlyInstanceOf(KafkaException.class);
        }
    }
}

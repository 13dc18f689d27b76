package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.NewTopic;
import io.minikafka.broker.security.Access;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.it.FaultyNetwork;
import io.minikafka.it.NetworkFaults.Weather;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** How the broker answers records of Kafka's producers that it refuses, or has already. */
final class KafkaProduceTest extends KafkaTestBase {
    private static final int MAGIC_AT = 16;
    private static final int ATTRIBUTES_AT = 21;
    private static final int LAST_BYTE_OF_CRC_AT = 20;
    private static final int PARTITIONS = 3;

    static LongStream seeds() {
        return Seeds.range(2).stream();
    }

    @BeforeEach
    void createTopic() {
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", bootstrapServers()))) {
            admin.createTopic(new NewTopic("orders", PARTITIONS).withConfigs(Map.of("max.message.bytes", "10000")))
                    .join();
        }
    }

    private static ByteBuffer batch(int sequence, int valueBytes) {
        return MemoryRecords.withIdempotentRecords(
                        Compression.NONE, 7L, (short) 0, sequence, new SimpleRecord(new byte[valueBytes]))
                .buffer();
    }

    private static ByteBuffer with(ByteBuffer batch, int at, int value) {
        return batch.put(at, (byte) value);
    }

    private static void assertRefused(RawKafka client, ByteBuffer batch, Errors error, String inMessage)
            throws IOException {
        PartitionProduceResponse answer = client.produce("orders", batch);
        assertThat(Errors.forCode(answer.errorCode())).isEqualTo(error);
        assertThat(answer.errorMessage()).contains(inMessage);
        assertThat(answer.baseOffset()).isEqualTo(-1);
    }

    /** With acks=0, Kafka's producer waits for nothing. The broker may be busy with the first requests when it has gone. */
    @ParameterizedTest
    @CsvSource({"producer, 1, 2000", "gzip, 9000, 200"}) // the broker's thread for slow writes does the second
    void allRecordsAreWrittenAlthoughTheirSenderHasGone(String compression, int valueBytes, int records)
            throws IOException {
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", bootstrapServers()))) {
            admin.createTopic(new NewTopic("sent", 1).withConfigs(Map.of("compression.type", compression)))
                    .join();
        }
        List<AbstractRequest> requests = new ArrayList<>();
        for (int i = 0; i < records; i++) {
            requests.add(RawKafka.write(new TopicProduceData().setName("sent"), batch(i, valueBytes), 0, 12));
        }

        try (RawKafka client = new RawKafka(broker().address())) {
            client.send(requests);
        }

        await().untilAsserted(() -> assertThat(broker().state()
                        .registry()
                        .partition(Access.BROKER, AclOperation.READ, "sent", 0)
                        .highWatermark())
                .isEqualTo(records));
    }

    @Test
    void refusedBatchesGetKafkasErrorsAndTheConnectionGoesOn() throws IOException {
        try (RawKafka client = new RawKafka(broker().address())) {
            assertRefused(client, with(batch(0, 10), MAGIC_AT, 0), Errors.INVALID_RECORD, "magic 0");
            assertRefused(client, with(batch(0, 10), MAGIC_AT, 1), Errors.INVALID_RECORD, "magic 1");
            assertRefused(client, ByteBuffer.allocate(0), Errors.INVALID_RECORD, "no records");
            assertRefused(client, with(batch(0, 10), LAST_BYTE_OF_CRC_AT, 99), Errors.CORRUPT_MESSAGE, "CRC");
            assertRefused(client, batch(0, 10_000), Errors.MESSAGE_TOO_LARGE, "max.message.bytes");
            assertRefused(
                    client,
                    withCrc(with(batch(0, 10), ATTRIBUTES_AT + 1, 7)),
                    Errors.UNSUPPORTED_COMPRESSION_TYPE,
                    "7");

            assertThat(client.produce("orders", batch(0, 10)).errorCode()).isZero();
        }
    }

    @Test
    void aFailedWriteWithoutAnAnswerEndsTheConnection() throws IOException {
        try (RawKafka client = new RawKafka(broker().address())) {
            client.send(List.of(RawKafka.write(new TopicProduceData().setName("none"), batch(0, 10), 0, 12)));

            assertThat(client.isAtEnd()).isTrue();
        }
    }

    @Test
    void aWriteForADeletedTopicDoesNotReachTheNextOneOfItsName() throws IOException {
        Uuid deleted;
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", bootstrapServers()))) {
            deleted = Uuid.fromString(admin.describeTopic("orders").join().topicId());
            admin.deleteTopic("orders").join();
            admin.createTopic(new NewTopic("orders", 1)).join();
        }

        try (RawKafka client = new RawKafka(broker().address())) {
            AbstractResponse answer =
                    client.call(RawKafka.write(new TopicProduceData().setTopicId(deleted), batch(0, 10), -1, 13));

            assertThat(answer.errorCounts()).containsOnlyKeys(Errors.UNKNOWN_TOPIC_ID);
        }
    }

    private static ByteBuffer withCrc(ByteBuffer batch) {
        CRC32C crc = new CRC32C();
        crc.update(batch.duplicate().position(ATTRIBUTES_AT));
        return batch.putInt(ATTRIBUTES_AT - Integer.BYTES, (int) crc.getValue());
    }

    @Test
    void aRepeatedBatchIsAnsweredWithItsFirstOffsetAndAGapIsRefused() throws IOException {
        try (RawKafka client = new RawKafka(broker().address())) {
            for (int sequence = 0; sequence < 5; sequence++) {
                assertThat(client.produce("orders", batch(sequence, 10)).baseOffset())
                        .isEqualTo(sequence);
            }

            PartitionProduceResponse repeated = client.produce("orders", batch(1, 10));

            assertThat(repeated.errorCode()).isZero();
            assertThat(repeated.baseOffset()).isEqualTo(1);
            assertRefused(client, batch(6, 10), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, "sequence 5");
            assertThat(client.produce("orders", batch(5, 10)).baseOffset()).isEqualTo(5);
        }
    }

    @Test
    void aRecordThatIsTooLargeFailsAloneAndABatchIsSplit() throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", bootstrapServers(), "linger.ms", "100", "batch.size", "100000");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (int i = 0; i < 30; i++) {
                sent.add(producer.send(new ProducerRecord<>("orders", 0, null, "x".repeat(1000))));
            }
            for (int i = 0; i < 30; i++) {
                assertThat(sent.get(i).get().offset()).isEqualTo(i);
            }

            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("orders", 0, null, "x".repeat(20_000)))
                            .get())
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(RecordTooLargeException.class);
            assertThat(producer.send(new ProducerRecord<>("orders", 0, null, "last"))
                            .get()
                            .offset())
                    .isEqualTo(30);
        }
    }

    /** Five batches of each producer are on their way when a connection is cut, and nobody knows which were written. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void recordsAreWrittenOnceAndInOrderOverConnectionsThatAreCut(long seed) throws Exception {
        Weather cuts = new Weather(0, 0, 30, 100, 20);
        List<List<String>> sent = new ArrayList<>();
        try (FaultyNetwork network = FaultyNetwork.start(broker()::address, cuts, seed, KafkaProduceTest::withPort)) {
            Map<String, Object> settings = Map.of(
                    "bootstrap.servers", network.address(),
                    "batch.size", "200",
                    "linger.ms", "0",
                    "reconnect.backoff.ms", "5",
                    "reconnect.backoff.max.ms", "20",
                    "retry.backoff.ms", "5",
                    "retry.backoff.max.ms", "20");
            try (KafkaProducer<String, String> producer =
                    new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                List<Future<RecordMetadata>> acknowledged = new ArrayList<>();
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    sent.add(new ArrayList<>());
                }
                for (int i = 0; i < 3000; i++) {
                    sent.get(i % PARTITIONS).add("value " + i);
                    acknowledged.add(producer.send(new ProducerRecord<>("orders", i % PARTITIONS, null, "value " + i)));
                }
                for (Future<RecordMetadata> each : acknowledged) {
                    each.get();
                }
            }
            System.out.println("seed " + seed + ": " + network);
        }

        for (int partition = 0; partition < PARTITIONS; partition++) {
            assertThat(read("orders", partition, sent.get(partition).size())).isEqualTo(sent.get(partition));
        }
    }

    /** Metadata name the broker by an address, as text, and a port. */
    private static byte[] withPort(byte[] frame, int brokerPort, int port) {
        byte[] host = "127.0.0.1".getBytes(StandardCharsets.UTF_8);
        ByteBuffer bytes = ByteBuffer.wrap(frame);
        for (int at = 0; at + host.length + Integer.BYTES <= frame.length; at++) {
            if (bytes.slice(at, host.length).equals(ByteBuffer.wrap(host))
                    && bytes.getInt(at + host.length) == brokerPort) {
                bytes.putInt(at + host.length, port);
            }
        }
        return frame;
    }
}

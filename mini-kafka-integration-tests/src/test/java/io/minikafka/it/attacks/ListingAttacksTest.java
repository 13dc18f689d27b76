package io.minikafka.it.attacks;

import static io.minikafka.it.attacks.AttackedBroker.repeated;
import static io.minikafka.it.attacks.AttackedBroker.rpc;
import static io.minikafka.it.attacks.KafkaRequests.kafka;

import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.it.attacks.Attackers.Answers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Attacks with short requests that have answers of megabytes, on hundreds of connections at the same time. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("overload")
final class ListingAttacksTest {
    private static final String OTHER_HOST = "127.0.0.3";
    private static final int PARTITIONS = 500;

    private AttackedBroker broker;

    @BeforeAll
    void startBroker(@TempDir Path folder) throws IOException {
        broker = AttackedBroker.start(folder);
        broker.call("createTopics", "{topics:[{name:'wide',partitions:" + PARTITIONS + "}]}");
    }

    @AfterAll
    void stopBroker() {
        broker.close();
    }

    private static String list(int count, IntFunction<String> element) {
        return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(",", "[", "]"));
    }

    @Test
    @Tag("representative")
    void offsetsWithMegabytesOfMetadataThatAreNotRead() throws Exception {
        String metadata = "m".repeat(4000);
        String offsets =
                list(PARTITIONS, i -> "{topic:'wide',partition:" + i + ",offset:0,metadata:'" + metadata + "'}");
        broker.call("offsetCommit", "{groupId:'g',partitions:" + offsets + "}");
        byte[] fetch = kafka(
                ApiKeys.OFFSET_FETCH,
                5,
                new OffsetFetchRequestData().setGroupId("g").setTopics(null));

        broker.assertOthersGoOn(OTHER_HOST, 1000, repeated(5, i -> fetch), Answers.IGNORED);
    }

    /** They send more than the sockets take, so the broker does not see the ends of their connections when they leave. */
    @Test
    void descriptionsOfThousandsOfProducersInEndlessPipelines() throws Exception {
        String[] topics = {"a", "b", "c", "d", "e"};
        broker.create(topics);
        for (String topic : topics) {
            broker.produce(topic, batchesOfProducers(10_000));
        }
        String partitions = list(topics.length, i -> "{topic:'" + topics[i] + "',partition:0}");
        byte[] describe = rpc("describeProducers", "{partitions:" + partitions + "}");

        broker.assertOthersGoOn(OTHER_HOST, 1000, repeated(1000, i -> describe), Answers.IGNORED);
    }

    private static byte[] batchesOfProducers(int count) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int producerId = 0; producerId < count; producerId++) {
            RecordBatchBuilder builder = new RecordBatchBuilder(new byte[100], Compression.NONE);
            builder.append(System.currentTimeMillis(), null, new byte[1], List.of());
            ByteBuffer batch = builder.build(producerId, (short) 0, 0);
            all.write(batch.array(), batch.arrayOffset() + batch.position(), batch.remaining());
        }
        return all.toByteArray();
    }

    @Test
    void metricsOfThousandsOfPartitionsThatAreNotRead() throws Exception {
        String offsets = list(PARTITIONS, i -> "{topic:'wide',partition:" + i + ",offset:0}");
        for (int i = 0; i < 5; i++) {
            broker.call("offsetCommit", "{groupId:'" + "g".repeat(200) + i + "',partitions:" + offsets + "}");
        }
        byte[] get = "GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

        broker.assertOthersGoOn(OTHER_HOST, 1000, get, Answers.IGNORED);
    }
}

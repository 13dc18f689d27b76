package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.tls.ClusterKey;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.it.RatisCluster;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three brokers that start together with one cipher suite and with {@code create.topics}, and Kafka's clients. */
@Timeout(240)
final class ClusterWithTlsTest {
    private static final String SUITE = "TLS_AES_256_GCM_SHA384";
    private static final String OFFSETS = "__consumer_offsets";
    private static final int OFFSETS_PARTITIONS = 3;
    private static final List<Integer> PORTS = FreePorts.choose(3);

    @TempDir
    private static Path folder;

    private static RatisCluster cluster;

    @BeforeAll
    @Timeout(240)
    static void startCluster() throws IOException {
        ClusterKeyFiles.make(folder.resolve("cluster.p12"), folder.resolve("cluster.pem"));
        cluster = new RatisCluster(
                folder,
                PORTS,
                "tls=auto",
                "cluster.keystore.location=" + folder.resolve("cluster.p12"),
                "ssl.cipher.suites=" + SUITE,
                "create.topics=orders:2:3",
                "offsets.topic.num.partitions=" + OFFSETS_PARTITIONS,
                "offset.metadata.max.bytes=30000");
        cluster.start(1, 2, 3);
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    private static Map<String, Object> clientSettings() {
        return Map.of(
                "bootstrap.servers",
                cluster.address(1),
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                folder.resolve("cluster.pem").toString());
    }

    @Test
    void theCipherSuitesApplyToOtherBrokersToo() throws Exception {
        assertThat(connectAsABroker("TLS_AES_128_GCM_SHA256", SUITE)).isEqualTo(SUITE);
        assertThatThrownBy(() -> connectAsABroker("TLS_AES_128_GCM_SHA256")).isInstanceOf(SSLException.class);
    }

    /** Returns the suite that the broker has chosen. */
    private static String connectAsABroker(String... suites) throws IOException, GeneralSecurityException {
        ClusterKey key = new ClusterKey(folder.resolve("cluster.p12"), Optional.empty());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(new KeyManager[] {key.keys()}, new TrustManager[] {key.brokers()}, null);
        try (SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket("127.0.0.1", PORTS.get(0))) {
            SSLParameters parameters = new SSLParameters(suites);
            parameters.setApplicationProtocols(new String[] {ClusterKey.PROTOCOL});
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return socket.getSession().getCipherSuite();
        }
    }

    @Test
    void aTopicOfTheSettingsHasItsReplicasOnAllBrokers() throws Exception {
        try (Admin admin = Admin.create(clientSettings())) {
            TopicDescription orders = admin.describeTopics(List.of("orders"))
                    .allTopicNames()
                    .get()
                    .get("orders");

            assertThat(orders.partitions())
                    .map(partition -> partition.replicas().size())
                    .containsExactly(3, 3);
        }
    }

    /** The broker copies a small translation into the response, and sends a large one as a part of its own. */
    @Test
    void aLagMonitorReadsSmallAndLargeCommitsOfAllCoordinators() throws Exception {
        Map<String, Integer> metadataLengths = Map.of("a", 0, "b", 10, "c", 30_000, "f", 30_000);
        List<String> committed = new ArrayList<>();
        try (Admin admin = Admin.create(clientSettings())) {
            for (Map.Entry<String, Integer> group : metadataLengths.entrySet()) {
                OffsetAndMetadata offset = new OffsetAndMetadata(7, "m".repeat(group.getValue()));
                for (int partition = 0; partition < 2; partition++) {
                    admin.alterConsumerGroupOffsets(
                                    group.getKey(), Map.of(new TopicPartition("orders", partition), offset))
                            .all()
                            .get();
                    committed.add(group.getKey() + " orders-" + partition + " 7 " + group.getValue());
                }
            }
        }

        List<String> read = new ArrayList<>();
        try (var monitor =
                new KafkaConsumer<>(clientSettings(), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            monitor.assign(IntStream.range(0, OFFSETS_PARTITIONS)
                    .mapToObj(partition -> new TopicPartition(OFFSETS, partition))
                    .toList());
            monitor.seekToBeginning(monitor.assignment());
            monitor.endOffsets(monitor.assignment()).forEach((partition, end) -> {
                while (monitor.position(partition) < end) {
                    monitor.poll(Duration.ofMillis(50)).forEach(record -> read.add(describe(record)));
                }
            });
        }

        assertThat(read).hasSameElementsAs(committed); // a client may repeat a commit
    }

    private static String describe(ConsumerRecord<byte[], byte[]> record) {
        OffsetCommitKey key = new OffsetCommitKey(afterVersion(record.key()), (short) 0);
        OffsetCommitValue value = new OffsetCommitValue(afterVersion(record.value()), (short) 3);
        return key.group() + " " + key.topic() + "-" + key.partition() + " " + value.offset() + " "
                + value.metadata().length();
    }

    private static ByteBufferAccessor afterVersion(byte[] bytes) {
        return new ByteBufferAccessor(ByteBuffer.wrap(bytes).position(Short.BYTES));
    }
}

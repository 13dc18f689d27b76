package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.Broker;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.it.TestBroker;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The files of a running producer change, and a restart of the broker makes it connect again. */
@Timeout(60)
final class ClientRenewalTest {
    @TempDir
    Path folder;

    private Path keystore;
    private Path truststore;
    private TestCertificate root;
    private Broker broker;

    @BeforeEach
    void start() throws Exception {
        root = TestCertificate.root();
        keystore = root.client("ann", -1, 1).writeTo(folder.resolve("client.pem"));
        truststore = Files.writeString(folder.resolve("trusted.pem"), root.certificate());
        start(root, 0);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void newConnectionsUseRenewedFiles() throws Exception {
        try (MiniKafkaProducer<String, String> producer = producer()) {
            assertThat(send(producer)).isZero();

            TestCertificate next = TestCertificate.root("next");
            next.client("ann", -1, 90).writeTo(keystore);
            Files.writeString(truststore, next.certificate());
            restart(next);

            assertThat(send(producer)).isEqualTo(1);
        }
    }

    @Test
    void filesThatCannotWorkDoNotReplaceWorkingOnes() throws Exception {
        try (MiniKafkaProducer<String, String> producer = producer()) {
            Files.writeString(keystore, root.client("ann", -1, 90).certificate() + root.key());
            Files.writeString(truststore, root.certificate().substring(0, 100));
            assertThat(send(producer)).isZero();

            root.client("ann", 1, 90).writeTo(keystore);
            Files.delete(truststore);
            restart(root);
            assertThat(send(producer)).isEqualTo(1);
        }
    }

    @Test
    void aRefusedProducerGoesOnAfterTheRenewal() throws Exception {
        root.client("ann", -9, -1).writeTo(keystore);
        try (MiniKafkaProducer<String, String> producer = producer()) {
            assertThatThrownBy(() -> send(producer)).hasMessageContaining("expired at");

            root.client("ann", -1, 90).writeTo(keystore);

            assertThat(send(producer)).isZero();
        }
    }

    private MiniKafkaProducer<String, String> producer() {
        Map<String, String> settings = Map.of(
                "bootstrap.servers",
                TestBroker.addressOf(broker),
                "security.protocol",
                "SSL",
                "ssl.keystore.location",
                keystore.toString(),
                "ssl.truststore.location",
                truststore.toString());
        return new MiniKafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static long send(MiniKafkaProducer<String, String> producer) throws Exception {
        return producer.send(new ProducerRecord<>("orders", 0, "key", "value"))
                .get()
                .offset();
    }

    private void restart(TestCertificate authority) throws IOException, GeneralSecurityException {
        int port = broker.address().getPort();
        broker.close();
        start(authority, port);
    }

    private void start(TestCertificate authority, int port) throws IOException, GeneralSecurityException {
        broker = TestBroker.start(
                folder.resolve("data"),
                "port=" + port,
                "offsets.topic.num.partitions=1",
                "tls=on",
                "ssl.keystore.location=" + authority.server(-1, 90, "127.0.0.1").writeTo(folder.resolve("broker.pem")),
                "ssl.client.auth=required",
                "ssl.truststore.location=" + Files.writeString(folder.resolve("clients.pem"), authority.certificate()));
    }
}

package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The answers to requests of Kafka's clients for features that the broker does not have. */
final class KafkaRefusalsTest extends KafkaTestBase {
    private Socket connect() throws IOException {
        return new Socket(broker().address().getAddress(), broker().address().getPort());
    }

    private static void send(Socket socket, int api, int version, int correlationId) throws IOException {
        send(socket, api, version, correlationId, "");
    }

    private static void send(Socket socket, int api, int version, int correlationId, String clientId)
            throws IOException {
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(10 + clientId.length());
        out.writeShort(api);
        out.writeShort(version);
        out.writeInt(correlationId);
        out.writeUTF(clientId);
        out.flush();
    }

    @Test
    void anUnknownVersionOfTheFirstRequestIsAnsweredWithWhatThereIs() throws IOException {
        try (Socket socket = connect()) {
            send(socket, 18, 9, 77);

            DataInputStream in = new DataInputStream(socket.getInputStream());
            int length = in.readInt();
            assertThat(in.readInt()).isEqualTo(77);
            assertThat(in.readShort()).as("UNSUPPORTED_VERSION").isEqualTo((short) 35);
            int apis = in.readInt();
            assertThat(length).isEqualTo(4 + 2 + 4 + apis * 6);
            assertThat(apis).isGreaterThan(5);
        }
    }

    @Test
    void anUnknownApiEndsTheConnectionAndNoOther() throws IOException {
        for (int api : new int[] {3, 99}) {
            try (Socket socket = connect()) {
                send(socket, 18, 0, 1);
                DataInputStream in = new DataInputStream(socket.getInputStream());
                in.readNBytes(in.readInt());
                send(socket, api, 19, 2);

                assertThat(in.read()).as("end of the connection").isEqualTo(-1);
            }
        }
    }

    @Test
    void aClientThatWantsToLogInLearnsAtOnceThatThereAreNoLogins() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", bootstrapServers(),
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required username='a' password='b';");
        try (Admin admin = Admin.create(settings)) {
            assertThatThrownBy(() -> admin.describeCluster().nodes().get())
                    .hasRootCauseInstanceOf(IllegalSaslStateException.class)
                    .hasMessageContaining("enabled mechanisms are []");
        }
    }

    @Test
    void aRequestThatNobodyCanReadEndsTheConnectionAndTheLogSaysWhy() throws IOException {
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        Logger log = (Logger) LoggerFactory.getLogger("io.minikafka.broker.connection.ClosingLog");
        log.addAppender(lines);
        try (Socket tooLong = connect();
                Socket tooShort = connect();
                Socket tooOld = connect()) {
            send(tooLong, 18, 0, 1);
            DataInputStream in = new DataInputStream(tooLong.getInputStream());
            in.readNBytes(in.readInt());
            new DataOutputStream(tooLong.getOutputStream()).writeInt(200_000_000);
            send(tooShort, 11, 5, 2); // JoinGroup, without anything
            send(tooOld, 1, 3, 3, "old-app"); // Fetch of Kafka 0.10

            assertThat(in.read()).isEqualTo(-1);
            assertThat(tooShort.getInputStream().read()).isEqualTo(-1);
            assertThat(tooOld.getInputStream().read()).isEqualTo(-1);
        } finally {
            log.detachAppender(lines);
        }

        assertThat(lines.list.stream().map(ILoggingEvent::getFormattedMessage))
                .hasSize(3)
                .anySatisfy(line -> assertThat(line).contains("200000000", "socket.request.max.bytes"))
                .anySatisfy(line -> assertThat(line).contains("JoinGroup in version 5"))
                .anySatisfy(line -> assertThat(line).contains("old-app: API Fetch in version 3"));
    }
}

package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.it.TestBroker;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The table of APIs, against what a broker offers to a client. */
@Timeout(60)
final class KafkaDocTest {
    private static final String FILE = "docs/reference/kafka-compatibility.md";
    private static final String BEGIN = "<!-- the table that a test compares with what a broker offers -->\n";

    @TempDir
    Path folder;

    @Test
    void theTableHasTheApisThatABrokerOffers() throws IOException {
        String paper = Papers.read(FILE);
        String expected = paper.substring(0, paper.indexOf(BEGIN) + BEGIN.length()) + table();

        if (Boolean.getBoolean("minikafka.writeDocs")) {
            Files.writeString(Papers.file(FILE), expected);
        }
        assertThat(Papers.read(FILE)).isEqualTo(expected);
    }

    private String table() throws IOException {
        StringBuilder table =
                new StringBuilder("| key | API | versions, and Kafka's if they differ |\n|---|---|---|\n");
        try (Broker broker = TestBroker.start(folder);
                Socket socket = new Socket(
                        broker.address().getAddress(), broker.address().getPort())) {
            DataInputStream offer = apiVersions(socket);
            int count = offer.readInt();
            for (int i = 0; i < count; i++) {
                ApiKeys api = ApiKeys.forId(offer.readShort());
                String ours = range(offer.readShort(), offer.readShort());
                String kafkas = range(api.oldestVersion(), api.latestVersion());
                String versions = ours.equals(kafkas) ? ours : ours + " (Kafka: " + kafkas + ")";
                table.append("| " + api.id + " | " + api.name + " | " + versions + " |\n");
            }
        }
        return table.toString();
    }

    /** Asks in version 0, the simplest one. Returns the answer from the number of its APIs on. */
    private static DataInputStream apiVersions(Socket socket) throws IOException {
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(10);
        out.writeShort(ApiKeys.API_VERSIONS.id);
        out.writeShort(0);
        out.writeInt(1); // the correlation id
        out.writeShort(-1); // no client id
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.readInt();
        assertThat(in.readInt()).as("correlation id").isEqualTo(1);
        assertThat(in.readShort()).as("error code").isZero();
        return in;
    }

    private static String range(short lowest, short highest) {
        return lowest == highest ? Short.toString(lowest) : lowest + "-" + highest;
    }
}

package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.Executable;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a broker with {@code --secure} agrees to, asked in bytes, because Java's own client refuses to ask for what is weak. */
@Timeout(90)
@Tag("process")
@Tag("black-box")
final class TlsOffersTest {
    private static final int TLS_1_0 = 0x301;
    private static final int TLS_1_1 = 0x302;
    private static final int TLS_1_2 = 0x303;
    private static final int ALERT = 0x15;

    /** Ephemeral keys and authenticated encryption; those of TLS 1.3 are the first three. */
    private static final Set<Integer> STRONG =
            Set.of(0x1301, 0x1302, 0x1303, 0xc02b, 0xc02c, 0xc02f, 0xc030, 0xcca8, 0xcca9);

    /** No cipher, but how a client says that it could do better. */
    private static final int FALLBACK = 0x5600;

    private static final int ECDSA_SHA1 = 0x203;
    private static final int ECDSA_SHA256 = 0x403;

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"jdk", "auto"})
    void onlyWhatIsStrong(String provider) throws IOException {
        boolean isNative = provider.equals("auto") && Executable.file().isEmpty(); // the executable has no BoringSSL
        try (BrokerProcess broker = BrokerProcess.start(
                BrokerProcess.withNativeTls(),
                folder.resolve("data"),
                "--secure",
                "--set",
                "ssl.provider=" + provider)) {
            assertThat(broker.err().contains("netty-tcnative encrypts connections, with BoringSSL"))
                    .isEqualTo(isNative);

            assertThat(answer(broker, TLS_1_0, STRONG, ECDSA_SHA256)).isEqualTo("alert 70");
            assertThat(answer(broker, TLS_1_1, STRONG, ECDSA_SHA256)).isEqualTo("alert 70");
            assertThat(answer(broker, TLS_1_2, STRONG, ECDSA_SHA256)).isEqualTo("0303 c02b");
            assertThat(answer(broker, TLS_1_2, STRONG, ECDSA_SHA1))
                    .as("BoringSSL cannot be told")
                    .startsWith(isNative ? "0303" : "alert");
            for (int from = 0; from < 0x10000; from += 0x1000) {
                Set<Integer> weak = new TreeSet<>();
                for (int suite = from; suite < from + 0x1000; suite++) {
                    weak.add(suite);
                }
                weak.removeAll(STRONG);
                weak.remove(FALLBACK);
                assertThat(answer(broker, TLS_1_2, weak, ECDSA_SHA256))
                        .as("suites from " + from)
                        .isEqualTo("alert 40");
            }
        }
    }

    /** Version and suite that the broker chooses, or its alert. */
    private static String answer(BrokerProcess broker, int version, Set<Integer> suites, int signature)
            throws IOException {
        try (Socket socket =
                new Socket(broker.address().getAddress(), broker.address().getPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(clientHello(version, suites, signature));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            int type = in.readUnsignedByte();
            in.readUnsignedShort(); // version of the record
            byte[] record = new byte[in.readUnsignedShort()];
            in.readFully(record);
            if (type == ALERT) {
                return "alert " + record[1]; // 40: no suite in common; 70: no version
            }
            HexFormat hex = HexFormat.of();
            int suiteAt = 4 + 2 + 32 + 1 + record[4 + 2 + 32];
            return hex.formatHex(record, 4, 6) + " " + hex.formatHex(record, suiteAt, suiteAt + 2);
        }
    }

    private static byte[] clientHello(int version, Set<Integer> suites, int signature) throws IOException {
        ByteArrayOutputStream extensions = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(extensions);
        writeExtension(out, 10, 0, 2, 0, 23); // group: P-256
        writeExtension(out, 11, 1, 0); // its points are not compressed
        writeExtension(out, 13, 0, 2, signature >> 8, signature);

        ByteArrayOutputStream hello = new ByteArrayOutputStream();
        out = new DataOutputStream(hello);
        out.writeShort(version);
        out.write(new byte[32]); // random
        out.write(0); // no session
        out.writeShort(2 * suites.size());
        for (int suite : suites) {
            out.writeShort(suite);
        }
        out.write(new byte[] {1, 0}); // no compression
        out.writeShort(extensions.size());
        extensions.writeTo(out);

        ByteArrayOutputStream record = new ByteArrayOutputStream();
        out = new DataOutputStream(record);
        out.write(new byte[] {0x16, 3, 1});
        out.writeShort(4 + hello.size());
        out.writeInt((1 << 24) | hello.size()); // a ClientHello of this length
        hello.writeTo(out);
        return record.toByteArray();
    }

    private static void writeExtension(DataOutputStream out, int type, int... content) throws IOException {
        out.writeShort(type);
        out.writeShort(content.length);
        for (int next : content) {
            out.write(next);
        }
    }
}

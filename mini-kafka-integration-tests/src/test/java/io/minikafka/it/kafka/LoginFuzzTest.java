package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.sasl.ScramClient;
import io.minikafka.common.sasl.ScramMechanism;
import io.minikafka.doubles.RawClient;
import io.minikafka.testing.Seeds;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

/**
 * Strangers send every API in every state of a login, with tokens that are cut, changed, random, or taken from the login of
 * somebody else. Each has an address of its own, so that none is slowed down.
 */
final class LoginFuzzTest extends KafkaTestBase {
    private static final String PASSWORD = "correct horse battery";
    private static final int STRANGERS = 300;
    private static final int THREADS = 16;

    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of("authentication", "required", "admin.password", PASSWORD);
    }

    @Test
    void nobodyGetsInAndTheBrokerStaysWell() throws IOException, InterruptedException, ExecutionException {
        long seed = Seeds.one();
        byte[] stolen = proofOfAdmin();
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try (RawClient admin = new RawClient(broker().address())) {
            logIn(admin);
            List<Future<?>> all = new ArrayList<>();
            for (int i = 1; i <= STRANGERS; i++) {
                int number = i;
                all.add(threads.submit(() -> {
                    new Stranger(number, new Random(seed + number), stolen).run();
                    return null;
                }));
            }
            for (Future<?> one : all) {
                one.get();
            }
            assertThat(admin.call("metadata", "{}").result().has("topics")).isTrue();
        } finally {
            threads.shutdownNow();
        }
        try (RawClient next = new RawClient(broker().address())) {
            logIn(next);
        }
    }

    /** While a login of the old kind goes on, frames may be shorter than any request. */
    @Test
    void whatFollowsTheLastTokenHasToBeARequest() throws IOException {
        byte[] token = ("\0admin\0" + PASSWORD).getBytes(StandardCharsets.UTF_8);
        byte[] handshake = request(ApiKeys.SASL_HANDSHAKE.id, 0, string("PLAIN")); // before the time to log in begins
        try (Socket socket =
                new Socket(broker().address().getAddress(), broker().address().getPort())) {
            socket.setSoTimeout(30_000);
            write(socket, handshake);
            read(socket);

            socket.getOutputStream()
                    .write(ByteBuffer.allocate(4 + token.length + 4 + 1)
                            .putInt(token.length)
                            .put(token)
                            .putInt(1)
                            .array());

            assertThat(read(socket).remaining()).as("the answer to the token").isZero();
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    private static void logIn(RawClient client) throws IOException {
        String params = "{user:'admin',password:'" + PASSWORD + "'}";
        assertThat(client.call("authenticate", params).result().get("done").asBoolean())
                .isTrue();
    }

    /** The last message of a login that succeeds, as somebody on the way would see it. */
    private byte[] proofOfAdmin() throws IOException {
        try (Socket socket =
                new Socket(broker().address().getAddress(), broker().address().getPort())) {
            ScramClient scram = scram(PASSWORD);
            write(socket, request(ApiKeys.SASL_HANDSHAKE.id, 1, string("SCRAM-SHA-256")));
            read(socket);
            write(socket, request(ApiKeys.SASL_AUTHENTICATE.id, 1, bytes(scram.first())));
            byte[] proof = scram.prove(token(read(socket)));
            write(socket, request(ApiKeys.SASL_AUTHENTICATE.id, 1, bytes(proof)));
            assertThat(read(socket).getShort(4)).as("error").isZero();
            return proof;
        }
    }

    private static ScramClient scram(String password) {
        ScramMechanism mechanism = ScramMechanism.SCRAM_SHA_256;
        return new ScramClient(
                mechanism,
                "admin",
                (salt, iterations) -> mechanism.saltedPassword(password, salt, iterations),
                "fixedNonce");
    }

    private static void write(Socket socket, byte[] frame) throws IOException {
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.write(ByteBuffer.allocate(4 + frame.length)
                .putInt(frame.length)
                .put(frame)
                .array());
    }

    private static ByteBuffer read(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return ByteBuffer.wrap(in.readNBytes(in.readInt()));
    }

    private static byte[] request(int api, int version, byte[] body) {
        return ByteBuffer.allocate(10 + body.length)
                .putShort((short) api)
                .putShort((short) version)
                .putInt(7)
                .putShort((short) -1)
                .put(body)
                .array();
    }

    private static byte[] string(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(2 + bytes.length)
                .putShort((short) bytes.length)
                .put(bytes)
                .array();
    }

    private static byte[] bytes(byte[] bytes) {
        return ByteBuffer.allocate(4 + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    /** What the answer to SaslAuthenticate version 1 contains. */
    private static byte[] token(ByteBuffer answer) {
        answer.position(6);
        int messageLength = answer.getShort();
        answer.position(answer.position() + Math.max(0, messageLength));
        byte[] token = new byte[answer.getInt()];
        answer.get(token);
        return token;
    }

    private final class Stranger {
        private final int number;
        private final Random random;
        private final byte[] stolen;

        Stranger(int number, Random random, byte[] stolen) {
            this.number = number;
            this.random = random;
            this.stolen = stolen;
        }

        void run() throws IOException {
            try (Socket socket = new Socket()) {
                socket.bind(new InetSocketAddress(
                        InetAddress.getByAddress(new byte[] {127, 1, (byte) (number >> 8), (byte) number}), 0));
                socket.connect(broker().address());
                socket.setSoTimeout(300);
                int steps = 1 + random.nextInt(6);
                for (int step = 0; step < steps; step++) {
                    write(socket, frame());
                    if (random.nextInt(4) > 0) {
                        readIfThere(socket);
                    }
                }
                write(socket, request(ApiKeys.METADATA.id, 2, new byte[4]));
                while (readIfThere(socket)) {}
            } catch (SocketException e) { // the broker may close the connection at any moment
                assertThat(e).hasMessageMatching("(?s).*(reset|Broken pipe|closed|aborted).*");
            }
        }

        /** Whether there was an answer, which must not be that of {@code Metadata}. */
        private boolean readIfThere(Socket socket) throws IOException {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            try {
                int first = in.read();
                if (first < 0) {
                    return false;
                }
                byte[] rest = in.readNBytes(3);
                int length = ByteBuffer.allocate(4).put((byte) first).put(rest).getInt(0);
                byte[] answer = in.readNBytes(length);
                assertThat(new String(answer, StandardCharsets.ISO_8859_1)).doesNotContain(broker().clusterId());
                return true;
            } catch (SocketTimeoutException e) {
                return false;
            }
        }

        private byte[] frame() {
            ApiKeys[] apis = ApiKeys.values();
            return switch (random.nextInt(6)) {
                case 0 -> request(ApiKeys.SASL_HANDSHAKE.id, random.nextInt(2), string(mechanism()));
                case 1, 2 -> request(ApiKeys.SASL_AUTHENTICATE.id, random.nextInt(2), bytes(token()));
                case 3 -> token();
                case 4 ->
                    request(apis[random.nextInt(apis.length)].id, random.nextInt(8), randomBytes(random.nextInt(60)));
                default -> changed(request(ApiKeys.SASL_HANDSHAKE.id, 1, string(mechanism())));
            };
        }

        private String mechanism() {
            return List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "GSSAPI", "")
                    .get(random.nextInt(5));
        }

        private byte[] token() {
            return switch (random.nextInt(6)) {
                case 0 -> scram("guess").first();
                case 1 -> stolen;
                case 2 -> changed(stolen);
                case 3 -> changed(("\0admin\0" + PASSWORD.substring(1)).getBytes(StandardCharsets.UTF_8));
                case 4 -> ("admin\0ann\0" + PASSWORD).getBytes(StandardCharsets.UTF_8);
                default -> randomBytes(1 + random.nextInt(100));
            };
        }

        /** With one other byte, and perhaps cut at the end. */
        private byte[] changed(byte[] bytes) {
            byte[] copy = bytes.clone();
            copy[random.nextInt(copy.length)] ^= (byte) (1 + random.nextInt(255));
            return random.nextBoolean() ? copy : Arrays.copyOf(copy, 1 + random.nextInt(copy.length - 1));
        }

        private byte[] randomBytes(int count) {
            byte[] bytes = new byte[count];
            random.nextBytes(bytes);
            return bytes;
        }
    }
}

package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Strangers call every method of JSON-RPC and every page in every state of a login, with passwords, tokens and cookies that are wrong,
 * cut or no text at all. Each has an address of its own, so that none is slowed down. See {@code LoginFuzzTest} for Kafka's protocol.
 */
@Timeout(120)
final class StrangersTest {
    private static final String PASSWORD = "correct horse battery";
    private static final String HIDDEN = "salaries";
    private static final int STRANGERS = Seeds.rounds(300);

    @TempDir
    Path folder;

    private Broker broker;

    @Test
    void learnNothing() throws Exception {
        long seed = Seeds.one();
        broker = TestBroker.start(folder.resolve("data"), "authentication=required", "admin.password=" + PASSWORD);
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try (RawClient admin = new RawClient(broker.address())) {
            admin.call("authenticate", "{user:'admin',password:'" + PASSWORD + "'}")
                    .result();
            admin.call("createTopics", "{topics:[{name:'" + HIDDEN + "'}]}").result();
            List<Future<?>> all = new ArrayList<>();
            for (int i = 1; i <= STRANGERS; i++) {
                int number = i;
                all.add(threads.submit(() -> {
                    new Stranger(number, new Random(seed + number)).run();
                    return null;
                }));
            }
            for (Future<?> one : all) {
                one.get();
            }
            assertThat(admin.call("metadata", "{}").result().toString()).contains(HIDDEN);
        } finally {
            threads.shutdownNow();
            broker.close();
        }
    }

    private final class Stranger {
        private final int number;
        private final Random random;

        Stranger(int number, Random random) {
            this.number = number;
            this.random = random;
        }

        void run() throws IOException {
            try (Socket socket = new Socket()) {
                socket.bind(new InetSocketAddress(
                        InetAddress.getByAddress(new byte[] {127, 2, (byte) (number >> 8), (byte) number}), 0));
                socket.connect(broker.address());
                socket.setSoTimeout(30_000);
                boolean isBrowser = random.nextBoolean();
                for (int step = random.nextInt(6); step >= 0; step--) {
                    socket.getOutputStream().write(isBrowser ? page(step == 0) : call(step == 0));
                }
                String heard = isBrowser ? all(socket.getInputStream()) : untilTheLast(socket.getInputStream());
                assertThat(heard).as("stranger " + number).doesNotContain(HIDDEN);
            } catch (SocketException e) { // the broker may close the connection at any moment
                assertThat(e).hasMessageMatching("(?s).*(reset|Broken pipe|closed|aborted).*");
            }
        }

        private byte[] call(boolean isLast) {
            ApiMethod[] methods = ApiMethod.values();
            String method = methods[random.nextInt(methods.length)].wireName();
            String params = "{}";
            if (isLast) {
                method = ApiMethod.API_VERSIONS.wireName();
            } else if (random.nextBoolean()) {
                method = ApiMethod.AUTHENTICATE.wireName();
                String data = Base64.getEncoder().encodeToString(secret().getBytes(StandardCharsets.UTF_8));
                params = switch (random.nextInt(3)) {
                    case 0 -> "{\"user\":\"admin\",\"password\":\"guess\"}";
                    case 1 ->
                        "{\"mechanism\":\"" + pick("PLAIN", "SCRAM-SHA-256", "EXTERNAL") + "\",\"data\":\"" + data
                                + "\"}";
                    default -> "{\"data\":\"" + data + "\"}";
                };
            }
            String request = "{\"jsonrpc\":\"2.0\",\"id\":\"" + (isLast ? "last" : "") + "\",\"method\":\"" + method
                    + "\",\"params\":" + params + "}";
            int end = isLast || random.nextInt(10) > 0 ? request.length() : random.nextInt(request.length());
            return RawClient.frame(request.substring(0, end).getBytes(StandardCharsets.UTF_8));
        }

        private byte[] page(boolean isLast) {
            String secret = Base64.getEncoder().encodeToString(secret().getBytes(StandardCharsets.UTF_8));
            String login = pick(
                    "Authorization: Basic " + secret,
                    "Authorization: Bearer mk_" + secret,
                    "Authorization: Bearer " + secret() + "." + secret + "." + secret,
                    "Cookie: mini-kafka=" + secret + ".1.99999999999999." + secret,
                    "Authorization:",
                    "X: Y");
            String body = pick(
                    "",
                    "{\"user\":\"admin\",\"password\":\"guess\"}",
                    "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"metadata\"}");
            return (pick("GET", "POST") + " "
                            + pick(
                                    "/rpc",
                                    "/login",
                                    "/session",
                                    "/metrics",
                                    "/topics/orders/stream",
                                    "/health/ready",
                                    "/")
                            + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: "
                            + body.length()
                            + "\r\n" + login + "\r\n" + (isLast ? "Connection: close\r\n" : "") + "\r\n" + body)
                    .getBytes(StandardCharsets.UTF_8);
        }

        private String secret() {
            return pick(
                    "\0admin\0guess",
                    "admin:guess",
                    "n,,n=admin,r=nonce",
                    "c=biws,r=nonce,p=cHJvb2Y=",
                    "admin",
                    "\u20ac=,\1");
        }

        private String pick(String... texts) {
            return texts[random.nextInt(texts.length)];
        }
    }

    private static String all(InputStream in) throws IOException {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }

    private static String untilTheLast(InputStream in) throws IOException {
        StringBuilder heard = new StringBuilder();
        while (heard.indexOf("\"last\"") < 0) {
            byte[] length = in.readNBytes(4);
            if (length.length < 4) {
                return heard.toString();
            }
            heard.append(new String(in.readNBytes(ByteBuffer.wrap(length).getInt()), StandardCharsets.UTF_8));
        }
        return heard.toString();
    }
}

package io.minikafka.it.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.doubles.RawHttp;
import io.minikafka.it.HttpTestBase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Quotas over HTTP, and the limit of connections for one address. */
final class HttpQuotasTest extends HttpTestBase {
    private static final int RECORDS = 20;

    private void limit(String quota, int bytesPerSecond) throws IOException {
        http().rpc("alterQuotas", "{changes:[{user:'ANONYMOUS',set:{" + quota + ":" + bytesPerSecond + "}}]}");
    }

    private void produce() throws IOException {
        String value = "x".repeat(10_000);
        for (int i = 0; i < RECORDS; i++) {
            http().rpc("produce", "{partitions:[{topic:'orders',records:[{value:'" + value + "'}]}]}");
        }
    }

    private static Duration since(long startNanos) {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    @Test
    void aStreamSendsNoMoreThanItsQuota() throws IOException {
        start();
        produce();
        limit("consumer_byte_rate", 50_000);
        RawHttp http = http();
        long start = System.nanoTime();

        http.send(http.head("GET", "/topics/orders/stream?from=earliest&follow=false") + "\r\n");
        http.readHead();
        int read = 0;
        while (read < RECORDS) {
            read += http.readEvent().data().length() > 10_000 ? 1 : 0;
        }

        // 200 KB, of which a second's worth comes at once, and what the first 2 ms find
        assertThat(since(start)).isGreaterThan(Duration.ofSeconds(1));
    }

    @Test
    void aNewConnectionDoesNotBringANewQuota() throws IOException {
        start();
        limit("producer_byte_rate", 100_000);
        long start = System.nanoTime();

        produce(); // each time on another connection

        assertThat(since(start)).isGreaterThan(Duration.ofMillis(900));
    }

    @Test
    void theRestProxyWritesNoMoreThanTheQuotaOfProducers() throws IOException {
        start();
        limit("producer_byte_rate", 10_000);
        String body = "{\"records\":[{\"value\":\"" + "x".repeat(10_000) + "\"}]}";
        long start = System.nanoTime();

        for (int i = 0; i < 4; i++) {
            assertThat(http().post("/topics/orders", "application/vnd.kafka.json.v2+json", body)
                            .status())
                    .isEqualTo(200);
        }

        // 40 KB, of which a second's worth and the last request need not wait
        assertThat(since(start)).isGreaterThan(Duration.ofSeconds(1));
        await().untilAsserted(() -> assertThat(http().get("/metrics").body())
                .containsPattern("(?m)^minikafka_quota_throttled_total\\S* [1-9]"));
    }

    @Test
    void oneAddressCannotTakeAllConnections() throws IOException {
        start("max.connections.per.ip=2");

        try (Socket first = connectWhenThereIsRoom();
                Socket second = connectWhenThereIsRoom();
                Socket third = connect("127.0.0.1");
                Socket other = connect("127.0.0.2")) {
            assertThat(isServed(third)).isFalse();
            assertThat(isServed(other)).isTrue();
            assertThat(isServed(first)).isTrue();
            assertThat(isServed(second)).isTrue();
        }
    }

    @Test
    void whoHasAllConnectionsLosesOneToAnotherAddress() throws IOException {
        start("max.connections=3");

        try (Socket first = connectWhenThereIsRoom();
                Socket second = connectWhenThereIsRoom();
                Socket third = connectWhenThereIsRoom();
                Socket other = connect("127.0.0.2")) {
            assertThat(isServed(other)).isTrue();
            assertThat(Stream.of(first, second, third).filter(HttpQuotasTest::isServed))
                    .hasSize(2);
        }
    }

    @Test
    void whoOnlyConnectsCannotKeepOthersOut() throws IOException {
        start("max.connections=2");
        List<Socket> others = new ArrayList<>();

        try (Socket silent = connect("127.0.0.1");
                Socket alsoSilent = connect("127.0.0.1")) {
            for (int served = 0; served < 2; served++) { // both stay open
                others.add(connectWhenThereIsRoom());
            }
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
            assertThat(alsoSilent.getInputStream().read()).isEqualTo(-1);
        }
        for (Socket other : others) {
            other.close();
        }
    }

    /** A connection that has just ended may still count. */
    private Socket connectWhenThereIsRoom() {
        return await().until(() -> connect("127.0.0.1"), HttpQuotasTest::isServed);
    }

    private Socket connect(String from) throws IOException {
        Socket socket = new Socket();
        socket.bind(new InetSocketAddress(InetAddress.getByName(from), 0));
        socket.connect(broker().address());
        socket.setSoTimeout(30_000);
        return socket;
    }

    private static boolean isServed(Socket socket) {
        try {
            socket.getOutputStream()
                    .write("HEAD /health/live HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            StringBuilder answer = new StringBuilder();
            for (int next = 0; next >= 0 && answer.indexOf("\r\n\r\n") < 0; ) {
                next = socket.getInputStream().read();
                answer.append((char) next);
            }
            return answer.indexOf("HTTP/1.1 200") == 0;
        } catch (IOException e) { // reset, because the broker has not read the request
            return false;
        }
    }
}

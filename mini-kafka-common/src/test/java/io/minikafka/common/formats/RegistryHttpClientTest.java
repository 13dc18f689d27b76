package io.minikafka.common.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.minikafka.common.formats.RegistryHttpClient.Response;
import io.minikafka.common.formats.RegistryHttpClient.ResponseException;
import io.minikafka.common.rpc.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class RegistryHttpClientTest {
    private static final int LONG_MS = 30_000;

    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aBodyMayReachItsLimitButNotExceedIt() throws Exception {
        serve("/fits", 200, 4 << 20);
        serve("/long", 200, (4 << 20) + 1);

        assertThat(get("/fits", LONG_MS, LONG_MS).orElseThrow().body.length).isEqualTo(4 << 20);
        assertThatThrownBy(() -> get("/long", LONG_MS, LONG_MS))
                .hasMessage("the response is too long; allowed: 4194304 bytes");
    }

    @Test
    void aBodyThatIsStillArrivingAtItsDeadlineIsRefused() {
        serve("/late", 200, 1 << 20);

        assertThatThrownBy(() -> get("/late", LONG_MS, 0)).hasMessage("the response takes more than 0 ms");
    }

    @Test
    void aSilentRegistryTimesOut() {
        server.createContext("/silent", exchange -> {});

        assertThatThrownBy(() -> get("/silent", 50, LONG_MS)).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void aRedirectIsNotFollowed() throws Exception {
        serve("/moved", 302, 1);

        assertThat(get("/absent", LONG_MS, LONG_MS)).isEmpty();
        assertThatThrownBy(() -> get("/moved", LONG_MS, LONG_MS)).hasMessage("it answers 302");
    }

    @Test
    void aBodyWithMoreThanAMillionValuesIsRefused() {
        byte[] body = ("[" + "0,".repeat(1_000_000) + "0]").getBytes(UTF_8);

        assertThatThrownBy(() -> Json.readObject("/many", RegistryHttpClient.asObject(body)))
                .hasMessageContaining("1000000 JSON values");
    }

    @Test
    void anAddressMayHaveAThousandCharactersAndNoMore() {
        assertThat(RegistryHttpClient.isAddress("http://a/" + "b".repeat(991))).isTrue();
        assertThat(RegistryHttpClient.isAddress("http://a/" + "b".repeat(992))).isFalse();
    }

    private void serve(String path, int status, int bytes) {
        server.createContext(path, exchange -> {
            exchange.getResponseHeaders().add("Location", "/absent");
            exchange.sendResponseHeaders(status, bytes);
            exchange.getResponseBody().write(new byte[bytes]);
            exchange.close();
        });
    }

    private Optional<Response> get(String path, int idleTimeoutMs, int bodyTimeoutMs)
            throws IOException, ResponseException {
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        return new RegistryHttpClient(url, Map.of(), Optional.empty(), idleTimeoutMs, bodyTimeoutMs, 4 << 20)
                .get(path, status -> status == 404);
    }
}

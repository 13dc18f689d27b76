package io.minikafka.it.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/** An identity provider with the device flow for the client {@code commands}. It accepts each refresh token once. */
final class DeviceProvider implements AutoCloseable {
    /** The errors with which it answers the next polls. */
    final Queue<String> pollErrors = new ConcurrentLinkedQueue<>();

    /** Fields that replace those of the discovery document. */
    final Map<String, String> document = new ConcurrentHashMap<>();

    final AtomicInteger issued = new AtomicInteger();
    volatile Function<Duration, String> token;
    volatile int lifetimeSeconds = 600;
    volatile boolean givesRefreshToken = true;
    volatile boolean isDown;
    volatile int codeSeconds = 120;

    /** When each poll has come. */
    final List<Long> pollNanos = new CopyOnWriteArrayList<>();

    private final HttpsServer server;

    DeviceProvider(SSLContext tls) throws IOException {
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", exchange -> {
            try (exchange) {
                serve(exchange);
            }
        });
        server.start();
    }

    String url() {
        return "https://127.0.0.1:" + server.getAddress().getPort() + "/staff";
    }

    private void serve(HttpExchange exchange) throws IOException {
        String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8) + "&";
        String path = exchange.getRequestURI().getPath();
        if (form.contains("device_code=")) {
            pollNanos.add(System.nanoTime());
        }
        if (isDown) {
            send(exchange, 503, "");
        } else if (path.equals("/staff/.well-known/openid-configuration")) {
            send(
                    exchange,
                    200,
                    "{'issuer':'%s','token_endpoint':'%s','device_authorization_endpoint':'%s'}"
                            .formatted(
                                    document.getOrDefault("issuer", url()),
                                    document.getOrDefault("token_endpoint", url() + "/token"),
                                    document.getOrDefault("device_authorization_endpoint", url() + "/device")));
        } else if (!path.startsWith("/staff/")) {
            send(exchange, 404, "<html>");
        } else if (!form.contains("client_id=commands&")) {
            send(exchange, 401, "{'error':'invalid_client','error_description':'No such client'}");
        } else if (path.equals("/staff/device")) {
            send(
                    exchange,
                    200,
                    "{'device_code':'d+1','user_code':'AB-CD\\u001b','verification_uri':'" + url()
                            + "/confirm','interval':1,'expires_in':" + codeSeconds + "}");
        } else if (form.contains("device_code=d%2B1&") && !pollErrors.isEmpty()) {
            String error = pollErrors.remove();
            send(exchange, error.equals("server_error") ? 500 : 400, "{'error':'" + error + "'}");
        } else if (form.contains("device_code=d%2B1&") || form.contains("refresh_token=refresh-" + issued + "&")) {
            int number = issued.incrementAndGet();
            send(
                    exchange,
                    200,
                    "{'access_token':'" + token.apply(Duration.ofSeconds(lifetimeSeconds)) + "','expires_in':"
                            + lifetimeSeconds
                            + (givesRefreshToken ? ",'refresh_token':'refresh-" + number + "'}" : "}"));
        } else {
            send(exchange, 400, "{'error':'invalid_grant','error_description':'Session not active'}");
        }
    }

    private static void send(HttpExchange exchange, int status, String json) throws IOException {
        exchange.sendResponseHeaders(status, 0);
        exchange.getResponseBody().write(json.replace('\'', '"').getBytes(UTF_8));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

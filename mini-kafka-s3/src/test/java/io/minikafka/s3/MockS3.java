package io.minikafka.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.minikafka.broker.feature.bucket.store.ObjectStore;
import io.minikafka.common.http.HttpsProxy;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLServerSocket;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.regions.Region;

/** A server on loopback that reads the head of a request, and leaves the rest to a script. A connection serves one request. */
final class MockS3 implements AutoCloseable {
    static final AwsSessionCredentials CREDENTIALS =
            AwsSessionCredentials.create("dummy-access-key", "dummy-secret-key", "dummy-session-token");

    final List<Exchange> requests = new CopyOnWriteArrayList<>();

    private final ServerSocket server;
    private final List<Socket> connections = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CompletableFuture<Void> stoppedListening = new CompletableFuture<>();

    interface Script {
        void serve(Exchange exchange) throws IOException, InterruptedException;
    }

    record Exchange(String line, Map<String, String> headers, Socket socket) {
        void write(String text) throws IOException {
            socket.getOutputStream().write(text.getBytes(UTF_8));
        }

        /** Reads the body, unless the client waits for "100 Continue", responds, and closes the connection. */
        void respond(int status, String body, String... moreHeaders) throws IOException {
            if (!headers.containsKey("Expect")) {
                socket.getInputStream().skipNBytes(Long.parseLong(headers.getOrDefault("Content-Length", "0")));
            }
            write("HTTP/1.1 " + status + " Status\r\nConnection: close\r\nContent-Length: " + body.length() + "\r\n"
                    + String.join("", moreHeaders) + "\r\n" + body);
            socket.close();
        }
    }

    private MockS3(ServerSocket server) {
        this.server = server;
    }

    static MockS3 start(Script script) throws IOException {
        return start(ServerSocketFactory.getDefault(), script);
    }

    static MockS3 start(ServerSocketFactory sockets, Script script) throws IOException {
        MockS3 mock = new MockS3(sockets.createServerSocket());
        mock.server.setReceiveBufferSize(64 << 10); // so that an upload cannot disappear into the buffer
        mock.server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        mock.threads.submit(() -> {
            try {
                while (true) {
                    Socket socket = mock.server.accept();
                    mock.connections.add(socket);
                    mock.threads.submit(() -> mock.serve(socket, script));
                }
            } finally {
                mock.stoppedListening.complete(null);
            }
        });
        return mock;
    }

    private Exchange serve(Socket socket, Script script) throws IOException, InterruptedException {
        InputStream in = socket.getInputStream();
        Exchange exchange = new Exchange(line(in), new TreeMap<>(String.CASE_INSENSITIVE_ORDER), socket);
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            int colon = line.indexOf(':');
            exchange.headers.put(
                    line.substring(0, colon), line.substring(colon + 1).strip());
        }
        requests.add(exchange);
        script.serve(exchange);
        return exchange;
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    ObjectStore open(Duration patience) {
        return open(() -> CREDENTIALS, patience);
    }

    ObjectStore open(AwsCredentialsProvider credentials, Duration patience) {
        URI endpoint = URI.create(
                (server instanceof SSLServerSocket ? "https" : "http") + "://127.0.0.1:" + server.getLocalPort());
        return S3Store.open(
                new Location("acme", "kafka/", Optional.of(endpoint), Region.US_EAST_1, Optional.empty()),
                credentials,
                new HttpsProxy(Map.of()),
                patience);
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        server.close();
        // The port accepts connections until the thread that waits for one has woken up.
        stoppedListening.join();
        threads.shutdownNow();
        for (Socket socket : connections) {
            socket.close();
        }
    }
}

package io.minikafka.docs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Passes JSON-RPC frames between clients and a broker that advertises {@link #port}, and keeps them.
 *
 * <p>Threads: one that accepts, and two for each connection.
 */
final class RecordedFrames implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final List<Call> calls = new CopyOnWriteArrayList<>();

    /** The attachment is in hexadecimal. */
    record Frame(int length, int envelopeLength, String envelope, String attachment) {
        static Frame of(byte[] bytes) {
            int envelopeLength = ByteBuffer.wrap(bytes).getInt(4);
            return new Frame(
                    bytes.length - 4,
                    envelopeLength,
                    new String(bytes, 8, envelopeLength, UTF_8),
                    HexFormat.of().formatHex(bytes, 8 + envelopeLength, bytes.length));
        }
    }

    record Call(String method, Frame request, Frame response) {}

    private interface Receiver {
        void accept(JsonNode envelope, Frame frame) throws IOException;
    }

    RecordedFrames() throws IOException {}

    int port() {
        return server.getLocalPort();
    }

    /** The calls that were answered, in the order of their responses. */
    List<Call> calls() {
        return List.copyOf(calls);
    }

    void start(InetSocketAddress broker) {
        threads.submit(() -> {
            while (true) {
                Socket client = server.accept();
                sockets.add(client);
                Socket upstream = new Socket(broker.getAddress(), broker.getPort());
                sockets.add(upstream);
                connect(client, upstream);
            }
        });
    }

    private void connect(Socket client, Socket upstream) {
        Map<JsonNode, Frame> requests = new ConcurrentHashMap<>();
        pass(client, upstream, (envelope, frame) -> requests.put(envelope.path("id"), frame));
        pass(upstream, client, (envelope, frame) -> {
            if (envelope.has("id")) {
                Frame request = requests.remove(envelope.get("id"));
                String method = RawClient.JSON
                        .readTree(request.envelope())
                        .get("method")
                        .asText();
                calls.add(new Call(method, request, frame));
            }
        });
    }

    /** Ends with an exception when either side hangs up. */
    private void pass(Socket from, Socket to, Receiver receiver) {
        threads.submit(() -> {
            try (from;
                    to) {
                DataInputStream in = new DataInputStream(from.getInputStream());
                while (true) {
                    int length = in.readInt();
                    ByteBuffer bytes = ByteBuffer.allocate(4 + length).putInt(length);
                    in.readFully(bytes.array(), 4, length);
                    Frame frame = Frame.of(bytes.array());
                    receiver.accept(RawClient.JSON.readTree(frame.envelope()), frame);
                    to.getOutputStream().write(bytes.array());
                }
            }
        });
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket socket : sockets) {
            socket.close();
        }
        threads.shutdown();
    }
}

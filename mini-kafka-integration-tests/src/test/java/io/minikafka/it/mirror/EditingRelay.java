package io.minikafka.it.mirror;

import io.minikafka.it.kafka.RawKafka;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/** Stands before a broker, and lets a test change each response, to act as other brokers do. Kafka's classes read and write all. */
final class EditingRelay implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> accepted = new CopyOnWriteArrayList<>();

    /** {@code edit} gets the header of each request with its response. */
    EditingRelay(InetSocketAddress broker, BiConsumer<RequestHeader, ApiMessage> edit) throws IOException {
        untilClosed(() -> {
            Socket socket = server.accept();
            accepted.add(socket);
            if (server.isClosed()) { // the port accepts until this thread wakes up
                socket.close();
            }
            untilClosed(() -> serve(socket, broker, edit));
        });
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    private void serve(Socket socket, InetSocketAddress address, BiConsumer<RequestHeader, ApiMessage> edit)
            throws IOException {
        try (socket;
                RawKafka broker = new RawKafka(address)) {
            socket.setTcpNoDelay(true);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            while (true) {
                ByteBuffer frame = ByteBuffer.wrap(in.readNBytes(in.readInt()));
                RequestHeader header = RequestHeader.parse(frame);
                ApiMessage response = broker.call(AbstractRequest.parseRequest(
                                        header.apiKey(), header.apiVersion(), new ByteBufferAccessor(frame))
                                .request)
                        .data();
                if (response instanceof MetadataResponseData metadata) {
                    metadata.brokers().forEach(each -> each.setHost("127.0.0.1").setPort(server.getLocalPort()));
                }
                edit.accept(header, response);
                ResponseHeader head = header.toResponseHeader();
                ByteBuffer bytes =
                        RequestUtils.serialize(head.data(), head.headerVersion(), response, header.apiVersion());
                out.writeInt(bytes.remaining());
                out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
            }
        }
    }

    private static void untilClosed(Step step) {
        Thread thread = new Thread(
                () -> {
                    try {
                        while (true) {
                            step.run();
                        }
                    } catch (IOException e) {
                        // its socket is closed
                    }
                },
                "relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket socket : accepted) {
            socket.close();
        }
    }

    private interface Step {
        void run() throws IOException;
    }
}

package io.minikafka.broker.tool.training;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;

/** A blocking connection for frames that begin with their length, as those of Kafka's protocol and of ours do. */
final class FrameSocket implements Closeable {
    static final int TIMEOUT_MS = 30_000;

    private final Socket socket = new Socket(Proxy.NO_PROXY);
    private final DataInputStream in;

    FrameSocket(InetSocketAddress broker) throws IOException {
        socket.connect(broker, TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MS);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    /** Puts the length before {@code frame}. */
    void send(byte[] frame) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + frame.length);
        socket.getOutputStream().write(bytes.putInt(frame.length).put(frame).array());
    }

    /** The next frame, without its length. */
    byte[] receive() throws IOException {
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return frame;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

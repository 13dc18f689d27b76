package io.minikafka.benchmarks.system;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/** A relay on loopback that delays the bytes of each direction by half of a round trip. */
public final class DistantLink implements AutoCloseable {
    private static final int CHUNK_BYTES = 256 << 10;
    private static final int MAX_CHUNKS = 1024;

    private final ServerSocket listener;
    private final long delayNanos;

    /** No bytes stand for the end of the stream. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Chunk(byte[] bytes, long dueNanos) {}

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    public DistantLink(Duration roundTrip) throws IOException {
        this.listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
        this.delayNanos = roundTrip.toNanos() / 2;
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Begins to relay connections to this port. */
    public void connectTo(int target) {
        repeat(listener, () -> {
            Socket client = listener.accept();
            try {
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
                relay(client, server);
                relay(server, client);
            } catch (IOException e) { // the broker does not listen yet
                client.close();
            }
        });
    }

    private void relay(Socket from, Socket to) throws IOException {
        to.setTcpNoDelay(true);
        BlockingQueue<Chunk> onTheWay = new LinkedBlockingQueue<>(MAX_CHUNKS);
        byte[] buffer = new byte[CHUNK_BYTES];
        repeat(() -> onTheWay.put(new Chunk(new byte[0], 0)), () -> {
            int count = from.getInputStream().read(buffer);
            if (count < 0) {
                throw new IOException("closed");
            }
            onTheWay.put(new Chunk(Arrays.copyOf(buffer, count), System.nanoTime() + delayNanos));
        });
        repeat(to, () -> {
            Chunk next = onTheWay.take();
            if (next.bytes.length == 0) {
                throw new IOException("closed");
            }
            LockSupport.parkNanos(next.dueNanos - System.nanoTime());
            to.getOutputStream().write(next.bytes);
        });
    }

    /** Repeats the step on a thread of its own until it fails, which the peers notice when {@code ended} is closed. */
    private static void repeat(AutoCloseable ended, Step step) {
        Thread.ofPlatform().daemon().name("distant-link").start(() -> {
            try (ended) {
                while (true) {
                    step.run();
                }
            } catch (Exception e) {
                // The connection has ended.
            }
        });
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}

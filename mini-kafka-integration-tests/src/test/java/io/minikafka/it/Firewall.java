package io.minikafka.it;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * A port in front of a broker that can drop the bytes of connections silently, without closing them.
 *
 * <p>Threads: any. It has one that accepts, and two for each connection.
 */
public final class Firewall implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 500, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicInteger accepted = new AtomicInteger();
    private final AtomicInteger slowBytes = new AtomicInteger();
    private volatile int lastForgotten; // the number of a connection

    /** {@code broker} is asked for each connection. */
    public Firewall(Supplier<InetSocketAddress> broker) throws IOException {
        threads.execute(() -> accept(broker));
    }

    public int port() {
        return server.getLocalPort();
    }

    public String address() {
        return "127.0.0.1:" + port();
    }

    /** The connections that exist carry nothing any more. New ones work. */
    public void forget() {
        lastForgotten = accepted.get();
    }

    /** The next bytes from the broker, so many of them, take 50 ms each. */
    public void trickle(int bytes) {
        slowBytes.set(bytes);
    }

    private void accept(Supplier<InetSocketAddress> broker) {
        while (!server.isClosed()) {
            try {
                Socket client = server.accept();
                sockets.add(client);
                int number = accepted.incrementAndGet();
                if (number > lastForgotten) {
                    connect(client, broker.get(), number);
                }
            } catch (IOException e) {
                // it is closed, or the broker does not run
            }
        }
    }

    private void connect(Socket client, InetSocketAddress broker, int number) throws IOException {
        Socket upstream = new Socket();
        sockets.add(upstream);
        try {
            upstream.connect(broker);
        } catch (IOException e) {
            client.close();
            throw e;
        }
        threads.execute(() -> copy(client, upstream, number, new AtomicInteger()));
        threads.execute(() -> copy(upstream, client, number, slowBytes));
    }

    private void copy(Socket from, Socket to, int number, AtomicInteger slow) {
        byte[] bytes = new byte[64 << 10];
        try {
            to.setTcpNoDelay(true);
            for (int count; (count = from.getInputStream().read(bytes)) >= 0 && number > lastForgotten; ) {
                int sent = 0;
                for (; sent < count && slow.getAndUpdate(left -> Math.max(0, left - 1)) > 0; sent++) {
                    to.getOutputStream().write(bytes[sent]);
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
                }
                to.getOutputStream().write(bytes, sent, count - sent);
            }
            if (number > lastForgotten) {
                to.shutdownOutput();
            }
        } catch (IOException e) {
            return; // one of the two has gone
        }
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

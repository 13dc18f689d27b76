package io.minikafka.it;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;

/** An address from which nothing ever comes. */
public final class SilentPort implements AutoCloseable {
    /** How it is silent. */
    public enum Kind {
        /** As a machine that has vanished: the backlog is full, so the system drops the first packet of a connection. */
        DROPS,
        /** As a frozen process. */
        ACCEPTS
    }

    private final ServerSocket server;
    private final List<Socket> backlog = new ArrayList<>();

    public SilentPort(Kind kind) throws IOException {
        server = new ServerSocket(0, kind == Kind.DROPS ? 1 : 500, InetAddress.getLoopbackAddress());
        boolean hasRoom = kind == Kind.DROPS;
        while (hasRoom) {
            Socket socket = new Socket();
            backlog.add(socket);
            try {
                socket.connect(server.getLocalSocketAddress(), 100);
            } catch (SocketTimeoutException e) {
                hasRoom = false;
            }
        }
    }

    public int port() {
        return server.getLocalPort();
    }

    public String address() {
        return "127.0.0.1:" + port();
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : backlog) {
            socket.close();
        }
        server.close();
    }
}

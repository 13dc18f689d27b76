package io.minikafka.common.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.ssl.SSLSocketFactory;

/** Adjusts each socket of another factory. It is extended because Java's HTTPS takes only a subclass. Not for applications. */
public abstract class AdjustedSockets extends SSLSocketFactory {
    /** The factory that creates the sockets. */
    protected abstract SSLSocketFactory sockets();

    /** Adjusts a new socket, and returns it. */
    protected abstract Socket adjusted(Socket socket) throws IOException;

    @Override
    public Socket createSocket() throws IOException {
        return adjusted(sockets().createSocket());
    }

    @Override
    public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
        return adjusted(sockets().createSocket(plain, host, port, autoClose));
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return adjusted(sockets().createSocket(host, port));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
        return adjusted(sockets().createSocket(host, port, localHost, localPort));
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return adjusted(sockets().createSocket(host, port));
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) throws IOException {
        return adjusted(sockets().createSocket(host, port, localHost, localPort));
    }
}

package io.minikafka.s3;

import io.minikafka.common.rpc.TcpKeepAlive;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * Java's default TLS sockets, with TCP keepalive and a linger time of 0. Without the latter, {@code close} waits for a blocked write in order to send its
 * alert, so it could not end an upload that has stalled.
 */
final class AbortableTlsSockets extends SSLSocketFactory {

    /** Java loads the trust store at the first call, which a store without TLS never makes. */
    private static SSLSocketFactory sockets() {
        return HttpsURLConnection.getDefaultSSLSocketFactory();
    }

    private static Socket abortable(Socket socket) throws IOException {
        socket.setSoLinger(true, 0);
        TcpKeepAlive.OUTGOING.enableOnSocket(socket);
        return socket;
    }

    @Override
    public Socket createSocket() throws IOException {
        return abortable(sockets().createSocket());
    }

    @Override
    public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
        return abortable(sockets().createSocket(plain, host, port, autoClose));
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return abortable(sockets().createSocket(host, port));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
        return abortable(sockets().createSocket(host, port, localHost, localPort));
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return abortable(sockets().createSocket(host, port));
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) throws IOException {
        return abortable(sockets().createSocket(host, port, localHost, localPort));
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return sockets().getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return sockets().getSupportedCipherSuites();
    }
}

package io.minikafka.s3;

import io.minikafka.common.rpc.TcpKeepAlive;
import io.minikafka.common.tls.AdjustedSockets;
import java.io.IOException;
import java.net.Socket;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * Java's default TLS sockets, with TCP keepalive and a linger time of 0. Without the latter, {@code close} waits for a blocked write in order to send its
 * alert, so it could not end an upload that has stalled.
 */
final class AbortableTlsSockets extends AdjustedSockets {

    /** Java loads the trust store at the first call, which a store without TLS never makes. */
    @Override
    protected SSLSocketFactory sockets() {
        return HttpsURLConnection.getDefaultSSLSocketFactory();
    }

    @Override
    protected Socket adjusted(Socket socket) throws IOException {
        socket.setSoLinger(true, 0);
        TcpKeepAlive.OUTGOING.enableOnSocket(socket);
        return socket;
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

package io.minikafka.cli.connection;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * The certificate that a broker shows. Somebody has to say whether it is the right one, unless Java knows who has signed it.
 *
 * @param certificate the last one of the chain. Brokers of a cluster have that of the cluster there
 * @param isOfOneBroker whether it is the only one of the chain
 */
public record ServerCertificate(X509Certificate certificate, boolean isOfOneBroker, boolean isKnown) {
    private static final int TIMEOUT_MS = 5000;

    /** Accepts any certificate, since nothing is sent but the handshake. */
    private static final class Anybody implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    /** The chain that the broker shows, unchecked. */
    public static Certificate[] chainOf(InetSocketAddress broker) throws IOException, GeneralSecurityException {
        SSLContext anybody = SSLContext.getInstance("TLS");
        anybody.init(null, new TrustManager[] {new Anybody()}, null);
        return handshake(anybody, broker, "");
    }

    public static ServerCertificate of(InetSocketAddress broker) throws IOException, GeneralSecurityException {
        Certificate[] shown = chainOf(broker);
        X509Certificate last = (X509Certificate) shown[shown.length - 1];
        try {
            handshake(SSLContext.getDefault(), broker, "HTTPS");
            return new ServerCertificate(last, shown.length == 1, true);
        } catch (SSLException e) {
            return new ServerCertificate(last, shown.length == 1, false);
        }
    }

    /** @param identification what has to name the host */
    private static Certificate[] handshake(SSLContext context, InetSocketAddress broker, String identification)
            throws IOException {
        try (SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(broker.getHostString(), broker.getPort())) {
            socket.setSoTimeout(TIMEOUT_MS);
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm(identification);
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return socket.getSession().getPeerCertificates();
        }
    }

    /** As {@code openssl x509 -fingerprint -sha256} prints it. */
    public String fingerprint() throws GeneralSecurityException {
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded());
        return HexFormat.ofDelimiter(":").formatHex(hash).toUpperCase(Locale.ROOT);
    }

    public String pem() throws GeneralSecurityException {
        return PemText.of(List.of(certificate));
    }
}

package io.minikafka.cli.connection;

import io.minikafka.common.tls.TrustStore;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.X509TrustManager;

/** Writes keys and certificates as PEM (RFC 7468). */
public final class PemText {
    private PemText() {}

    /** The certificates of a truststore. An empty one is refused, because an empty setting would trust all that Java trusts. */
    public static String ofTruststore(Path file, String type, String password)
            throws IOException, GeneralSecurityException {
        X509TrustManager trust = (X509TrustManager)
                new TrustStore(file, type, password).trustManagers().getTrustManagers()[0];
        if (trust.getAcceptedIssuers().length == 0) {
            throw new IOException(file + " has no certificate");
        }
        return of(List.of(trust.getAcceptedIssuers()));
    }

    static String of(List<X509Certificate> certificates) throws GeneralSecurityException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            text.append(of("CERTIFICATE", certificate.getEncoded()));
        }
        return text.toString();
    }

    static String of(String label, byte[] der) {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }
}

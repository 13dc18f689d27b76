package io.minikafka.broker.tls;

import io.minikafka.common.tls.CertificateUse;
import io.minikafka.common.tls.Chains;
import io.minikafka.common.tls.TrustStore;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECKey;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** A reason why some clients cannot connect to a listener. The log and {@code doctor} warn of it. */
record Doubt(String found, String todo) {
    /** @param trusted the certificates in the listener's truststore */
    static List<Doubt> about(
            KeyFiles files, KeyFiles.Identity own, ServerContext context, List<X509Certificate> trusted) {
        List<Doubt> doubts = new ArrayList<>();
        X509Certificate first = own.certificates().get(0);
        if (own.certificates().size() == 1
                && !Chains.isSelfSigned(first)
                && !hasRoot(trusted, first)
                && !hasRoot(javasRoots(), first)) {
            doubts.add(new Doubt(
                    files + ": " + CertificateUse.name(first) + " comes without that of its issuer \""
                            + first.getIssuerX500Principal().getName() + "\"",
                    "Add the issuer's certificate to the file: if it is an intermediate one, clients that trust only the"
                            + " root cannot connect"));
        }
        if (own.key() instanceof EdECKey key && key.getParams().getName().equals("Ed448")) {
            doubts.add(
                    new Doubt(
                            files + ": the key is an Ed448 key",
                            "Clients that do not support Ed448, such as browsers, cannot connect; RSA and P-256 work with all"));
        }
        context.failures()
                .forEach(failure -> doubts.add(
                        new Doubt(files + ": " + failure, "Clients that need this version of TLS cannot connect")));
        return doubts;
    }

    static Doubt emptyTruststore(TrustStore truststore) {
        return new Doubt(
                "the truststore " + truststore + " is empty",
                "No client can log in with a certificate until you add that of its authority");
    }

    /** A root that signs directly need not be sent. */
    private static boolean hasRoot(List<X509Certificate> trusted, X509Certificate certificate) {
        return trusted.stream().anyMatch(one -> Chains.isSelfSigned(one) && Chains.hasSigned(one, certificate));
    }

    private static List<X509Certificate> javasRoots() {
        try {
            TrustManagerFactory java = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            java.init((KeyStore) null);
            return List.of(((X509TrustManager) java.getTrustManagers()[0]).getAcceptedIssuers());
        } catch (GeneralSecurityException e) {
            return List.of(); // a listener does not need them
        }
    }
}

package io.minikafka.common.tls;

import java.security.GeneralSecurityException;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Builds the chain of a certificate from others, which may be in any order. Not for applications. */
public final class Chains {
    /** Java's TLS accepts 10 by default. */
    private static final int MAX_LENGTH = 32;

    private Chains() {}

    /** Begins with {@code own}. Each further certificate has signed the one before it. */
    public static List<X509Certificate> of(X509Certificate own, List<X509Certificate> all, Instant now) {
        List<X509Certificate> chain = new ArrayList<>(List.of(own));
        Optional<X509Certificate> next = next(chain, all, now);
        while (next.isPresent() && chain.size() < MAX_LENGTH) {
            chain.add(next.get());
            next = next(chain, all, now);
        }
        return List.copyOf(chain);
    }

    /**
     * An authority may have several certificates: an expired and a renewed one, or its own and one from another authority. If the file
     * has a valid one in the right place, the file decides.
     */
    private static Optional<X509Certificate> next(List<X509Certificate> chain, List<X509Certificate> all, Instant now) {
        X509Certificate last = chain.get(chain.size() - 1);
        int place = all.indexOf(last) + 1;
        X509Certificate following = place < all.size() ? all.get(place) : null;
        boolean isRoot = hasSigned(last, last); // a certificate may also have just the name of its issuer
        return all.stream()
                .filter(one -> !chain.contains(one))
                .filter(one -> !isRoot || (one.equals(following) && !isSelfSigned(one)))
                .filter(one -> hasSigned(one, last))
                .min(Comparator.comparing((X509Certificate one) ->
                                CertificateUse.wrongTime(List.of(one), now).isPresent())
                        .thenComparing(one -> !one.equals(following))
                        .thenComparing(Chains::isSelfSigned));
    }

    /** By the names alone. */
    public static boolean isSelfSigned(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
    }

    public static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
        if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (NoSuchAlgorithmException e) {
            return true; // the peer may know the algorithm
        } catch (GeneralSecurityException e) {
            return String.valueOf(e.getMessage()).contains("not supported"); // the same for a curve
        }
    }
}

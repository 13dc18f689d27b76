package io.minikafka.common.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The two roles of a certificate in a handshake, and why a peer would reject it in one of them. Not for applications. */
public enum CertificateUse {
    SERVER("serverAuth", "1.3.6.1.5.5.7.3.1"),
    CLIENT("clientAuth", "1.3.6.1.5.5.7.3.2");

    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final int DIGITAL_SIGNATURE = 0;

    private final String usageName;
    private final String usage;

    CertificateUse(String usageName, String usage) {
        this.usageName = usageName;
        this.usage = usage;
    }

    /** What is wrong with a chain, whatever the peer trusts. The chain begins with the certificate of the key. */
    public Optional<String> problem(List<X509Certificate> chain, Instant now) {
        return wrongUsage(chain.get(0)).or(() -> wrongTime(chain, now));
    }

    /** Checks the key usage and the extended key usage (RFC 5280, 4.2.1.3 and 4.2.1.12). */
    public Optional<String> wrongUsage(X509Certificate certificate) {
        boolean[] keyUsages = certificate.getKeyUsage();
        if (keyUsages != null && !keyUsages[DIGITAL_SIGNATURE]) {
            return Optional.of("the key usage of " + name(certificate) + " lacks digitalSignature");
        }
        try {
            List<String> usages = certificate.getExtendedKeyUsage();
            return usages == null || usages.contains(usage) || usages.contains(ANY_USAGE)
                    ? Optional.empty()
                    : Optional.of("the extended key usage of " + name(certificate) + " lacks " + usageName);
        } catch (CertificateParsingException e) {
            return Optional.of("the extended key usage of " + name(certificate) + " is damaged");
        }
    }

    /** Names the first certificate that is not valid now. */
    public static Optional<String> wrongTime(List<X509Certificate> certificates, Instant now) {
        for (X509Certificate one : certificates) {
            Instant start = one.getNotBefore().toInstant();
            Instant end = one.getNotAfter().toInstant();
            if (now.isAfter(end)) {
                return Optional.of(name(one) + " expired at " + end);
            }
            if (now.isBefore(start)) {
                return Optional.of(name(one) + " is not valid before " + start);
            }
        }
        return Optional.empty();
    }

    /** For messages. */
    public static String name(X509Certificate certificate) {
        return "the certificate \"" + certificate.getSubjectX500Principal().getName() + "\"";
    }
}

package io.minikafka.broker.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out why clients would reject a certificate chain, whatever they trust. A chain begins with the broker's own certificate.
 *
 * @param host at which clients reach the listener; empty if the settings name none
 */
public record CertificateCheck(Optional<String> host, InstantSource clock) {
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String ANY_USAGE = "2.5.29.37.0";

    /** What is wrong with the chain in use. */
    Optional<String> problem(List<X509Certificate> chain) throws CertificateParsingException {
        Set<String> names = HostNames.servedBy(chain.get(0));
        return wrongUsage(chain.get(0)).or(() -> wrongTime(chain)).or(() -> missingHost(names));
    }

    /**
     * Why {@code next} must not replace {@code current}. Only a new problem counts, because clients may not need an issuer that has
     * expired, or may not check names. Anything may replace a certificate that is not valid itself.
     */
    Optional<String> refusal(List<X509Certificate> current, List<X509Certificate> next)
            throws CertificateParsingException {
        X509Certificate own = current.get(0);
        if (wrongTime(own).isPresent() || wrongUsage(own).isPresent()) {
            return Optional.empty();
        }
        Optional<String> lostHost = lostHost(HostNames.servedBy(own), HostNames.servedBy(next.get(0)));
        List<X509Certificate> added =
                next.stream().filter(one -> !current.contains(one)).toList();
        return wrongUsage(next.get(0))
                .or(() -> wrongTime(added))
                .or(() -> lostHost.map(reason -> reason + "; if that is intended, restart the broker"));
    }

    private Optional<String> lostHost(Set<String> before, Set<String> after) {
        if (host.isPresent() && (HostNames.cover(before, host.get()) || HostNames.cover(after, host.get()))) {
            return missingHost(after);
        }
        boolean keepsAName = before.stream().anyMatch(name -> HostNames.cover(after, name))
                || after.stream().anyMatch(name -> HostNames.cover(before, name));
        return keepsAName || before.isEmpty()
                ? Optional.empty()
                : Optional.of("the certificate names " + after + ", and none of the former hosts " + before);
    }

    private Optional<String> missingHost(Set<String> names) {
        return host.filter(name -> !HostNames.cover(names, name))
                .map(name -> "the certificate names " + names + ", and not the broker's host " + name);
    }

    private Optional<String> wrongTime(List<X509Certificate> certificates) {
        return certificates.stream().flatMap(one -> wrongTime(one).stream()).findFirst();
    }

    private Optional<String> wrongTime(X509Certificate certificate) {
        Instant now = clock.instant();
        Instant start = certificate.getNotBefore().toInstant();
        Instant end = certificate.getNotAfter().toInstant();
        String name =
                "the certificate \"" + certificate.getSubjectX500Principal().getName() + "\"";
        if (now.isAfter(end)) {
            return Optional.of(name + " expired at " + end);
        }
        return now.isBefore(start) ? Optional.of(name + " is not valid before " + start) : Optional.empty();
    }

    private static Optional<String> wrongUsage(X509Certificate certificate) throws CertificateParsingException {
        List<String> usages = certificate.getExtendedKeyUsage();
        return usages == null || usages.contains(SERVER_AUTH) || usages.contains(ANY_USAGE)
                ? Optional.empty()
                : Optional.of("the certificate's extended key usage lacks serverAuth");
    }
}

package io.minikafka.broker.tls;

import static io.minikafka.common.tls.CertificateUse.SERVER;

import io.minikafka.common.tls.CertificateUse;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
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
    /** What is wrong with the chain in use. */
    Optional<String> problem(List<X509Certificate> chain) throws CertificateParsingException {
        Set<String> names = HostNames.servedBy(chain.get(0));
        return SERVER.problem(chain, clock.instant()).or(() -> missingHost(names));
    }

    /** Whether a certificate is meant for this listener: it names its host, or any host if that is unknown. */
    boolean namesHost(X509Certificate certificate) {
        try {
            return host.isPresent()
                    ? missingHost(HostNames.servedBy(certificate)).isEmpty()
                    : !HostNames.in(certificate).isEmpty();
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    /**
     * Why {@code next} must not replace {@code current}. Only a new problem counts, because clients may not need an issuer that has
     * expired, or may not check names. Anything may replace a certificate that is not valid itself.
     */
    Optional<String> refusal(List<X509Certificate> current, List<X509Certificate> next)
            throws CertificateParsingException {
        X509Certificate own = current.get(0);
        if (SERVER.problem(List.of(own), clock.instant()).isPresent()) {
            return Optional.empty();
        }
        Optional<String> lostHost = lostHost(HostNames.servedBy(own), HostNames.servedBy(next.get(0)));
        List<X509Certificate> added =
                next.stream().filter(one -> !current.contains(one)).toList();
        return SERVER.wrongUsage(next.get(0))
                .or(() -> CertificateUse.wrongTime(added, clock.instant()))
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
}

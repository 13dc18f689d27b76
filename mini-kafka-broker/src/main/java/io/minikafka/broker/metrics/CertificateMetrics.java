package io.minikafka.broker.metrics;

import io.minikafka.broker.tls.Certificates;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;

/** How long the certificate is valid that new connections get; of several listeners, the one that ends first. */
public record CertificateMetrics(List<Certificates> certificates, InstantSource clock) implements MetricSet {
    @Override
    public void addTo(Meters meters) {
        meters.gauge(
                "minikafka.certificate.remaining",
                "seconds",
                "Time until the broker's certificate expires",
                () -> Duration.between(
                                clock.instant(),
                                certificates.stream()
                                        .map(Certificates::validUntil)
                                        .min(Comparator.naturalOrder())
                                        .orElseThrow())
                        .toSeconds());
    }
}

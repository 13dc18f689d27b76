package io.minikafka.broker.metrics;

import io.minikafka.broker.cluster.retention.RetentionAgreement;
import java.util.Set;

/** Shows which of the {@code settings} and clocks differ between the brokers of a cluster. */
public record RetentionMetrics(Set<String> settings, RetentionAgreement agreement) implements MetricSet {
    @Override
    public void addTo(Meters meters) {
        Family differences = meters.gauge(
                "minikafka.cluster.retention.differences",
                "",
                "1 if the brokers differ in this setting or in their clock; unconfirmed means that no other broker has reported",
                "name");
        meters.onScrape(() -> {
            settings.forEach(name -> differences.set(0, name));
            RetentionAgreement.OTHER_NAMES.forEach(name -> differences.set(0, name));
            agreement.differences().forEach(difference -> differences.set(1, difference.name));
        });
    }
}

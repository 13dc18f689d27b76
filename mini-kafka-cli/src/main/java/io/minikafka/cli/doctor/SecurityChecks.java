package io.minikafka.cli.doctor;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.api.DescribeBroker;
import java.util.ArrayList;
import java.util.List;

/** Shows the problems that brokers have with their certificates, identity providers and durability. Each broker knows only its own. */
final class SecurityChecks {
    private SecurityChecks() {}

    /** @param asked the answer of the broker to which the command is connected */
    static List<Finding> findings(Session session, DescribeBroker.Result asked) {
        List<Integer> others = session.metadata().brokers.stream()
                .map(broker -> broker.id)
                .filter(id -> id != asked.brokerId)
                .toList();
        List<Finding> findings = new ArrayList<>(of(asked, !others.isEmpty()));
        for (int id : others) {
            try {
                findings.addAll(of(session.callBroker(id, new DescribeBroker.Request()), true));
            } catch (CliException e) {
                findings.add(Finding.warn(
                        "security",
                        "the certificates and identity providers of broker " + id + " cannot be checked: "
                                + e.getMessage(),
                        e.next()));
            }
        }
        return findings;
    }

    private static List<Finding> of(DescribeBroker.Result broker, boolean inCluster) {
        return broker.securityProblems.stream()
                .map(problem -> new Finding(
                        problem.isWarning ? Finding.Level.WARN : Finding.Level.FAIL,
                        problem.check,
                        (inCluster ? "broker " + broker.brokerId + ": " : "") + problem.found,
                        problem.todo))
                .distinct() // listeners may share a certificate or a provider
                .toList();
    }
}

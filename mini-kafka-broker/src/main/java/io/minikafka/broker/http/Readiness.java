package io.minikafka.broker.http;

import java.util.List;

/** Tells whether the broker is ready to serve all requests. */
@FunctionalInterface
public interface Readiness {
    /** The problems, described for operators; empty if the broker is ready. Any thread may call; it does not wait. */
    List<String> problems();

    /** The same without the loss of the controller, which all brokers report at once. */
    default List<String> problemsIgnoringController() {
        return problems();
    }

    /** The same for the replicas of this broker that have not caught up. */
    default List<String> syncProblems() {
        return List.of();
    }

    /**
     * The same for what would be interrupted if this broker stopped now.
     *
     * @param ignoreUnavoidable leaves out what the stop would also interrupt if all brokers were healthy
     */
    default List<String> stopProblems(boolean ignoreUnavoidable) {
        return problems();
    }
}

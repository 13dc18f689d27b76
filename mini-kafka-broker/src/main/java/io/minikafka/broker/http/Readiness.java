package io.minikafka.broker.http;

import java.util.List;

/** Tells whether the broker is ready to serve all requests. */
@FunctionalInterface
public interface Readiness {
    /** The problems, described for operators; empty if the broker is ready. Any thread may call; it does not wait. */
    List<String> problems();

    /** The same for what has to be in sync before another broker of the cluster may stop. */
    default List<String> syncProblems() {
        return List.of();
    }
}

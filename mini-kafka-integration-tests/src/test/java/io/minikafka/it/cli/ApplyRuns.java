package io.minikafka.it.cli;

/** What the tests of {@code apply} share. */
final class ApplyRuns {
    private ApplyRuns() {}

    /** Removes the line of standard error that names the cluster, so that only warnings and errors remain. */
    static Ran withoutCluster(Ran ran) {
        return new Ran(ran.status(), ran.out(), ran.err().replaceFirst("(?m)^cluster \\S+ at \\S+\n", ""));
    }
}

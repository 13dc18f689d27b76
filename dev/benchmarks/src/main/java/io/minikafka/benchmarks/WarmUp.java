package io.minikafka.benchmarks;

import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.result.Spread;
import java.time.Duration;
import java.util.List;

/**
 * Decides when one system is warm, by the JIT compilers' share of its CPU time. The figures themselves cannot tell: on a shared machine they
 * differ from run to run long after the compilers have finished.
 */
final class WarmUp {
    private static final int WARM_PERCENT = 5;

    /** Higher than {@link #WARM_PERCENT}, because the new clients of each run make Java compile a little again. */
    private static final int SETTLED_PERCENT = 10;

    /** For the page. It is stored with the figures, which may outlive it. */
    static final String RULE =
            "A warm broker and its clients first repeat the load until Java's compilers take at most "
                    + WARM_PERCENT + " % of their CPU time and " + SETTLED_PERCENT
                    + " % of the broker's, or until the time for the warm-up is over."
                    + " A figure has settled if the median of the first share in the measured runs is at most "
                    + SETTLED_PERCENT
                    + " %. For the broker's CPU time, this must also hold for the second.";

    private WarmUp() {}

    /** Whether the system is warm after these runs, or another would exceed the limit. The first run only starts its processes. */
    static boolean isOver(List<Run> runs, Duration limit) {
        if (runs.isEmpty()) {
            return limit.isZero();
        }
        Run last = runs.get(runs.size() - 1);
        Duration withAnother = runs.stream().map(Run::took).reduce(last.took(), Duration::plus);
        boolean isWarm =
                last.compilerShare() <= WARM_PERCENT / 100.0 && last.brokerCompilerShare() <= SETTLED_PERCENT / 100.0;
        return (runs.size() > 1 && isWarm) || withAnother.compareTo(limit) > 0;
    }

    static boolean hasSettled(Metric metric, List<Run> measured) {
        return isQuiet(measured.stream().map(Run::compilerShare).toList())
                && (!metric.name().startsWith("broker CPU")
                        || isQuiet(
                                measured.stream().map(Run::brokerCompilerShare).toList()));
    }

    private static boolean isQuiet(List<Double> shares) {
        return Spread.of(shares).median() <= SETTLED_PERCENT / 100.0;
    }
}

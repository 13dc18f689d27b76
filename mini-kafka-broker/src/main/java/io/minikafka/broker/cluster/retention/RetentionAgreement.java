package io.minikafka.broker.cluster.retention;

import io.minikafka.broker.log.SteadyClock;
import io.minikafka.common.api.DescribeRetention.Difference;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies each {@link Comparison} to the broker's clocks, and logs the differences.
 *
 * <p>Threads: the cluster's event loop. Any thread may read the differences.
 */
public final class RetentionAgreement {
    /** The names of the differences that are not settings. */
    public static final List<String> OTHER_NAMES = List.of(ClockVote.NAME, Comparison.UNCONFIRMED);

    private static final Logger LOG = LoggerFactory.getLogger(RetentionAgreement.class);

    private final ClusterClock clock;
    private final SteadyClock ageClock;
    private final ClockBehindFile behind;
    private volatile List<Difference> differences = List.of(); // written by the event loop
    private boolean wasConfirmed;

    public RetentionAgreement(ClusterClock clock, SteadyClock ageClock, ClockBehindFile behind) {
        this.clock = clock;
        this.ageClock = ageClock;
        this.behind = behind;
    }

    public List<Difference> differences() {
        return differences;
    }

    void apply(Comparison comparison, long atNanos) {
        ClockVote vote = comparison.clocks();
        clock.wasBehindUntil(behind.update(vote));
        clock.follow(vote, atNanos);
        if (vote.isConfirmed() && !wasConfirmed) {
            wasConfirmed = true;
            ageClock.acceptJump(); // it has begun with the time of the machine
        }
        clock.limit(comparison.retention(clock.millis()), comparison.longestLifetimesMs());
        report(comparison.differences());
    }

    private void report(List<Difference> found) {
        notLogged(found)
                .forEach(difference -> LOG.warn("Retention: {}. Remedy: {}", difference.message, difference.remedy));
        if (found.isEmpty() && !differences.isEmpty()) {
            LOG.info("Retention: the brokers agree on their settings and clocks");
        }
        differences = List.copyOf(found);
    }

    private Stream<Difference> notLogged(List<Difference> found) {
        List<String> logged =
                differences.stream().map(RetentionAgreement::identity).toList();
        return found.stream().filter(difference -> !logged.contains(identity(difference)));
    }

    /** The distance of two clocks varies from one measurement to the next. */
    private static String identity(Difference difference) {
        return difference.name.equals(ClockVote.NAME) ? difference.name : difference.message;
    }
}

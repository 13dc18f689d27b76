package io.minikafka.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.pollinterval.IterativePollInterval;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lets Awaitility look at once, then after 2 ms, and less and less often. By itself it sleeps 100 ms before its first look,
 * which was most of the time of many tests. It also waits a minute for a condition, not 10 seconds: on a slow machine
 * they are not enough, and a condition that holds ends the wait at once.
 *
 * <p>JUnit finds this class by itself in every module that has this one on its test class path: see the file
 * {@code junit-platform.properties}.
 */
public final class ShortPolls implements BeforeAllCallback {
    private static final Duration SHORTEST = Duration.ofMillis(2);
    private static final Duration LONGEST = Duration.ofMillis(100);
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(PATIENCE);
        Awaitility.setDefaultPollDelay(Duration.ZERO);
        Awaitility.setDefaultPollInterval(new IterativePollInterval(ShortPolls::next, SHORTEST));
    }

    private static Duration next(Duration last) {
        Duration doubled = last.multipliedBy(2);
        return doubled.compareTo(LONGEST) < 0 ? doubled : LONGEST;
    }
}

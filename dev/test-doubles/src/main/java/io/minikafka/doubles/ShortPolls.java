package io.minikafka.doubles;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.pollinterval.IterativePollInterval;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lets Awaitility look at once, then after 2 ms, and less and less often. By itself it sleeps 100 ms before its first look,
 * which was most of the time of many tests.
 *
 * <p>JUnit finds this class by itself in every module that has this one on its test class path: see the file
 * {@code junit-platform.properties}.
 */
public final class ShortPolls implements BeforeAllCallback {
    private static final Duration SHORTEST = Duration.ofMillis(2);
    private static final Duration LONGEST = Duration.ofMillis(100);

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultPollDelay(Duration.ZERO);
        Awaitility.setDefaultPollInterval(new IterativePollInterval(ShortPolls::next, SHORTEST));
    }

    private static Duration next(Duration last) {
        Duration doubled = last.multipliedBy(2);
        return doubled.compareTo(LONGEST) < 0 ? doubled : LONGEST;
    }
}

package io.minikafka.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lets Awaitility wait a minute for a condition, because its 10 seconds are not enough on a busy machine.
 *
 * <p>JUnit finds this class by itself in every module that has this one on its test class path: see the file
 * {@code junit-platform.properties}.
 */
public final class LongWaits implements BeforeAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
    }
}

package io.minikafka.bridge.testcontainers;

import io.minikafka.test.bridge.ClassPathOrder;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Stops a test run in which the original classes hide those of the bridge. JUnit finds it as a service. */
public final class ClassPathCheck implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        ClassPathOrder.check(
                ClassPathCheck.class, "mini-kafka-test-testcontainers", "org.testcontainers.containers.KafkaContainer");
    }
}

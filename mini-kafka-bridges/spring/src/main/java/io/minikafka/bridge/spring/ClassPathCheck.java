package io.minikafka.bridge.spring;

import io.minikafka.test.bridge.ClassPathOrder;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Stops a test run in which the original classes hide those of the bridge. JUnit finds it as a service. */
public final class ClassPathCheck implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        if (Runtime.version().feature() < 25) {
            System.err.println("mini-kafka-test-spring: tests with a broker need Java 25 or newer; this is Java "
                    + Runtime.version());
            return;
        }
        ClassPathOrder.check(
                ClassPathCheck.class,
                "mini-kafka-test-spring",
                "org.springframework.kafka.test.EmbeddedKafkaKraftBroker");
    }
}

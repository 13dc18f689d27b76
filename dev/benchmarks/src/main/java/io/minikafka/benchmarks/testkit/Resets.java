package io.minikafka.benchmarks.testkit;

import io.minikafka.test.MiniKafka;
import io.minikafka.test.MiniKafkaTest;
import java.lang.reflect.Method;

/** Measures what {@code @MiniKafkaTest} does before each test, with a record in each of ten topics. */
final class Resets {
    private static final int TESTS = 101;
    private static final int TOPICS = 10;

    private Resets() {}

    /** Returns the time of each reset. It calls the methods that only the JUnit extension can reach. */
    static double[] measureMs() throws ReflectiveOperationException {
        Method beginTest = MiniKafka.class.getDeclaredMethod("beginTest", Class.class, MiniKafkaTest.Reset.class);
        Method endTest = MiniKafka.class.getDeclaredMethod("endTest");
        beginTest.setAccessible(true);
        endTest.setAccessible(true);
        double[] resetMs = new double[TESTS];
        try (MiniKafka kafka = MiniKafka.start()) {
            for (int test = 0; test < TESTS; test++) {
                for (int topic = 0; topic < TOPICS; topic++) {
                    kafka.send("topic-" + topic, "key", "value");
                }
                long startNanos = System.nanoTime();
                beginTest.invoke(kafka, Resets.class, MiniKafkaTest.Reset.EACH_TEST);
                resetMs[test] = (System.nanoTime() - startNanos) / 1e6;
                endTest.invoke(kafka);
            }
        }
        return resetMs;
    }
}

package io.minikafka.test;

/**
 * Lets tests that reset one broker run one at a time. Test classes share a broker if they are nested, or share a Spring context.
 *
 * <p>Threads: any. The monitor guards all fields.
 */
final class TestTurns {
    private final Object monitor = new Object();
    private int underWay;
    private Class<?> latest; // the class of the last test that began; null before the first

    /**
     * Waits while a test of another class runs, unless the test needs no reset. Returns whether an earlier test has begun.
     *
     * @throws IllegalStateException if a test of the same class runs
     */
    boolean begin(Class<?> testClass, MiniKafkaTest.Reset reset) {
        synchronized (monitor) {
            while (reset == MiniKafkaTest.Reset.EACH_TEST && underWay > 0) {
                if (latest == testClass) {
                    throw new IllegalStateException(
                            "tests run in parallel on one broker, and each would delete the records of the"
                                    + " others; allowed: @MiniKafkaTest(reset = NEVER)");
                }
                try {
                    monitor.wait();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new IllegalStateException("interrupted while waiting for a test of " + latest.getName(), e);
                }
            }
            boolean isLater = latest != null;
            latest = testClass;
            underWay++;
            return isLater;
        }
    }

    void end() {
        synchronized (monitor) {
            underWay--;
            monitor.notifyAll();
        }
    }

    boolean isIdle() {
        synchronized (monitor) {
            return underWay == 0;
        }
    }
}

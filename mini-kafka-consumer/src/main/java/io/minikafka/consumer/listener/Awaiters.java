package io.minikafka.consumer.listener;

import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads that have waited for the end of a listener. The virtual machine halts when its shutdown hooks have ended, so the
 * listener's hook waits for them.
 *
 * <p>Threads: any.
 */
final class Awaiters {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
    private static final long CHECK_MS = 20;
    /** A thread in one of these methods has finished the application's code, but does not end. */
    private static final Set<String> FINISHED = Set.of(
            "java.lang.Runtime.exit",
            "java.util.concurrent.ThreadPoolExecutor.getTask",
            "java.util.concurrent.ForkJoinPool.awaitWork");

    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    void join(Thread poller) throws InterruptedException {
        threads.add(Thread.currentThread());
        poller.join();
    }

    void letFinish(Duration timeout) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        try {
            for (Thread thread : threads) {
                while (isWorking(thread)) {
                    if (System.nanoTime() - deadlineNanos >= 0) {
                        LOG.warn("thread {} has not ended within the close timeout of {}", thread.getName(), timeout);
                        return;
                    }
                    thread.join(CHECK_MS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isWorking(Thread thread) {
        return thread.isAlive()
                && Arrays.stream(thread.getStackTrace())
                        .noneMatch(frame -> FINISHED.contains(frame.getClassName() + "." + frame.getMethodName()));
    }
}

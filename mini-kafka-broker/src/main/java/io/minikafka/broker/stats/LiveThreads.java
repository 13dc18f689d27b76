package io.minikafka.broker.stats;

import java.util.Arrays;
import java.util.List;

/** Lists the threads of this process. The native executable's {@link java.lang.management.ThreadMXBean} does not. */
public final class LiveThreads {
    private LiveThreads() {}

    public static List<Thread> all() {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        for (int room = 2 * root.activeCount() + 1; ; room *= 2) {
            Thread[] threads = new Thread[room];
            int count = root.enumerate(threads);
            if (count < room) {
                return Arrays.asList(threads).subList(0, count);
            }
        }
    }
}

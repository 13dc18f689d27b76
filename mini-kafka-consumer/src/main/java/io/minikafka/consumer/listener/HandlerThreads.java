package io.minikafka.consumer.listener;

import java.util.concurrent.ThreadFactory;

/** Chooses the kind of threads on which handlers run. */
final class HandlerThreads {
    /** Before this version, a virtual thread that waits inside {@code synchronized} keeps others from running. */
    private static final int VIRTUAL_FROM_JAVA = 24;

    private HandlerThreads() {}

    /** Uses reflection, because the jar is compiled for Java 11. */
    static ThreadFactory ofThisJava() {
        if (Runtime.version().feature() < VIRTUAL_FROM_JAVA) {
            return Thread::new;
        }
        try {
            Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
            return (ThreadFactory) Class.forName("java.lang.Thread$Builder")
                    .getMethod("factory")
                    .invoke(builder);
        } catch (ReflectiveOperationException e) { // as in a native image
            return Thread::new;
        }
    }
}

package io.minikafka.consumer.listener;

/** Gives a benchmark the handler threads of older versions of Java, without the hand-off that an executor adds. */
public final class PlatformThreads {
    private PlatformThreads() {}

    public static <K, V> ListenerBuilder<K, V> use(ListenerBuilder<K, V> builder) {
        return builder.threads(Thread::new);
    }
}

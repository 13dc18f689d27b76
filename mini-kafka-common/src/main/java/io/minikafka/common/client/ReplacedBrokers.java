package io.minikafka.common.client;

import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** When brokers have left the cluster, or have lost a partition that they led. On the event loop. */
final class ReplacedBrokers {
    private final Map<InetSocketAddress, Long> sinceNanos = new HashMap<>();

    void add(Collection<InetSocketAddress> brokers) {
        long nowNanos = System.nanoTime();
        brokers.forEach(broker -> sinceNanos.put(broker, nowNanos));
    }

    /**
     * Closes the connection if the broker was replaced after a call was sent. Then its calls fail, and their callers repeat them
     * elsewhere.
     */
    boolean closeIfSince(long sentNanos, InetSocketAddress broker, Runnable close) {
        Long since = sinceNanos.get(broker);
        boolean isReplaced = since != null && since - sentNanos > 0;
        if (isReplaced) {
            close.run();
        }
        return isReplaced;
    }
}

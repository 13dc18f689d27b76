package io.minikafka.sample.service;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.stereotype.Component;

/** Bills orders. The map stands for a database. Threads: any. */
@Component
class Billing {
    private final Map<String, Integer> centsByOrder = new ConcurrentHashMap<>();

    /** Idempotent, because an order can arrive again after a crash. */
    void bill(Order order) {
        if (order == null || order.id() == null || order.cents() <= 0) {
            throw new IllegalArgumentException(order + " needs an id and a positive price");
        }
        centsByOrder.putIfAbsent(order.id(), order.cents());
    }

    Map<String, Integer> bills() {
        return Map.copyOf(centsByOrder);
    }
}

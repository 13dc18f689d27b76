package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import io.netty.channel.EventLoop;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The partitions that are being fetched, and which of them need a request. On the event loop. */
final class FetchSlots {
    final Set<FetchSlot> due = new LinkedHashSet<>();

    private final Map<TopicPartition, FetchSlot> slots = new HashMap<>();
    private final EventLoop loop;
    private final Runnable onDue;
    private long turns;

    /** {@code onDue} runs when a slot has become due after a delay. */
    FetchSlots(EventLoop loop, Runnable onDue) {
        this.loop = loop;
        this.onDue = onDue;
    }

    /** Replaces the previous target of the partition. */
    void put(FetchTarget target) {
        FetchSlot slot = slots.computeIfAbsent(target.partition, FetchSlot::new);
        slot.target = target;
        slot.turn = turns++;
        slot.failures = 0;
        slot.idle = false;
        due.add(slot);
    }

    /** Null if the partition is not being fetched. */
    FetchSlot get(TopicPartition partition) {
        return slots.get(partition);
    }

    void forget(TopicPartition partition) {
        FetchSlot slot = slots.get(partition);
        if (slot != null) {
            slot.replica = OptionalInt.empty();
            due.remove(slot);
            finish(slot);
        }
    }

    void forgetAll() {
        List.copyOf(slots.keySet()).forEach(this::forget);
    }

    /** A request for the target has ended. Returns its slot, or null if the target is no longer wanted. */
    FetchSlot release(FetchTarget target) {
        FetchSlot slot = slots.get(target.partition); // exists as long as a request is in flight
        slot.outstanding--;
        dropIfDone(slot);
        return slot.target == target ? slot : null;
    }

    /** Returns the slot's target, which needs no further request. */
    FetchTarget finish(FetchSlot slot) {
        FetchTarget target = slot.target;
        slot.target = null;
        dropIfDone(slot);
        return target;
    }

    void repeat(FetchSlot slot, long delayMs) {
        if (delayMs == 0) {
            due.add(slot);
            return;
        }
        FetchTarget target = slot.target;
        loop.schedule(
                () -> {
                    if (slot.target == target) {
                        due.add(slot);
                        onDue.run();
                    }
                },
                delayMs,
                TimeUnit.MILLISECONDS);
    }

    private void dropIfDone(FetchSlot slot) {
        if (slot.target == null && slot.outstanding == 0 && slot.replica.isEmpty()) {
            slots.remove(slot.partition);
        }
    }
}

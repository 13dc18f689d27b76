package io.minikafka.broker.simulation.runtime;

import io.minikafka.broker.simulation.runtime.LinkFault.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Carries packets between hosts. A packet that a {@link LinkFault} drops is sent again until it gets through. */
public final class Links {
    private static final int RETRANSMISSION_MS = 200;
    private static final int MTU_BYTES = 1_400;
    private static final int IDLE_MS = 1_000;
    private static final int PACKETS_PER_LOSS = 20;

    private final Scheduler scheduler;
    private final Supplier<SimulatedThread> wire;
    private final List<LinkFault> faults = new ArrayList<>();
    private final Map<LinkFault, Long> sinceMs = new HashMap<>();
    private final Map<LinkFault, Long> busyUntilMs = new HashMap<>();

    /** One connection, as a firewall sees it. */
    static final class Flow {
        private final int client;
        private final int server;
        private long lastPacketMs = -1; // until it is established
        private boolean isForgotten;

        Flow(int client, int server) {
            this.client = client;
            this.server = server;
        }
    }

    Links(Scheduler scheduler, Supplier<SimulatedThread> wire) {
        this.scheduler = scheduler;
        this.wire = wire;
    }

    /** Lets the links have these faults for as long as {@code meanwhile} runs. */
    public void disturb(List<LinkFault> added, Runnable meanwhile) {
        faults.addAll(added);
        added.forEach(fault -> sinceMs.put(fault, scheduler.nowMs()));
        meanwhile.run();
        added.forEach(faults::remove);
    }

    /** How many bytes of a connection travel together. Those of a slow link take turns in small packets. */
    int maxPacketBytes(int from, int to) {
        return has(Kind.LOW_RATE, from, to) ? MTU_BYTES : Integer.MAX_VALUE;
    }

    /** Runs {@code arrival} when a packet of {@code from} has reached the other end of the connection. */
    void transmit(Flow flow, int from, int bytes, Runnable arrival) {
        int to = from == flow.client ? flow.server : flow.client;
        int maxDelayMicros = scheduler.random().nextInt(100) == 0 ? 100_000 : 2_000;
        long delayMicros = scheduler.random().nextInt(100, maxDelayMicros) + 1_000 * queueMs(from, to, bytes);
        wire.get().schedule(() -> arrive(flow, from, to, bytes, arrival), delayMicros, TimeUnit.MICROSECONDS);
    }

    private long queueMs(int from, int to, int bytes) {
        long nowMs = scheduler.nowMs();
        for (LinkFault fault : faults) {
            if (fault.is(Kind.LOW_RATE, from, to)) {
                long startMs = Math.max(nowMs, busyUntilMs.getOrDefault(fault, 0L));
                busyUntilMs.put(fault, startMs + 1_000L * bytes / fault.bytesPerSecond());
                return busyUntilMs.get(fault) - nowMs;
            }
        }
        return 0;
    }

    private void arrive(Flow flow, int from, int to, int bytes, Runnable arrival) {
        flow.isForgotten |= flow.lastPacketMs >= 0
                && faults.stream()
                        .anyMatch(fault -> fault.is(Kind.IDLE_CONNECTIONS, flow.client, flow.server)
                                && flow.lastPacketMs < sinceMs.get(fault) - IDLE_MS);
        if (flow.isForgotten) {
            return;
        }
        if (drops(flow, from, to, bytes)) {
            wire.get().later(RETRANSMISSION_MS, () -> arrive(flow, from, to, bytes, arrival));
        } else {
            flow.lastPacketMs = scheduler.nowMs();
            arrival.run();
        }
    }

    private boolean drops(Flow flow, int from, int to, int bytes) {
        boolean isHandshake = flow.lastPacketMs < 0;
        return has(Kind.DROP, from, to)
                || has(Kind.DROP, to, from)
                || has(Kind.ONE_WAY, from, to)
                || has(Kind.CLOSED_PORT, flow.client, flow.server)
                || (isHandshake && (has(Kind.NEW_CONNECTIONS, from, to) || has(Kind.ONE_WAY, to, from)))
                || (bytes > MTU_BYTES && has(Kind.LARGE_MESSAGES, from, to))
                || (has(Kind.LOSS, from, to) && scheduler.random().nextInt(PACKETS_PER_LOSS) == 0);
    }

    private boolean has(Kind kind, int from, int to) {
        return !faults.isEmpty() && faults.stream().anyMatch(fault -> fault.is(kind, from, to));
    }
}

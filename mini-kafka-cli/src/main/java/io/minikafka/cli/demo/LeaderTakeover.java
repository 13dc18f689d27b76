package io.minikafka.cli.demo;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Measures how fast other brokers lead the partitions of a killed one. Times are from {@link System#nanoTime}. */
final class LeaderTakeover implements Takeover {
    private final int broker;
    private final Set<Integer> partitions;
    private final int firstHeldEvent;
    private final long killedNanos;
    private Duration untilLed;
    private Duration untilFirstEvent;

    /**
     * Begins at the kill.
     *
     * @param partitions that it led
     * @param firstHeldEvent this event and the later ones are sent after the kill
     */
    LeaderTakeover(int broker, Set<Integer> partitions, int firstHeldEvent, long killedNanos) {
        this.broker = broker;
        this.partitions = Set.copyOf(partitions);
        this.firstHeldEvent = firstHeldEvent;
        this.killedNanos = killedNanos;
    }

    @Override
    public void add(ConsumerReport report, long nowNanos) {
        // What was fetched before the kill may still be processed. The clients may find a new leader before the demo
        // does.
        if (untilFirstEvent == null
                && report instanceof ConsumerReport.Got got
                && partitions.contains(got.partition())
                && (untilLed != null || got.event() >= firstHeldEvent)) {
            untilFirstEvent = Duration.ofNanos(nowNanos - killedNanos);
        }
    }

    /** Takes note of which broker leads each partition now; -1 stands for none. */
    void led(List<Integer> leaders, long nowNanos) {
        if (untilLed == null
                && partitions.stream()
                        .allMatch(partition -> leaders.get(partition) >= 0 && leaders.get(partition) != broker)) {
            untilLed = Duration.ofNanos(nowNanos - killedNanos);
        }
    }

    @Override
    public String victim() {
        return "broker " + broker;
    }

    @Override
    public Optional<Duration> untilOwned() {
        return Optional.ofNullable(untilLed);
    }

    @Override
    public Optional<Duration> untilFirstEvent() {
        return Optional.ofNullable(untilFirstEvent);
    }
}

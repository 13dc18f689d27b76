package io.minikafka.cli.demo;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Measures how fast others take over the partitions of what the demo kills. Times are in ms, from any origin. */
final class Takeover {
    final String victim;
    private final Set<Integer> partitions;
    private final Set<Integer> ownerless;
    private final int firstCertainEvent;
    private final long killedMs;
    private String owned = "";
    private String firstEvent = "";

    /** @param firstCertainEvent earlier ones may have been fetched from a killed broker, so they count only after the takeover */
    Takeover(String victim, List<Integer> partitions, int firstCertainEvent, long killedMs) {
        this.victim = victim;
        this.partitions = Set.copyOf(partitions);
        this.ownerless = new HashSet<>(partitions);
        this.firstCertainEvent = firstCertainEvent;
        this.killedMs = killedMs;
    }

    /** Takes note that others have these partitions. Returns whether that has completed the takeover. */
    boolean taken(List<Integer> taken, long nowMs) {
        boolean completes = ownerless.removeAll(taken) && isComplete();
        if (completes) {
            owned = Console.format("%,d ms after the kill", nowMs - killedMs);
        }
        return completes;
    }

    void processed(int partition, int event, long nowMs) {
        if (firstEvent.isEmpty() && partitions.contains(partition) && (isComplete() || event >= firstCertainEvent)) {
            firstEvent = Console.format(", first event after %,d ms", nowMs - killedMs);
        }
    }

    boolean isComplete() {
        return ownerless.isEmpty();
    }

    @Override
    public String toString() {
        String first = firstEvent.isEmpty() ? ", no event was left to come" : firstEvent;
        return isComplete() ? owned + first : "NOBODY took over what " + victim + " owned";
    }
}

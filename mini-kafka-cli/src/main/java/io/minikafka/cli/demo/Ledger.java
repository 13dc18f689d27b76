package io.minikafka.cli.demo;

import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.TextTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.IntUnaryOperator;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/**
 * Counts the events that the consumers have received, and finds those that were lost, changed, out of order or stored twice. A
 * repeated event from the same offset is correct: its consumer was killed after it had processed the event and before the commit.
 */
final class Ledger {
    final int[] delivered; // for each partition, like the next
    private final int[] again;
    private final Events events;
    private final Map<Integer, Long> places = new HashMap<>(); // of each event's first delivery: offset and partition
    private final Map<String, Integer> lastLineOfKey = new HashMap<>();
    private final Map<String, Integer> faults = new LinkedHashMap<>(); // how many of each kind
    private String firstFault = "";

    Ledger(Events events, int partitions) {
        this.events = events;
        this.delivered = new int[partitions];
        this.again = new int[partitions];
    }

    void add(int partition, long offset, int number, int hash) {
        Events.Event event = events.all().get(number);
        if (hash != event.value().hashCode()) {
            fault("CHANGED", event, "was changed");
        }
        long place = offset * delivered.length + partition;
        Long firstPlace = places.putIfAbsent(number, place);
        if (firstPlace == null) {
            delivered[partition]++;
            int lastLine = lastLineOfKey.merge(event.key(), event.line(), Math::max);
            if (lastLine > event.line()) {
                fault("OUT OF ORDER", event, "came after line " + lastLine);
            }
        } else if (firstPlace == place) {
            again[partition]++;
        } else {
            fault("STORED TWICE", event, "was stored twice");
        }
    }

    private void fault(String kind, Events.Event event, String what) {
        faults.merge(kind, 1, Integer::sum);
        firstFault = firstFault.isEmpty() ? describe(event) + what : firstFault;
    }

    private static String describe(Events.Event event) {
        return "line " + event.line() + " (" + SafeText.of(event.key()) + ") ";
    }

    /** Events that have arrived at least once. */
    int arrived() {
        return places.size();
    }

    int lost() {
        return events.all().size() - arrived();
    }

    /** Prints the result of the demo, and returns whether all promises were kept. */
    boolean summarize(Console console, IntUnaryOperator written, GroupView before, GroupView after, Takeover takeover) {
        table(written, before, after).forEach(line -> console.line("%s", line));
        if (lost() == 0) {
            console.line("\nlost      nothing: %,d of %,d events were processed", arrived(), arrived());
        } else {
            console.line(
                    "\nlost      %s OF %,d LOST",
                    Amount.count(lost(), "event"), events.all().size());
        }
        StringJoiner order = new StringJoiner(", ");
        order.setEmptyValue("kept: the events of each " + events.keyName() + " arrived in the order of the file");
        faults.forEach((kind, count) -> order.add(Amount.count(count, "event") + " " + kind));
        console.line("order     %s", order);
        int repeated = IntStream.of(again).sum();
        String uncommitted = Amount.count(repeated, "event") + " that had been processed and not yet committed";
        console.line("again     %s\ntakeover  %s", repeated == 0 ? "nothing" : uncommitted, takeover);
        if (Demo.CONSUMERS.contains(takeover.victim)) {
            console.line("          a session ends %,d ms after its last heartbeat", Demo.SESSION_MS);
        }
        if (after.isLagUnknown()) {
            console.line("lag       UNKNOWN, because no leader answers for a partition");
        } else if (after.lag() > 0) {
            console.line("lag       %s NOT COMMITTED", Amount.count(after.lag(), "event"));
        }
        if (!faults.isEmpty()) {
            console.line("first     %s", firstFault);
        } else if (lost() > 0) {
            int missing = IntStream.iterate(0, i -> i + 1)
                    .dropWhile(places::containsKey)
                    .findFirst()
                    .orElseThrow();
            console.line("first     %snever came", describe(events.all().get(missing)));
        }
        return lost() == 0 && faults.isEmpty() && takeover.isComplete() && after.hasCaughtUp();
    }

    private List<String> table(IntUnaryOperator written, GroupView before, GroupView after) {
        // The blanks widen the gaps between the columns to three.
        TextTable table = new TextTable(
                "partition", "> written", "> processed", "> again", " owner before", " owner after", "> lag");
        LongFunction<String> cell = count -> " " + Amount.count(count);
        LongFunction<String> lag = count -> after.isLagUnknown() ? "-" : cell.apply(count);
        for (int i = 0; i < delivered.length; i++) {
            String was = " " + before.owners().getOrDefault(i, "nobody");
            String is = " " + after.owners().getOrDefault(i, "nobody");
            String behind = lag.apply(after.lags().getOrDefault(i, 0L));
            table.row(
                    i,
                    cell.apply(written.applyAsInt(i)),
                    cell.apply(delivered[i]),
                    cell.apply(again[i]),
                    was,
                    is,
                    behind);
        }
        String sum =
                cell.apply(IntStream.range(0, delivered.length).map(written).sum());
        table.row(
                "all",
                sum,
                cell.apply(arrived()),
                cell.apply(IntStream.of(again).sum()),
                "",
                "",
                lag.apply(after.lag()));
        List<String> lines = new ArrayList<>(table.lines());
        String rule = "-".repeat(lines.get(0).length());
        lines.add(1, rule);
        lines.add(lines.size() - 1, rule);
        return lines;
    }
}

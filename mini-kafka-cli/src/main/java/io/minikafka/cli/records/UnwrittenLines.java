package io.minikafka.cli.records;

import io.minikafka.cli.terminal.Amount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The lines whose records failed, as short text: it says from which line on the rest can be sent again. */
final class UnwrittenLines {
    private static final int MOST_RANGES = 5;

    private final String unit;
    private final long[] lines;

    /**
     * @param unit what the numbers count: "line" or "record"
     * @param lines in any order, each once
     */
    UnwrittenLines(String unit, long... lines) {
        this.unit = unit;
        this.lines = lines.clone();
        Arrays.sort(this.lines);
    }

    /**
     * For example {@code 3, 7 to 9 and all from line 15 on}.
     *
     * @param last the last line that was read; 0 if none
     * @param unreadFollow whether there may be lines after {@code last}, which were not read
     */
    String text(long last, boolean unreadFollow) {
        List<String> ranges = new ArrayList<>();
        long unread = last + 1; // none of the lines from here on was written
        int end = lines.length;
        while (unreadFollow && end > 0 && lines[end - 1] == unread - 1) {
            unread--;
            end--;
        }
        int next = 0;
        while (next < end && ranges.size() < MOST_RANGES) {
            int first = next;
            do {
                next++;
            } while (next < end && lines[next] == lines[next - 1] + 1);
            ranges.add(lines[first] + (next - first == 1 ? "" : " to " + lines[next - 1]));
        }
        if (next < end) {
            ranges.add(Amount.count(end - next) + " more up to " + unit + " " + lines[end - 1]);
        }
        if (unreadFollow) {
            ranges.add("all from " + unit + " " + unread + " on");
        }
        return joined(ranges);
    }

    private static String joined(List<String> ranges) {
        int last = ranges.size() - 1;
        return last < 1
                ? String.join("", ranges)
                : String.join(", ", ranges.subList(0, last)) + " and " + ranges.get(last);
    }
}

package io.minikafka.broker.feature.bucket.core;

import java.util.List;
import java.util.stream.Stream;

/** Turns one list of remote segments into the next: it drops the first ones, keeps the following ones, drops the rest, and appends. */
public record SegmentEdit(int dropped, int kept, List<RemoteSegment> added) {

    static SegmentEdit between(List<RemoteSegment> before, List<RemoteSegment> after) {
        int dropped = after.isEmpty() ? 0 : Math.max(0, before.indexOf(after.get(0)));
        int kept = 0;
        while (dropped + kept < before.size()
                && kept < after.size()
                && before.get(dropped + kept).equals(after.get(kept))) {
            kept++;
        }
        return new SegmentEdit(dropped, kept, List.copyOf(after.subList(kept, after.size())));
    }

    List<RemoteSegment> applyTo(List<RemoteSegment> before) {
        if (dropped + kept > before.size()) {
            throw Failures.damaged("a restore point keeps remote segments that its predecessor does not have");
        }
        if (kept == before.size() && added.isEmpty()) {
            return before;
        }
        return Stream.concat(before.subList(dropped, dropped + kept).stream(), added.stream())
                .toList();
    }
}

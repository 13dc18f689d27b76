package io.minikafka.broker.cluster;

import io.minikafka.common.api.BrokenLink;
import io.minikafka.common.api.LinkReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;

/**
 * What the nodes have lately said about their links. Each node passes on what it has heard directly, so a report also gets around a
 * broken link.
 *
 * <p>Threads: any; {@code heard} guards itself.
 */
final class LinkReports {
    static final int NO_CONTROLLER = -1;

    private static final int MAX_PROBLEM_CHARS = 300;

    private record Heard(LinkReport report, long saidMs) {}

    private final LongSupplier nowMs;
    private final long validMs;
    private final IntPredicate isNode;
    private final Map<Integer, Heard> heard = new TreeMap<>();
    private final Map<Integer, Long> heardDirectlyMs = new TreeMap<>(); // guarded by heard
    private volatile LinkReport own; // written by the cluster's event loop

    /** @param isNode whether the cluster has this id, which bounds the reports */
    LinkReports(int self, LongSupplier nowMs, long validMs, IntPredicate isNode) {
        this.nowMs = nowMs;
        this.validMs = validMs;
        this.isNode = isNode;
        this.own = new LinkReport(self, 0, NO_CONTROLLER, false, true, List.of());
    }

    LinkReport own() {
        return own;
    }

    void setOwn(LinkReport report) {
        own = report;
    }

    /** Takes the reports of a message. The first is that of its sender. */
    void received(List<LinkReport> reports) {
        long now = nowMs.getAsLong();
        synchronized (heard) {
            for (int i = 0; i < reports.size(); i++) {
                LinkReport report = reports.get(i);
                if (report.brokerId != own.brokerId && isNode.test(report.brokerId)) {
                    heard.merge(
                            report.brokerId,
                            new Heard(bounded(report, MAX_PROBLEM_CHARS), now - report.ageMs),
                            (known, next) -> next.saidMs >= known.saidMs ? next : known);
                    if (i == 0) {
                        heardDirectlyMs.put(report.brokerId, now);
                    }
                }
            }
        }
    }

    /** The report of this node, and then the valid ones of the others. */
    List<LinkReport> all() {
        return select(id -> true);
    }

    /** The same without those that came through another node, which would otherwise go round for ever. Brief ones do not say what the problems are. */
    List<LinkReport> toSend(boolean brief) {
        List<LinkReport> selected = select(heardDirectlyMs::containsKey);
        return brief ? selected.stream().map(report -> bounded(report, 0)).toList() : selected;
    }

    private List<LinkReport> select(IntPredicate wanted) {
        long now = nowMs.getAsLong();
        List<LinkReport> selected = new ArrayList<>(List.of(own));
        synchronized (heard) {
            heard.values().removeIf(one -> now - one.saidMs > validMs);
            heardDirectlyMs.values().removeIf(ms -> now - ms > validMs);
            heard.forEach((id, one) -> {
                if (wanted.test(id)) {
                    selected.add(one.report.withAgeMs((int) Math.max(0, now - one.saidMs)));
                }
            });
        }
        return selected;
    }

    private LinkReport bounded(LinkReport report, int problemChars) {
        List<BrokenLink> links = report.unreachable.stream()
                .filter(link -> isNode.test(link.brokerId))
                .map(link -> new BrokenLink(
                        link.brokerId, link.problem.substring(0, Math.min(link.problem.length(), problemChars))))
                .toList();
        return new LinkReport(
                report.brokerId, report.ageMs, report.controller, report.steppedAside, report.busy, links);
    }
}

package io.minikafka.broker.metrics;

import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;

/**
 * The metrics of groups, which are as old as the latest sample. Threads: the one that scrapes.
 *
 * @param unobserved the number of groups that are not in the sample
 */
public record GroupMetrics(Sampler sampler, IntSupplier unobserved) implements MetricSet {
    @Override
    public void addTo(Meters meters) {
        meters.gauge(
                "minikafka.groups", "Consumer groups", () -> sampler.groups().size() + unobserved.getAsInt());
        Family members = meters.gauge("minikafka.group.members", "", "Members of the group", "group");
        Family rebalances =
                meters.counter("minikafka.group.rebalances", "", "Rebalances of the group, by cause", "group", "cause");
        Family lagRecords = meters.gauge(
                "minikafka.group.lag.records",
                "",
                "Records of the topic that the group has not committed",
                "group",
                "topic");
        Family lagSeconds = meters.gauge(
                "minikafka.group.lag",
                "seconds",
                "Age of the oldest record that the group has not committed; 0 if there is none",
                "group",
                "topic");
        Family committedLagSeconds = meters.gauge(
                "minikafka.group.committed.lag",
                "seconds",
                "Age of the oldest record after a committed offset of the group; absent without a commit, and if the group has left the topic or been idle for seven days",
                "group",
                "topic");
        Family verdicts = meters.gauge(
                "minikafka.group.verdict",
                "",
                "1 for the group's current verdict, such as keeping_up or stalled",
                "group",
                "verdict");
        meters.onScrape(() -> members.leaveOut(unobserved.getAsInt()));
        meters.onScrape(() -> sampler.groups().forEach(group -> {
            String id = group.groupId();
            members.set(group.members(), id);
            group.verdict().ifPresent(verdict -> verdicts.set(1, id, verdict));
            group.rebalances().forEach((cause, count) -> rebalances.set(count, id, cause));
            group.lags().forEach((topic, lag) -> {
                if (lag.isPartial() && lag.records() == 0) {
                    return; // 0 would mean that the group has caught up
                }
                lagRecords.set(lag.records(), id, topic);
                lag.ms().ifPresent(ms -> lagSeconds.set(ms / 1000.0, id, topic));
                lag.afterCommitMs().ifPresent(ms -> committedLagSeconds.set(ms / 1000.0, id, topic));
            });
        }));
    }

    @Override
    public CompletableFuture<Void> ready() {
        return sampler.wanted();
    }
}

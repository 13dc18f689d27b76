package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.metrics.Family;
import io.minikafka.broker.metrics.Meters;
import io.minikafka.common.QueueCount;
import io.minikafka.common.QueueLimit;
import io.minikafka.common.api.DescribeQueues;
import java.util.List;
import java.util.stream.Collectors;

/** The metrics of the share groups that this broker coordinates. Threads: the one that scrapes. */
final class QueueMetrics {
    private final Family queues;
    private final Family workers;
    private final Family records;
    private final Family oldest;
    private final Family failed;
    private final Family unreadableDelays;
    private final Family atLimit;
    private final Family deadLettersFail;

    QueueMetrics(Meters meters) {
        queues = meters.gauge("minikafka.queues", "", "Share groups");
        workers = meters.gauge("minikafka.queue.workers", "", "Members of the share group", "group");
        records = meters.gauge(
                "minikafka.queue.records",
                "",
                "Unfinished records: ready, held, waitingBackoff, waitingDelay, waitingKey, waitingTransaction, or dead and not copied yet",
                "group",
                "topic",
                "state");
        oldest = meters.gauge(
                "minikafka.queue.oldest.unfinished",
                "seconds",
                "Age of the oldest unfinished record; 0 if there is none",
                "group",
                "topic");
        failed = meters.counter(
                "minikafka.queue.failed.records",
                "",
                "Records that no worker has accepted: deadLettered, dropped, or expired",
                "group",
                "topic",
                "outcome");
        unreadableDelays = meters.counter(
                "minikafka.queue.unreadable.delays",
                "",
                "Records that failed because their delay header is invalid",
                "group",
                "topic");
        atLimit = meters.gauge(
                "minikafka.queue.partitions.at.limit",
                "",
                "Partitions at the limit that the setting label names; absent if there are none",
                "group",
                "topic",
                "setting");
        deadLettersFail = meters.gauge(
                "minikafka.queue.dead.letters.failing.partitions",
                "",
                "Partitions whose dead letters cannot be written; doctor shows the reason",
                "group",
                "topic");
    }

    /** Sets the values of one scrape. */
    void set(List<DescribeQueues.Group> all) {
        queues.set(all.size());
        for (DescribeQueues.Group queue : all) {
            if (queue.error.isPresent()) {
                workers.leaveOut(1);
                continue; // deleted meanwhile, or beyond what one description holds
            }
            workers.set(queue.members.size(), queue.groupId);
            queue.partitions.stream()
                    .collect(Collectors.groupingBy(partition -> partition.partition.topic()))
                    .forEach((topic, partitions) -> set(queue.groupId, topic, partitions));
        }
    }

    private void set(String group, String topic, List<DescribeQueues.Partition> partitions) {
        boolean isPartial = partitions.stream().anyMatch(one -> one.progress.lagUnknown);
        for (QueueCount count : QueueCount.values()) {
            long sum = partitions.stream().mapToLong(one -> one.count(count)).sum();
            if (count == QueueCount.READY && isPartial && sum == 0) {
                continue; // 0 would mean that the workers have caught up
            }
            switch (count) {
                case READY, HELD, WAITING_BACKOFF, WAITING_DELAY, WAITING_KEY, WAITING_TRANSACTION, DEAD ->
                    records.set(sum, group, topic, count.wireName());
                case DEAD_LETTERED, DROPPED, EXPIRED -> failed.set(sum, group, topic, count.wireName());
                case UNREADABLE_DELAYS -> unreadableDelays.set(sum, group, topic);
                case PROCESSED -> {}
            }
        }
        if (!isPartial && partitions.stream().allMatch(one -> one.progress.lag == 0)) {
            oldest.set(0, group, topic);
        }
        partitions.stream()
                .flatMapToLong(one -> one.progress.oldestMs.stream())
                .max()
                .ifPresent(ms -> oldest.set(ms / 1000.0, group, topic));
        partitions.stream()
                .flatMap(one -> one.limits.stream())
                .collect(Collectors.groupingBy(QueueLimit::setting, Collectors.counting()))
                .forEach((setting, count) -> atLimit.set(count, group, topic, setting));
        deadLettersFail.set(
                partitions.stream()
                        .filter(one -> one.deadLetterError.isPresent())
                        .count(),
                group,
                topic);
    }
}

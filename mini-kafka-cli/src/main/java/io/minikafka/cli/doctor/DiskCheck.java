package io.minikafka.cli.doctor;

import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.DiskHeadroom;
import io.minikafka.common.api.DescribeQueues;
import java.util.List;
import java.util.stream.Collectors;

/** Looks at the free space of a broker's disk. */
final class DiskCheck {
    private static final long MIB = 1 << 20;
    private static final int MOST_NAMED = 5;
    private static final String DELETE = "delete all records of a topic: mini-kafka topics trim --before latest TOPIC;"
            + " or a whole topic: mini-kafka topics delete TOPIC";

    private DiskCheck() {}

    /** @param queues their unfinished records must not be deleted to make room */
    static Finding of(String folder, long usableBytes, long totalBytes, List<DescribeQueues.Group> queues) {
        String found = Amount.bytes(usableBytes) + " of " + Amount.bytes(totalBytes) + " left for " + folder;
        long headroom = DiskHeadroom.of(totalBytes);
        if (usableBytes < headroom / 4) {
            return Finding.fail(
                    "disk",
                    found + "; writes are refused until there is room, and acknowledgements and commits may be too",
                    todo(queues, "enlarge the disk or free other space, so that the workers of %s can go on"));
        }
        String todo = todo(
                queues,
                "run the workers of %s: a topic with retention.consumed.by frees the space of finished records");
        if (usableBytes < headroom + MIB) { // the last batch did not fit
            return Finding.fail(
                    "disk",
                    found + "; writes are refused until there is room, but workers and consumers can go on",
                    todo);
        }
        if (usableBytes < headroom + 100 * MIB || usableBytes < totalBytes / 100) {
            return Finding.fail("disk", found + "; writes will be refused soon", todo);
        }
        return usableBytes < 1024 * MIB || usableBytes < totalBytes / 10
                ? Finding.warn("disk", found, todo)
                : Finding.ok("disk", found);
    }

    private static String todo(List<DescribeQueues.Group> queues, String forWorkers) {
        String backlogs = queues.stream()
                .flatMap(queue -> queue.partitions.stream()
                        .filter(one -> one.progress.lag > 0)
                        .map(one -> queue.groupId + " (topic " + one.partition.topic() + ")"))
                .distinct()
                .limit(MOST_NAMED)
                .collect(Collectors.joining(", "));
        return backlogs.isEmpty()
                ? DELETE
                : forWorkers.formatted(backlogs) + ". Trimming the topic of a queue would delete its unfinished jobs; "
                        + "for other topics: mini-kafka topics trim --before latest TOPIC, or mini-kafka topics delete TOPIC";
    }
}

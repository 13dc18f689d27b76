package io.minikafka.cli.records;

import io.minikafka.admin.GroupListing;
import io.minikafka.admin.GroupType;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.DueTime;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.record.Header;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The headers that postpone a job. A queue makes a dead letter of the job if it cannot read them. */
final class JobTimes {
    private JobTimes() {}

    /** Converts a delay such as 1h to milliseconds, which brokers of the previous release need. */
    static Header header(String name, String text) {
        Header header = new Header(name, text.getBytes(StandardCharsets.UTF_8));
        if (!DueTime.isDelay(header) || text.isBlank() || problem(header).isPresent()) {
            return header;
        }
        long nowMs = System.currentTimeMillis();
        long delayMs = Math.max(0, DueTime.of(header, nowMs) - nowMs);
        return new Header(name, Long.toString(delayMs).getBytes(StandardCharsets.UTF_8));
    }

    /** Why a queue cannot read this header. */
    static Optional<String> problem(Header header) {
        try {
            if (DueTime.isSetBy(header)) {
                DueTime.of(header, System.currentTimeMillis());
            }
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Fails only if the topic has a queue, because other programs may read other forms. */
    static void requireReadable(CommonOptions common, String topic, List<Header> headers) {
        for (Header header : headers) {
            Optional<String> problem = problem(header);
            if (problem.isPresent() && hasQueue(common, topic)) {
                throw CliException.usage("--header: " + problem.get(), "nothing was written");
            }
        }
    }

    /** As far as the user may see. */
    private static boolean hasQueue(CommonOptions common, String topic) {
        try (Session session = new Session(common)) {
            return session.get(session.admin().listGroups()).stream()
                    .filter(group -> group.type() == GroupType.SHARE)
                    .map(GroupListing::groupId)
                    .flatMap(id -> session.call(new DescribeQueues.Request(List.of(id))).groups.stream())
                    .flatMap(queue -> queue.partitions.stream())
                    .anyMatch(one -> one.partition.topic().equals(topic));
        }
    }
}

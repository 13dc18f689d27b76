package io.minikafka.cli.records;

import io.minikafka.admin.GroupListing;
import io.minikafka.admin.GroupType;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.QueueHeaders;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.config.DurationText;
import io.minikafka.common.record.Header;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The values of {@code --header} that postpone a job. A queue runs the job at once if it cannot read them. */
final class JobTimes {
    private JobTimes() {}

    /** Converts a delay such as 1h to milliseconds. */
    static Header header(String name, String text) {
        String value = DurationText.parse(text.strip())
                .filter(delay -> name.equals(QueueHeaders.DELAY))
                .map(delay -> Long.toString(delay.toMillis()))
                .orElse(text);
        return new Header(name, value.getBytes(StandardCharsets.UTF_8));
    }

    /** Fails if a queue would run the jobs too early. An empty value asks for no delay, and other programs may read other forms. */
    static void requireReadable(CommonOptions common, String topic, List<Header> headers) {
        for (Header header : headers) {
            String text = new String(header.value(), StandardCharsets.UTF_8);
            if (QueueHeaders.isTime(header)
                    && !text.isBlank()
                    && QueueHeaders.millis(header).isEmpty()
                    && hasQueue(common, topic)) {
                throw CliException.usage(
                        "--header: " + header.key() + " is '" + text
                                + "', which a queue cannot read; nothing was written",
                        header.key().equals(QueueHeaders.DELAY)
                                ? "allowed: milliseconds, or a duration such as " + DurationText.EXAMPLES
                                : "allowed: milliseconds since 1970, or a time with its zone, such as 2030-01-31T12:00:00Z");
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

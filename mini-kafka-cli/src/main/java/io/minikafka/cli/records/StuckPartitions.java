package io.minikafka.cli.records;

import io.minikafka.admin.TopicPartitionInfo;
import io.minikafka.cli.connection.Descriptions;
import io.minikafka.cli.connection.LostQuorum;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Partitions that wait for brokers which do not answer, in a cluster that cannot replace these. A client would wait, too. */
final class StuckPartitions {
    private StuckPartitions() {}

    static void requireReadable(Session session, String topic, List<TopicPartitionInfo> chosen) {
        require(session, topic, chosen, "read", Descriptions::hasOfflineLeader);
    }

    /** All members of the ISR have to store a record before it counts as written. */
    static void requireWritable(Session session, String topic, List<TopicPartitionInfo> chosen) {
        require(
                session,
                topic,
                chosen,
                "written",
                partition -> partition.isr().stream().anyMatch(partition.offlineReplicas()::contains));
    }

    private static void require(
            Session session,
            String topic,
            List<TopicPartitionInfo> chosen,
            String done,
            Predicate<TopicPartitionInfo> isStuck) {
        List<TopicPartitionInfo> stuck = chosen.stream().filter(isStuck).toList();
        if (stuck.isEmpty()) {
            return;
        }
        session.lostQuorum().ifPresent(lost -> {
            String others = chosen.stream()
                    .filter(partition -> !stuck.contains(partition))
                    .map(partition -> " -p " + partition.partition())
                    .collect(Collectors.joining());
            throw new CliException(
                    ExitCode.UNREACHABLE,
                    stuck.stream()
                                    .map(partition -> topic + "-" + partition.partition())
                                    .collect(Collectors.joining(", "))
                            + " cannot be " + done + " now: " + lost.reason(),
                    LostQuorum.REMEDY + (others.isEmpty() ? "" : "; until then, use only the others:" + others));
        });
    }
}

package io.minikafka.cli.doctor;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.text.Phrases;
import java.util.List;
import java.util.Optional;

/** Reports the partitions of a group for which no leader has returned the lag. */
final class UnknownLag {
    private UnknownLag() {}

    static Optional<Finding> finding(String check, String groupId, List<TopicPartition> unknown) {
        if (unknown.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Finding.warn(
                check,
                "the lag of " + groupId + " is unknown, because no leader reports the end of "
                        + Phrases.firstOf(unknown, 1),
                "run doctor again; if this remains, mini-kafka topics describe "
                        + unknown.get(0).topic() + " shows which brokers have the replicas"));
    }
}

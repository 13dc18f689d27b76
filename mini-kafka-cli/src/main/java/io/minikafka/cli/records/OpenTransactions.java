package io.minikafka.cli.records;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeProducers;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Where the first open transaction of each partition begins. Such records may be aborted after an export has printed them. */
record OpenTransactions(Map<TopicPartition, Long> firstOffsets) {
    static final OpenTransactions NONE = new OpenTransactions(Map.of());

    /** Gives none if the broker does not tell, because a warning is no reason to fail. */
    static OpenTransactions in(Session session, List<TopicPartition> partitions) {
        Map<TopicPartition, Long> first = new TreeMap<>();
        try {
            for (DescribeProducers.Partition found :
                    session.call(new DescribeProducers.Request(partitions)).partitions) {
                found.producers.stream()
                        .filter(producer -> producer.currentTxnStartOffset >= 0)
                        .forEach(producer -> first.merge(found.partition, producer.currentTxnStartOffset, Math::min));
            }
        } catch (CliException e) {
            return NONE;
        }
        return new OpenTransactions(first);
    }

    /** @param reached the offset after the last record that was read from each partition */
    void warn(InputWarnings warnings, Map<TopicPartition, Long> reached) {
        firstOffsets.entrySet().stream()
                .filter(open -> reached.getOrDefault(open.getKey(), 0L) > open.getValue())
                .findFirst()
                .ifPresent(open ->
                        warnings.tellAlways("the output may include records of an open transaction, which begins at "
                                + open.getKey() + ":" + open.getValue() + " and can still be aborted;"
                                + " --isolation-level read_committed and mini-kafka topics copy leave them out"));
    }
}

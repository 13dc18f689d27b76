package io.minikafka.broker.group.model;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Fetch;
import java.util.Map;

/** The current end of the partitions' logs. For any thread; never blocks. */
@FunctionalInterface
public interface LogEnds {
    /** Stands for the offsets of a partition that this broker does not lead, or whose high watermark it does not know yet. */
    Fetch.Offsets UNKNOWN = new Fetch.Offsets(-1, -1, -1);

    /** What consumers can read, or {@link #UNKNOWN}; all offsets are 0 for a partition that does not exist. */
    Fetch.Offsets offsets(TopicPartition partition);

    /** Where the logs ended when the broker started, for those that may have lost records: new ones get the offsets from there on. */
    default Map<TopicPartition, Long> afterLoss() {
        return Map.of();
    }
}

package io.minikafka.broker.simulation.workload;

import io.minikafka.common.TopicPartition;
import java.util.List;
import java.util.function.Function;

/** Clients that use one feature. */
public interface Workload {
    /** Creates what the clients need, and starts them. It may block. */
    void start();

    /** A count that grows only while all parts of the workload succeed. */
    long progress();

    /** Reads all records again from their beginning, and fails if it cannot. It blocks, and is repeated for a while if it fails. */
    default void readAgain() {}

    /** Begins no new work. */
    void stop();

    /**
     * Checks the outcome after {@link #stop}. It is repeated for a while if it fails.
     *
     * @param replicas what the files of each replica of a partition contain
     */
    void verify(Function<TopicPartition, List<StoredLog>> replicas);
}

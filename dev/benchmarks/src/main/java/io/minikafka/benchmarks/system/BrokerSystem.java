package io.minikafka.benchmarks.system;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts the broker of one of the systems. */
public interface BrokerSystem {
    /** A short id for files and command lines: for example {@code mini} or {@code kafka}. */
    String id();

    /** The id of the system whose clients it serves by default. */
    default String clients() {
        return id();
    }

    /** Whether it syncs a record before it acknowledges it. */
    default boolean syncs() {
        return false;
    }

    /** The name for people. */
    String name();

    /** The version of a peer that is installed. */
    default Optional<String> version() {
        return Optional.empty();
    }

    /** Whether this is Mini Kafka. */
    boolean ours();

    /** Says how to install the system, if this machine does not have it. */
    default Optional<String> missing() {
        return Optional.empty();
    }

    /** Prepares a folder once before its first start, for example formats it. This time is not measured. */
    void prepare(Path folder);

    /**
     * Starts a broker. Does not wait until it is ready.
     *
     * @param folder a prepared data folder; existing data stays
     * @param settings settings that differ from the broker's defaults
     * @param jvm options for the Java virtual machine; empty for the options of the system's own start script
     */
    Server start(Path folder, Map<String, String> settings, List<String> jvm);

    /** Starts three brokers that replicate each other. Does not wait until they are ready. */
    List<Server> startCluster(Path folder, Map<String, String> settings);

    /** The settings and Java options of the measurements, for the report. */
    String described();
}

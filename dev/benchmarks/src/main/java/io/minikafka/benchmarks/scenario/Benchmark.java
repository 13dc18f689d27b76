package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.Kafka;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A benchmark that runs in the same way for all systems. */
public interface Benchmark {
    /** A figure whose name ends with this gets a column of its own, beside that of its system. */
    String TUNED = ", best settings";

    /** The name on the command line, for example {@code produce-100}. */
    String name();

    /** A description for people in one line, with the most important settings. */
    String what();

    /** The values that the benchmark measures. */
    List<Metric> metrics();

    /** Whether Mini Kafka serves Apache Kafka's clients; otherwise each system's own clients are used. */
    default boolean usesKafkaClients() {
        return false;
    }

    /** The systems to compare with. Those that are not installed are left out. */
    default List<BrokerSystem> peers() {
        return List.of(new Kafka());
    }

    /**
     * The goals that replace those of {@link #metrics()} when another build of Mini Kafka is measured too, by the metric's name.
     * Empty if the benchmark does not run such a build.
     */
    default Map<String, Goal> baselineGoals() {
        return Map.of();
    }

    /** The same benchmark with only some of its loads. Throws an IllegalArgumentException if it lacks one. */
    default Benchmark only(List<String> loads) {
        throw new IllegalArgumentException(name() + " has no loads to choose from; leave out --loads");
    }

    /** Says how to install a program that the benchmark needs, if this machine does not have it. */
    default Optional<String> missing() {
        return Optional.empty();
    }

    /** Runs once for each system before the first run, for example to write the records that a consumer will read. */
    default void prepare(Stand stand) throws Exception {}

    /**
     * Whether the first runs of each system do not count. False if each run warms up by itself or needs no warm-up.
     */
    default boolean warmsUp() {
        return true;
    }

    /** The part of the page cache that a run of 10 s may fill, in bytes. See {@code HotMemory}. */
    default long filledBytes() {
        return 0;
    }

    /**
     * Measures one run of one system.
     *
     * @return the values by the names of {@link #metrics()}, without those that the system does not support
     */
    Map<String, Double> run(Stand stand) throws Exception;

    /** A run of the warm-up. It may leave out what only the measurement needs. */
    default Map<String, Double> warmUpRun(Stand stand) throws Exception {
        return run(stand);
    }
}

package io.minikafka.it.durability;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.minikafka.broker.simulation.runtime.Scheduler;
import io.minikafka.broker.simulation.runtime.SimulatedProcess;
import io.minikafka.broker.simulation.runtime.SimulationAgent;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/**
 * Runs simulated brokers in JVMs with the simulation's agent. Each run has new brokers, and prints its outcome in one line.
 *
 * @param folder has the file {@link #CLUSTER_KEY}, and takes the buckets and the output
 */
record Simulation(Path folder, long seed, int brokers) {
    static final String PASSED = "passed: ";
    static final String CLUSTER_KEY = "cluster.p12";

    /** For what the brokers do by themselves after a start or a request, such as writing markers. */
    static final int CALM_MS = 3_000;

    private static final String FAILED = "failed: ";
    private static final String MORE = "more runs follow";
    private static final String END = "no run is left";
    private static final String LOG_LEVEL = "minikafka.log";
    private static final String METHODS = "minikafka.methods";

    /** The blocked threads of killed brokers keep their memory until the JVM ends. */
    private static final int BROKERS_PER_JVM = 90;

    /** Only ends a JVM that hangs. No check depends on real time. */
    private static final int PATIENCE_MINUTES = 15;

    /** A series of runs. */
    enum Series {
        CHANGES,
        TOPIC_DELETION,
        RECORD_DELETION,
        TOPIC_DELETION_WITH_EACH_LOSS,
        RECORD_DELETION_WITH_EACH_LOSS,
        SYNCS_OF_ROUTINES,
        SYNCS_OF_CHANGES
    }

    /** The arguments are the folder, the seed, the number of brokers, the series, and the number of the first run. */
    public static void main(String[] args) {
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME))
                .setLevel(Level.toLevel(System.getProperty(LOG_LEVEL), Level.ERROR));
        Simulation simulation = new Simulation(Path.of(args[0]), Long.parseLong(args[1]), Integer.parseInt(args[2]));
        int first = Integer.parseInt(args[4]);
        boolean hasMore = true;
        for (int run = first; hasMore && run < first + simulation.runsPerJvm(Series.valueOf(args[3])); run++) {
            hasMore = simulation.run(Series.valueOf(args[3]), run);
        }
        System.out.println(hasMore ? MORE : END);
    }

    /** Returns whether the series has another run. */
    private boolean run(Series series, int number) {
        return switch (series) {
            case CHANGES -> {
                List<Change> changes = changes();
                Change change = changes.get(number);
                run(change.toString(), outside -> new PowerCutAtResponse(this, outside, change).run());
                yield number + 1 < changes.size();
            }
            case TOPIC_DELETION -> InterruptedDeletion.ofTopic().run(this, number);
            case RECORD_DELETION -> InterruptedDeletion.ofRecords().run(this, number);
            case TOPIC_DELETION_WITH_EACH_LOSS -> InterruptedDeletion.ofTopic().runWithEachLoss(this, number);
            case RECORD_DELETION_WITH_EACH_LOSS ->
                InterruptedDeletion.ofRecords().runWithEachLoss(this, number);
            case SYNCS_OF_ROUTINES -> SyncsInARow.run(this, SyncsInARow.routines(brokers), number);
            case SYNCS_OF_CHANGES ->
                SyncsInARow.run(this, changes().stream().map(SyncsInARow::of).toList(), number);
        };
    }

    /** Only on the main thread of a JVM with the agent. */
    void run(String name, Consumer<SimulatedProcess> script) {
        SimulatedProcess outside = new SimulatedProcess(new Scheduler(seed + name.hashCode()));
        Optional<Throwable> failure = Scheduler.run(outside, () -> script.accept(outside));
        failure.ifPresent(cause -> cause.printStackTrace(System.out));
        System.out.println(failure.map(cause -> FAILED + name + ": " + cause).orElse(PASSED + name));
    }

    List<Change> changes() {
        return Changes.all().stream()
                .filter(change -> change.request().name().matches(System.getProperty(METHODS, ".*")))
                .filter(change -> brokers > 1 || change.needs() != Change.Needs.CLUSTER)
                .toList();
    }

    List<Integer> ids() {
        return IntStream.rangeClosed(1, brokers).boxed().toList();
    }

    private int runsPerJvm(Series series) {
        return BROKERS_PER_JVM / brokers / (series == Series.SYNCS_OF_CHANGES ? 3 : 1); // those have two, and are large
    }

    /** Makes all runs of the series. */
    void requireSuccess(Series series) throws IOException, InterruptedException {
        if (brokers > 1 && (series == Series.CHANGES || series == Series.SYNCS_OF_CHANGES)) {
            ClusterKeyFiles.make(folder.resolve(CLUSTER_KEY), folder.resolve("cluster.pem"));
        }

        List<String> outcomes = outcomes(series);

        assertThat(outcomes).isNotEmpty();
        assertThat(outcomes.stream().filter(outcome -> !outcome.startsWith(PASSED)))
                .as("replay it with %s", Seeds.replay(seed))
                .isEmpty();
    }

    private List<String> outcomes(Series series) throws IOException, InterruptedException {
        List<String> outcomes = new ArrayList<>();
        for (int first = 0; ; first += runsPerJvm(series)) {
            String output = output(series, first);
            System.out.print(output);
            output.lines()
                    .filter(line -> line.startsWith(PASSED) || line.startsWith(FAILED))
                    .forEach(outcomes::add);
            if (output.contains(END)) {
                return outcomes;
            } else if (!output.contains(MORE)) {
                throw new AssertionError("the JVM has hung or crashed:\n" + output);
            }
        }
    }

    private String output(Series series, int first) throws IOException, InterruptedException {
        Path own = Files.createTempDirectory(folder, "jvm");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(SimulationAgent.jvmOptions(own));
        command.addAll(List.of("-ea", "-XX:TieredStopAtLevel=1", "-XX:MaxDirectMemorySize=2g"));
        command.add("-XX:ActiveProcessorCount=2"); // a seed gives the same threads on each machine
        for (String name : List.of(LOG_LEVEL, METHODS)) {
            Optional.ofNullable(System.getProperty(name)).ifPresent(value -> command.add("-D" + name + "=" + value));
        }
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Simulation.class.getName()));
        command.addAll(List.of(folder.toString(), "" + seed, "" + brokers, series.name(), "" + first));

        Path output = own.resolve("output");
        Process jvm = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            jvm.waitFor(PATIENCE_MINUTES, TimeUnit.MINUTES);
        } finally {
            jvm.destroyForcibly().waitFor();
        }
        return Files.readString(output);
    }
}

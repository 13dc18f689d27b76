package io.minikafka.it.durability;

import static io.minikafka.it.durability.Call.kafka;
import static io.minikafka.it.durability.Call.rpc;
import static io.minikafka.it.durability.Changes.ORDERS;

import io.minikafka.broker.disk.MachineDisk;
import io.minikafka.broker.simulation.runtime.SimulatedProcess;
import io.minikafka.it.durability.Change.Needs;
import io.minikafka.it.durability.Machines.Syncs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Counts the fsyncs of some work with 30 and with 300 partitions or requests. Those that the larger number adds must run side by side.
 *
 * @param change says what is prepared
 * @param before runs before the count begins
 */
record SyncsInARow(
        String name, Change change, Map<String, String> settings, Consumer<Run> before, Consumer<Run> counted) {
    /** The broker runs 16 side by side, but not all rounds are full. */
    private static final int SIDE_BY_SIDE = 8;

    /** For fsyncs that depend on what happens to be queued together. */
    private static final int CHANCE = 10;

    private static final String CHECKPOINT_MS = "log.flush.offset.checkpoint.interval.ms";
    private static final Map<String, String> NO_CHECKPOINT = Map.of(CHECKPOINT_MS, "3600000");

    /** The brokers of a run, and its number of partitions. */
    record Run(Stage stage, SimulatedProcess outside, int size) {}

    static SyncsInARow of(Change change) {
        Map<String, String> settings = change.needs() == Needs.LOSS ? Map.of() : NO_CHECKPOINT;
        return new SyncsInARow(change.toString(), change, settings, _ -> {}, run -> {
            run.stage.call(change.request());
            change.ending().ifPresent(run.stage::call);
        });
    }

    /** What the brokers do by themselves, and the most common requests that wait for many fsyncs. */
    static List<SyncsInARow> routines(int brokers) {
        Change write = change("produce");
        Consumer<Run> writes = run -> run.stage.call(write.request());
        Consumer<Run> starts = run -> run.stage.machines.start();
        Consumer<Run> stops = run -> run.stage.machines.stop();
        Consumer<Run> waits = run -> run.outside.scheduler().sleep(20_000);
        List<SyncsInARow> all = new ArrayList<>(List.of(
                new SyncsInARow("checkpoints", write, Map.of(), writes, waits),
                new SyncsInARow(
                        "retention",
                        write,
                        Map.of("log.retention.check.interval.ms", "5000"),
                        run -> run.stage.call(
                                rpc("alterConfigs", "{topics:[{name:'orders',set:{'retention.ms':'1'}}]}")),
                        waits),
                new SyncsInARow(
                        "a start after a power cut",
                        write,
                        NO_CHECKPOINT,
                        run -> run.stage.machines.crash(MachineDisk::cutPowerToSynced),
                        starts),
                of(change("deleteRecords"))));
        if (brokers == 1) {
            all.add(new SyncsInARow("a stop and a start", write, NO_CHECKPOINT, _ -> {}, stops.andThen(starts)));
            all.add(new SyncsInARow(
                    "a start that finds losses",
                    write,
                    Map.of(),
                    waits.andThen(run -> run.stage.loseRecords()),
                    starts));
            all.add(commits(offset ->
                    rpc("offsetCommit", "{groupId:'readers',partitions:[{" + ORDERS + ",offset:" + offset + "}]}")));
            all.add(commits(offset -> kafka(
                    "OffsetCommit",
                    9,
                    "{groupId:'readers',topics:[{name:'orders',partitions:[{committedOffset:" + offset + "}]}]}")));
        }
        return all;
    }

    private static Change change(String method) {
        return Changes.all().stream()
                .filter(change -> change.request().name().equals(method))
                .findFirst()
                .orElseThrow();
    }

    /** A fetch that follows the commits on their connection returns the last offset. */
    private static SyncsInARow commits(IntFunction<Call> commit) {
        Call fetch = commit.apply(0).isKafka()
                ? kafka("OffsetFetch", 7, "{groupId:'readers',topics:[{name:'orders',partitionIndexes:[0]}]}")
                : rpc("offsetFetch", "{groupId:'readers',partitions:[{" + ORDERS + "}]}");
        return new SyncsInARow(
                "many of " + commit.apply(0).name(), change("offsetCommit"), NO_CHECKPOINT, _ -> {}, run -> {
                    List<Call> calls = new ArrayList<>(
                            IntStream.rangeClosed(1, run.size).mapToObj(commit).toList());
                    calls.add(fetch);
                    run.stage.caller.callAtOnce(calls);
                    String fetched = run.stage.caller.latest(fetch.isKafka() ? "committedOffset" : "offset");
                    if (!Integer.toString(run.size).equals(fetched)) {
                        throw new AssertionError("the fetch has overtaken a commit: " + fetched);
                    }
                });
    }

    /** Runs one of the cases, and returns whether another follows. */
    static boolean run(Simulation simulation, List<SyncsInARow> cases, int number) {
        SyncsInARow one = cases.get(number);
        List<Syncs> counts = new ArrayList<>();
        for (int size : List.of(30, 300)) {
            simulation.run(one.name + " with " + size, outside -> {
                counts.add(one.count(simulation, outside, size));
                Syncs few = counts.getFirst();
                Syncs many = counts.getLast();
                System.out.println(many.all() + " fsyncs, " + many.inARow() + " in a row");
                if (many.inARow() - few.inARow() > CHANCE + Math.max(0, many.all() - few.all()) / SIDE_BY_SIDE) {
                    throw new AssertionError(many + ", but with 30 only " + few);
                }
            });
        }
        return number + 1 < cases.size();
    }

    private Syncs count(Simulation simulation, SimulatedProcess outside, int size) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("num.partitions", Integer.toString(size));
        all.put("log.journal.file.bytes", "1048576");
        Run run = new Run(new Stage(simulation, outside, change, size, all), outside, size);
        run.stage.prepare();
        before.accept(run);
        return run.stage.machines.countSyncs(() -> counted.accept(run));
    }
}

package io.minikafka.it.durability;

import static io.minikafka.it.durability.Call.rpc;
import static io.minikafka.it.durability.Changes.ORDERS;
import static io.minikafka.it.durability.Simulation.CALM_MS;

import io.minikafka.broker.disk.MachineDisk;
import io.minikafka.broker.simulation.runtime.Scheduler;
import io.minikafka.broker.simulation.runtime.SimulatedProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Crashes all brokers before one change of a file during a deletion, for each such change. After the start, either clients can read all
 * records, or no file has any.
 */
final class InterruptedDeletion {
    private static final String SECRET = "secret";
    private static final int RECORDS = 3;
    private static final int DELETION_MS = 500;
    private static final List<Consumer<MachineDisk>> LOSSES =
            List.of(disk -> {}, MachineDisk::cutPower, MachineDisk::cutPowerToSynced);

    private final Call request;
    private final int segmentBytes;
    private int stepsLeft;
    private boolean isInterrupted;

    private InterruptedDeletion(Call request, int segmentBytes) {
        this.request = request;
        this.segmentBytes = segmentBytes;
    }

    /** Its log has one segment, because a roll would bring about a checkpoint. */
    static InterruptedDeletion ofTopic() {
        return new InterruptedDeletion(rpc("deleteTopics", "{topics:['orders']}"), 1 << 20);
    }

    /** Each record has a segment of its own. */
    static InterruptedDeletion ofRecords() {
        return new InterruptedDeletion(
                rpc("deleteRecords", "{partitions:[{" + ORDERS + ",offset:" + RECORDS + "}]}"), 1024);
    }

    /** Each step has one run, and the losses take turns. Returns false if the deletion has ended before the step of this run. */
    boolean run(Simulation simulation, int number) {
        return run(simulation, number, number);
    }

    /** The same with a run for each loss at each step. */
    boolean runWithEachLoss(Simulation simulation, int number) {
        return run(simulation, number, number / LOSSES.size());
    }

    private boolean run(Simulation simulation, int number, int steps) {
        stepsLeft = steps;
        int loss = Math.floorMod(number + simulation.seed(), LOSSES.size());
        simulation.run(
                request.name() + " with loss " + loss + " after " + stepsLeft + " steps",
                outside -> run(outside, simulation.ids(), LOSSES.get(loss)));
        return isInterrupted;
    }

    private void run(SimulatedProcess outside, List<Integer> ids, Consumer<MachineDisk> loss) {
        Scheduler scheduler = outside.scheduler();
        Machines machines = new Machines(outside, ids, Map.of("log.retention.check.interval.ms", "2000"));
        Caller caller = new Caller(outside, ids, false);
        machines.start();
        fill(caller, "earlier");
        scheduler.sleep(CALM_MS);
        fill(caller, "orders"); // too late for a checkpoint

        machines.intercept(
                (access, path) -> {
                    if (access != MachineDisk.Access.READ && stepsLeft-- <= 0) {
                        isInterrupted = true;
                        machines.freeze();
                        scheduler.await(() -> false);
                    }
                    return false;
                },
                () -> {
                    caller.tell(request);
                    scheduler.await(() -> isInterrupted, DELETION_MS, TimeUnit.MILLISECONDS);
                    machines.crash(loss);
                });
        machines.start();
        scheduler.sleep(CALM_MS); // the first retention check rolls an active segment whose records are all deleted

        Map<Integer, List<Path>> files = machines.filesWith(SECRET + " of orders");
        int readable = readable(caller);
        if (readable != RECORDS && (readable > 0 || !files.isEmpty())) {
            throw new AssertionError("clients can read " + readable + " records, and these files have some: " + files);
        }
        if (readable > 0 && !isInterrupted) {
            throw new AssertionError("nothing is deleted");
        }
    }

    private void fill(Caller caller, String topic) {
        caller.call(rpc(
                "createTopics",
                "{topics:[{name:'" + topic + "',partitions:1,configs:{'segment.bytes':'" + segmentBytes + "'}}]}"));
        for (int i = 0; i < RECORDS; i++) {
            String record = "{key:'" + i + "',value:'" + SECRET + " of " + topic + ".".repeat(800) + "'}";
            caller.call(rpc("produce", "{partitions:[{topic:'" + topic + "',partition:0,records:[" + record + "]}]}"));
        }
    }

    private static int readable(Caller caller) {
        if (!caller.call(rpc("metadata", "{}")).toString().contains("orders")) {
            return 0;
        }
        caller.call(rpc("listOffsets", "{partitions:[{" + ORDERS + ",timestamp:'earliest'}]}"));
        int readable = 0;
        for (int offset = Integer.parseInt(caller.latest("offset")); offset < RECORDS; offset++) {
            Call fetch = rpc("fetch", "{format:'json',partitions:[{" + ORDERS + ",offset:" + offset + "}]}");
            readable += caller.call(fetch).toString().contains(SECRET) ? 1 : 0;
        }
        return readable;
    }
}

package io.minikafka.benchmarks.worker;

import io.minikafka.benchmarks.system.Pause;
import io.minikafka.benchmarks.system.ProcessFigures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** More members than partitions join a group at once, each with its own connection and thread. */
final class LargeGroupTask {
    private static final int PATIENCE_SECONDS = 120;

    /** Ends between two rounds of heartbeats, and before the session of the killed member. */
    private static final int WAIT_SECONDS = 12;

    private final Parameters parameters;
    private final List<SimulatedMember> members = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicLong heartbeats = new AtomicLong();
    private final Map<String, Double> figures = new HashMap<>();

    private LargeGroupTask(Parameters parameters) {
        this.parameters = parameters;
    }

    static Map<String, Double> run(Parameters parameters) throws Exception {
        LargeGroupTask task = new LargeGroupTask(parameters);
        String group = parameters.text("group");
        try {
            for (int i = 0; i < parameters.number("members"); i++) {
                task.members.add(SimulatedMember.connect(parameters.port(), parameters.topic()));
                task.members.get(i).findCoordinator(group);
            }
            task.joinAndLeave(group);
            task.waitForKilledMember(group + "-killed");
            return task.figures;
        } finally {
            task.threads.shutdownNow();
            for (SimulatedMember member : task.members) {
                member.close();
            }
        }
    }

    private void joinAndLeave(String group) throws Exception {
        double cpuBefore = brokerCpuSeconds();
        Stopwatch time = parameters.seconds();
        asMembers(group, () -> {
            await(
                    "a balanced group",
                    () -> members.stream()
                                    .filter(member -> member.partitions() == 1)
                                    .count()
                            == parameters.number("partitions"));
            figures.put("seconds", time.seconds());
            figures.put("joinCpu", brokerCpuSeconds() - cpuBefore);
        });
        figures.put("leaveCpu", brokerCpuSeconds() - cpuBefore - figures.get("joinCpu"));
    }

    private void waitForKilledMember(String group) throws Exception {
        try (SimulatedMember killed = SimulatedMember.connect(parameters.port(), parameters.topic())) {
            while (killed.partitions() == 0) {
                Pause.millis(killed.heartbeat(group));
            }
        }
        asMembers(group, () -> {
            long before = heartbeats.get();
            Pause.millis(WAIT_SECONDS * 1000);
            figures.put("heartbeats", (double) (heartbeats.get() - before) / WAIT_SECONDS);
        });
    }

    /** All members join, stay while the measurement runs, and leave. */
    private void asMembers(String group, Runnable measurement) throws Exception {
        CountDownLatch joined = new CountDownLatch(members.size());
        CountDownLatch over = new CountDownLatch(1);
        List<Future<?>> running = new ArrayList<>();
        for (SimulatedMember member : members) {
            running.add(threads.submit(() -> {
                int intervalMs = member.heartbeat(group);
                joined.countDown();
                while (!over.await(intervalMs, TimeUnit.MILLISECONDS)) {
                    intervalMs = member.heartbeat(group);
                    heartbeats.incrementAndGet();
                }
                member.leave(group);
                return null;
            }));
        }
        try {
            await("all members", () -> joined.getCount() == 0);
            measurement.run();
        } finally {
            over.countDown();
            for (Future<?> member : running) {
                member.get(); // the failure of a member says more than a timeout
            }
        }
    }

    private static void await(String what, BooleanSupplier condition) {
        Stopwatch patience = new Stopwatch(PATIENCE_SECONDS);
        while (!condition.getAsBoolean()) {
            if (patience.isOver()) {
                throw new IllegalStateException("waited " + PATIENCE_SECONDS + " s for " + what);
            }
            Pause.millis(20);
        }
    }

    private double brokerCpuSeconds() {
        return ProcessFigures.of(parameters.number("pid")).cpuSeconds();
    }
}

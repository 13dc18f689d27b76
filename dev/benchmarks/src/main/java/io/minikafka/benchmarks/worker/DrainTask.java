package io.minikafka.benchmarks.worker;

import io.minikafka.benchmarks.system.ProcessFigures;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Workers accept the records of a filled queue until it is empty or the time is over. The measurement begins when each has had a
 * record, so the seconds that Kafka's workers need to join do not count.
 */
final class DrainTask {
    /** The end comes before the last records, which some workers would wait for in vain. */
    private static final double MEASURED_SHARE = 0.9;

    private final QueueClients clients;
    private final Parameters parameters;
    private final CyclicBarrier joined;
    private final AtomicLong accepted = new AtomicLong();
    private final long last;
    private volatile Stopwatch time;
    private volatile long acceptedBefore;
    private volatile double cpuBefore;
    private volatile Map<String, Double> result;

    private DrainTask(QueueClients clients, Parameters parameters) {
        this.clients = clients;
        this.parameters = parameters;
        this.joined = new CyclicBarrier(parameters.number("workers"), this::begin);
        this.last = (long) (parameters.number("records") * MEASURED_SHARE);
    }

    static Map<String, Double> run(QueueClients clients, Parameters parameters) throws Exception {
        DrainTask task = new DrainTask(clients, parameters);
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            Callable<Void> worker = task::work;
            for (Future<Void> ended : threads.invokeAll(Collections.nCopies(parameters.number("workers"), worker))) {
                ended.get();
            }
            return task.result;
        } finally {
            threads.shutdownNow();
        }
    }

    private Void work() throws Exception {
        try (QueueClients.Working worker =
                clients.worker(parameters.address(), parameters.topic(), parameters.number("poll"))) {
            accepted.addAndGet(QueueTasks.awaitRecords(worker));
            joined.await(2, TimeUnit.MINUTES);
            while (accepted.get() < last && !time.isOver()) {
                accepted.addAndGet(worker.workOn(100, value -> {}));
            }
            end();
            return null;
        }
    }

    private void begin() {
        acceptedBefore = accepted.get();
        cpuBefore = brokerCpuSeconds();
        time = parameters.seconds();
    }

    private synchronized void end() {
        if (result == null) {
            result = Map.of(
                    "records",
                    (double) (accepted.get() - acceptedBefore),
                    "seconds",
                    time.seconds(),
                    "cpu",
                    brokerCpuSeconds() - cpuBefore);
        }
    }

    private double brokerCpuSeconds() {
        return Arrays.stream(parameters.text("pids").split(",", -1))
                .mapToDouble(pid -> ProcessFigures.of(Long.parseLong(pid)).cpuSeconds())
                .sum();
    }
}

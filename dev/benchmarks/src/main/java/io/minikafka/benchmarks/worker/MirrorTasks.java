package io.minikafka.benchmarks.worker;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Tasks that write to the broker at {@code address}, and wait for the copies in the broker at {@code target}. */
final class MirrorTasks {
    private static final int PATIENCE_SECONDS = 120;
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int VALUE_BYTES = 100;

    private MirrorTasks() {}

    /** Writes a backlog while the process {@code copier} stands still, and measures how long it then needs for it. */
    static Map<String, Double> catchUp(Clients clients, Parameters parameters) throws Exception {
        try (Clients.Receiving copies = copies(clients, parameters)) {
            long before = copies.endOffsets();
            signal("-STOP", parameters.text("copier"));
            double records = FillTask.run(clients, parameters).get("records");
            signal("-CONT", parameters.text("copier"));
            Stopwatch time = new Stopwatch(PATIENCE_SECONDS);
            while (copies.endOffsets() - before < records) {
                failIfOver(time);
                LockSupport.parkNanos(LOOK_NANOS);
            }
            return Map.of("records", records, "seconds", time.nanos() / 1e9);
        }
    }

    /** Sends at a fixed rate, and measures from when each record was due until its copy is received. The first second does not count. */
    static Map<String, Double> lag(Clients clients, Parameters parameters) {
        int rate = parameters.number("rate");
        long records = (parameters.number("seconds") + 1L) * rate;
        Micros micros = new Micros();
        try (Clients.Receiving copies = copies(clients, parameters)) {
            copies.seekToEnd();
            long startNanos = System.nanoTime();
            long countedFromNanos = startNanos + TimeUnit.SECONDS.toNanos(1);
            CompletableFuture<Void> sent = CompletableFuture.runAsync(
                    () -> send(clients, parameters, records, startNanos), task -> new Thread(task).start());
            Stopwatch time = new Stopwatch(PATIENCE_SECONDS);
            while (micros.count() < records - rate && !sent.isCompletedExceptionally()) {
                failIfOver(time);
                copies.poll(100, (partition, value) -> {
                    long dueNanos = ByteBuffer.wrap(value).getLong();
                    if (dueNanos - countedFromNanos >= 0) {
                        micros.addNanos(System.nanoTime() - dueNanos);
                    }
                });
            }
            sent.join();
        }
        return micros.percentiles();
    }

    private static void send(Clients clients, Parameters parameters, long records, long startNanos) {
        int rate = parameters.number("rate");
        Acknowledged acknowledged = new Acknowledged();
        try (Clients.Sending producer = clients.producer(parameters.address(), Map.of(), acknowledged)) {
            for (long number = 0; number < records; number++) {
                long dueNanos = startNanos + TimeUnit.SECONDS.toNanos(number) / rate;
                LockSupport.parkNanos(dueNanos - System.nanoTime());
                producer.send(
                        parameters.topic(),
                        ByteBuffer.allocate(VALUE_BYTES).putLong(dueNanos).array());
            }
            producer.flush();
        }
        acknowledged.count(); // throws if a record has failed
    }

    /** The consumer waits until the copier has created the topic. */
    private static Clients.Receiving copies(Clients clients, Parameters parameters) {
        Clients.Receiving copies =
                clients.consumer(parameters.text("target"), Map.of("allow.auto.create.topics", "false"));
        copies.assign(parameters.topic(), parameters.number("partitions"));
        return copies;
    }

    private static void signal(String name, String pid) throws IOException, InterruptedException {
        if (new ProcessBuilder("kill", name, pid).start().waitFor() != 0) {
            throw new IllegalStateException("the copier, process " + pid + ", has ended");
        }
    }

    private static void failIfOver(Stopwatch time) {
        if (time.isOver()) {
            throw new IllegalStateException("not all records were copied in " + PATIENCE_SECONDS + " s");
        }
    }
}

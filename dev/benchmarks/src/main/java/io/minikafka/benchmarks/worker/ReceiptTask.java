package io.minikafka.benchmarks.worker;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends records at a fixed rate, and measures each from the call that sends it until another thread has received it.
 *
 * <p>Threads: only the receiving thread writes the fields. The sending thread reads them when that has ended.
 */
final class ReceiptTask {
    private static final int PER_SECOND = 2000;
    private static final int EARLY_RECORDS = 2 * PER_SECOND;
    private static final int WARM_UP_RECORDS = 10 * PER_SECOND;
    private static final long GAP_NANOS = TimeUnit.SECONDS.toNanos(1) / PER_SECOND;
    private static final int PATIENCE_SECONDS = 30;
    private static final int SIZE = 100;

    private final Micros early = new Micros();
    private final Micros late = new Micros();
    private final CountDownLatch connected = new CountDownLatch(1);
    private int received;

    private ReceiptTask() {}

    /** With 0 seconds, only the first 2 s are measured. */
    static Map<String, Double> run(String system, Parameters parameters) throws Exception {
        try (StreamClients stream = StreamClients.create(system, parameters.address(), parameters.topic())) {
            int lateRecords = parameters.number("seconds") * PER_SECOND;
            return new ReceiptTask().measure(stream, lateRecords == 0 ? EARLY_RECORDS : WARM_UP_RECORDS + lateRecords);
        }
    }

    private Map<String, Double> measure(StreamClients stream, int records) throws Exception {
        FutureTask<Void> receiving = new FutureTask<>(() -> {
            while (received <= records) {
                stream.receive(this::record);
            }
            return null;
        });
        new Thread(receiving, "receiver").start();
        send(stream);
        if (!connected.await(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("the first record did not arrive in " + PATIENCE_SECONDS + " s");
        }
        long startNanos = System.nanoTime();
        for (int i = 0; i < records; i++) {
            LockSupport.parkNanos(startNanos + i * GAP_NANOS - System.nanoTime());
            send(stream);
        }
        receiving.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        Map<String, Double> figures = new HashMap<>();
        for (String percentile : List.of("p50", "p99")) {
            figures.put(percentile + " in the first 2 s", early.percentiles().get(percentile));
            if (records > WARM_UP_RECORDS) {
                figures.put(percentile + " after 10 s", late.percentiles().get(percentile));
            }
        }
        return figures;
    }

    private static void send(StreamClients stream) {
        stream.send(ByteBuffer.allocate(SIZE).putLong(System.nanoTime()).array());
    }

    private void record(byte[] value) {
        long nanos = System.nanoTime() - ByteBuffer.wrap(value).getLong();
        if (received == 0) {
            connected.countDown();
        } else if (received <= EARLY_RECORDS) {
            early.addNanos(nanos);
        } else if (received > WARM_UP_RECORDS) {
            late.addNanos(nanos);
        }
        received++;
    }
}

package io.minikafka.producer;

import io.minikafka.common.Metric;
import io.minikafka.common.MetricName;
import io.minikafka.common.metrics.ClientMetrics;
import io.minikafka.common.metrics.MetricGroup;
import io.minikafka.common.metrics.Sensor;
import java.util.EnumMap;
import java.util.Map;

/**
 * The metrics of a producer: those of the buffer and of the application's calls, and the {@link SenderMetrics}.
 *
 * <p>Threads: any.
 */
final class ProducerMetrics {
    /** Where the application's threads spend time. */
    enum Call {
        METADATA("metadata-wait", "waits for metadata"),
        FLUSH("flush", "flush"),
        INIT("txn-init", "initTransactions"),
        BEGIN("txn-begin", "beginTransaction"),
        SEND_OFFSETS("txn-send-offsets", "sendOffsetsToTransaction"),
        COMMIT("txn-commit", "commitTransaction"),
        ABORT("txn-abort", "abortTransaction");

        private final String prefix;
        /** For messages and descriptions. */
        final String text;

        Call(String prefix, String text) {
            this.prefix = prefix;
            this.text = text;
        }
    }

    final SenderMetrics sender;
    private final ClientMetrics client;
    private final MemoryPool memory;
    private final Map<Call, Sensor> callNanos = new EnumMap<>(Call.class);
    private final Sensor exhausted;

    ProducerMetrics(ClientMetrics client, MemoryPool memory) {
        this.client = client;
        this.memory = memory;
        this.sender = new SenderMetrics(client);
        this.exhausted = client.sensor();
        for (Call call : Call.values()) {
            callNanos.put(call, client.sensor());
        }
    }

    void register() {
        Sensor waitNanos = client.sensor();
        memory.onWaited(nanos -> waitNanos.record((double) nanos));
        MetricGroup group = client.group("producer-metrics")
                .add("buffer-total-bytes", "The value of buffer.memory", () -> (double) memory.limitBytes())
                .add("buffer-available-bytes", "Bytes of the buffer that are free", () -> (double) memory.unusedBytes())
                .add("waiting-threads", "Threads that wait for buffer memory", memory::waitingThreads)
                .add(
                        "bufferpool-wait-ratio",
                        "Fraction of time that threads waited for buffer memory",
                        () -> waitNanos.rate() / 1e9)
                .add("bufferpool-wait-time-ns-total", "Time spent in waits for buffer memory, in ns", waitNanos::total)
                .addSum("buffer-exhausted", "Records that failed because the buffer was full", exhausted);
        callNanos.forEach((call, nanos) ->
                group.add(call.prefix + "-time-ns-total", "Time spent in " + call.text + ", in ns", nanos::total));
        sender.addTo(group);
        group.register();
    }

    /** A call that began at this {@link System#nanoTime} has ended. */
    void spent(Call call, long startNanos) {
        callNanos.get(call).record((double) (System.nanoTime() - startNanos));
    }

    /** A record has failed before it was in a batch. */
    void recordFailed(Exception cause) {
        sender.recordFailed();
        if (cause instanceof BufferExhaustedException) {
            exhausted.record(1);
        }
    }

    Map<MetricName, Metric> view() {
        return client.view();
    }

    void close() {
        client.close();
    }
}

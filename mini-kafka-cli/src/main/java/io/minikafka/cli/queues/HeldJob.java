package io.minikafka.cli.queues;

import io.minikafka.common.error.BrokerException;
import io.minikafka.consumer.AcknowledgeType;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.ShareConsumer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A record that {@code queues work} holds, and its lock. */
final class HeldJob {
    private static final long MAX_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final ShareConsumer<byte[], byte[]> worker;
    private final ConsumerRecord<byte[], byte[]> record;
    private final long renewNanos;
    private long renewedNanos = System.nanoTime();

    HeldJob(ShareConsumer<byte[], byte[]> worker, ConsumerRecord<byte[], byte[]> record) {
        this.worker = worker;
        this.record = record;
        this.renewNanos =
                TimeUnit.MILLISECONDS.toNanos(worker.acquisitionLockTimeoutMs().orElseThrow()) / 3;
    }

    ConsumerRecord<byte[], byte[]> record() {
        return record;
    }

    String name() {
        return record.topicPartition() + " at offset " + record.offset();
    }

    int deliveryCount() {
        return record.deliveryCount().orElseThrow();
    }

    /** A wait that may occur a few times between two calls of {@link #renewIfDue}. */
    long stepNanos() {
        return Math.min(renewNanos / 4, MAX_STEP_NANOS);
    }

    /** Renews after each third of the lock. If the lock is lost, the job still runs to its end. */
    void renewIfDue() {
        long now = System.nanoTime();
        if (now - renewedNanos >= renewNanos) {
            renewedNanos = now;
            worker.acknowledge(record, AcknowledgeType.RENEW);
            worker.commitAsync();
        }
    }

    /** Returns why the broker has not confirmed the result, if it has not. */
    Optional<BrokerException> acknowledge(JobResult result, Duration timeout) {
        switch (result.type()) {
            case REJECT -> worker.reject(record, result.reason());
            case RELEASE -> worker.release(record, result.reason());
            default -> worker.acknowledge(record, result.type());
        }
        return worker.commitSync(timeout).values().stream()
                .flatMap(Optional::stream)
                .findFirst();
    }
}

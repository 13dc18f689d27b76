package io.minikafka.cli.records;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.Failures;
import io.minikafka.cli.records.RecordSource.Place;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.error.ErrorDetail;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/**
 * Sends lines as records without waiting for each one, counts those that were written, and keeps the first failure. A
 * {@link SendWindow} limits how many are in flight.
 *
 * <p>The first failure closes the producer. The records that are still buffered then have as much time as the failed one
 * had, counted from the same moment. So a command ends in time, however much is buffered.
 *
 * <p>Threads: the producer's thread and the caller's report failures. The lock guards them.
 */
final class SentRecords {
    /** About what a record needs in a batch besides its contents. */
    private static final int RECORD_OVERHEAD_BYTES = 8;

    private final MiniKafkaProducer<byte[], byte[]> producer;
    private final Duration timeout;
    private final boolean usesWindow;
    private final SendWindow window = new SendWindow();
    private final AtomicLong written = new AtomicLong();
    private final LongStream.Builder failedLines = LongStream.builder(); // guarded by this
    private volatile CliException failure; // written under the lock; null until a record fails
    private Place last; // null until a record is sent

    /**
     * @param timeout longest wait for the acknowledgement of a record
     * @param usesWindow false if the producer has other timeouts, with which a wait for the window could exceed {@code timeout}
     */
    SentRecords(MiniKafkaProducer<byte[], byte[]> producer, Duration timeout, boolean usesWindow) {
        this.producer = producer;
        this.timeout = timeout;
        this.usesWindow = usesWindow;
    }

    /** @param place named in the error if the record cannot be written */
    void send(ProducerRecord<byte[], byte[]> record, Place place) {
        send(record, place, 1);
    }

    /** Sends the record of a line to a further partition. */
    void sendCopy(ProducerRecord<byte[], byte[]> record, int partition, Place place) {
        send(
                new ProducerRecord<>(
                        record.topic(), partition, record.timestamp(), record.key(), record.value(), record.headers()),
                place,
                0);
    }

    private void send(ProducerRecord<byte[], byte[]> record, Place place, int lines) {
        last = place;
        long bytes = sizeOf(record);
        long sentNanos = System.nanoTime();
        try {
            producer.send(record, (metadata, exception) -> {
                if (exception == null) {
                    written.addAndGet(lines);
                    window.acknowledge(bytes);
                } else {
                    failed(place, sentNanos, exception);
                }
            });
        } catch (RuntimeException e) {
            failed(place, sentNanos, e);
        }
        if (usesWindow && window.isFullWith(bytes, sentNanos)) {
            flush();
        }
    }

    private static long sizeOf(ProducerRecord<byte[], byte[]> record) {
        long bytes = RECORD_OVERHEAD_BYTES + length(record.key()) + length(record.value());
        for (var header : record.headers()) {
            bytes += header.key().length() + length(header.value());
        }
        return bytes;
    }

    static long length(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    boolean hasFailed() {
        return failure != null;
    }

    long written() {
        return written.get();
    }

    /** Empty until a record is sent. */
    Optional<Place> last() {
        return Optional.ofNullable(last);
    }

    /** Waits until each record was written or has failed. */
    void flush() {
        producer.flush();
    }

    /**
     * Waits until each record was written or has failed.
     *
     * @param allRead whether there are no lines after those that were sent
     * @throws CliException the first failure, with the lines that were written and those that were not
     */
    void finish(boolean allRead) {
        producer.flush();
        CliException first = failure;
        if (first != null) {
            throw first.reworded(
                    first.getMessage() + "; " + Amount.count(written.get(), last.unit())
                            + " written, not acknowledged: " + unwritten().text(last.number(), !allRead),
                    first.next());
        }
    }

    /** Time in the buffer counts toward the timeout. */
    static String next(CliException told, long written) {
        return switch (ErrorDetail.SETTING.of(told).orElse("")) {
            case "delivery.timeout.ms" ->
                (written > 0 ? "under a quota or on a slow network, a longer --timeout prevents this; " : "")
                        + told.next();
            case "confluent.key.schema.validation" -> "--key-schema encodes keys in JSON with the schema of the topic";
            case "confluent.value.schema.validation" -> "--schema encodes values in JSON with the schema of the topic";
            default -> told.next();
        };
    }

    private synchronized UnwrittenLines unwritten() {
        return new UnwrittenLines(last.unit(), failedLines.build().distinct().toArray());
    }

    private void failed(Place place, long sentNanos, Exception exception) {
        synchronized (this) {
            failedLines.add(place.number());
            if (failure != null) {
                return;
            }
            CliException told = Failures.of(exception, AclOperation.WRITE);
            failure = told.reworded(place + ": " + told.getMessage(), next(told, written.get()));
        }
        Duration left = timeout.minusNanos(System.nanoTime() - sentNanos);
        producer.close(left.isNegative() ? Duration.ZERO : left);
    }
}

package io.minikafka.common.record;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;

/**
 * Validates a batch from a client before the broker stores it, and corrects a wrong maximum timestamp. It reads the
 * batch in place and creates no object for each record. It decompresses a compressed batch through a small window and
 * keeps nothing of the result.
 *
 * <p>CORRUPT_MESSAGE means that the bytes were damaged on the way, so a retry may succeed. If the CRC is right but the
 * content is not, the producer built an invalid batch. This is INVALID_RECORD, and a retry does not help.
 */
public final class BatchValidator {
    /** A client may set the codec and the transactional bit. Only the broker sets the other attributes. */
    private static final int CLIENT_ATTRIBUTES = RecordBatch.COMPRESSION_MASK | RecordBatch.TRANSACTIONAL_BIT;

    private BatchValidator() {}

    /**
     * Throws an exception if the broker must not store the batch.
     *
     * @param budget the limit for the decompressed records; above it the exception is MESSAGE_TOO_LARGE
     * @param rules checked for each record. Records that break a rule cause a {@link RecordErrorsException}
     * @throws BrokerException CORRUPT_MESSAGE, INVALID_RECORD, UNSUPPORTED_COMPRESSION_TYPE, MESSAGE_TOO_LARGE, or
     *     INVALID_TIMESTAMP if the batch claims log append time; the batch is unchanged
     */
    public static void validate(RecordBatch batch, InflateBudget budget, RecordRules rules) {
        checkCrc(batch);
        checkAttributes(batch);
        checkCount(batch);
        checkProducer(batch);
        checkRecords(batch, budget, rules);
    }

    private static void checkCrc(RecordBatch batch) {
        long computed = batch.computedCrc();
        if (batch.crc() != computed) {
            throw new BrokerException(
                    ErrorCode.CORRUPT_MESSAGE,
                    String.format(
                            "the batch of %d bytes has CRC 0x%08x, its content has 0x%08x",
                            batch.sizeInBytes(), batch.crc(), computed));
        }
    }

    private static void checkAttributes(RecordBatch batch) {
        batch.compression().requireSupported();
        if (batch.isControl()) {
            throw invalid("a client may not write control batches");
        }
        if (batch.timestampType() == TimestampType.LOG_APPEND_TIME) {
            throw new BrokerException(
                    ErrorCode.INVALID_TIMESTAMP, "a client may not set log append time: the broker does");
        }
        if ((batch.attributes() & ~CLIENT_ATTRIBUTES) != 0) {
            throw invalid(String.format(
                    "the batch has attributes 0x%04x, a client may set 0x%04x",
                    batch.attributes() & 0xFFFF, CLIENT_ATTRIBUTES));
        }
    }

    private static void checkCount(RecordBatch batch) {
        int count = batch.recordCount();
        if (count < 1) {
            throw invalid("the batch claims " + count + " records, must have at least 1");
        }
        if (batch.lastOffsetDelta() != count - 1) {
            throw invalid("the batch claims " + count + " records and a last offset delta of " + batch.lastOffsetDelta()
                    + ", must be " + (count - 1));
        }
    }

    private static void checkProducer(RecordBatch batch) {
        long id = batch.producerId();
        if (id < RecordBatch.NO_PRODUCER_ID) {
            throw invalid("the batch has producer id " + id + ", must be at least " + RecordBatch.NO_PRODUCER_ID);
        }
        if (batch.hasProducerId() && (batch.producerEpoch() < 0 || batch.baseSequence() < 0)) {
            throw invalid("the batch of producer " + id + " has epoch " + batch.producerEpoch() + " and base sequence "
                    + batch.baseSequence() + ", must not be negative");
        }
        if (batch.isTransactional() && !batch.hasProducerId()) {
            throw invalid("a transactional batch has no producer id");
        }
    }

    private static void checkRecords(RecordBatch batch, InflateBudget budget, RecordRules rules) {
        long maxTimestamp = Long.MIN_VALUE;
        UsualRecords usual = new UsualRecords(batch, rules);
        int others = 0;
        // The cursor checks that offset deltas increase and stay within 0 to count - 1, so they are consecutive.
        try (RecordCursor records = rules.cursor(batch, budget)) {
            while (records.nextAfter(usual)) {
                maxTimestamp = Math.max(maxTimestamp, records.timestamp());
                if (!rules.allow(records)) {
                    throw rules.refuse(records, usual.count() + others);
                }
                others++;
            }
        } catch (BrokerException e) {
            throw e.code() == ErrorCode.CORRUPT_MESSAGE
                    ? new BrokerException(ErrorCode.INVALID_RECORD, e.getMessage(), e)
                    : e;
        }
        maxTimestamp = Math.max(maxTimestamp, usual.maxTimestamp());
        if (maxTimestamp != batch.maxTimestamp()) {
            batch.setMaxTimestamp(maxTimestamp); // some Kafka clients do not set it
        }
    }

    private static BrokerException invalid(String message) {
        return new BrokerException(ErrorCode.INVALID_RECORD, message);
    }
}

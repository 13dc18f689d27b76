package io.minikafka.producer;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.RecordBatchBuilder;
import java.util.List;

/** Checks the size of records. Immutable. */
final class RecordSizes {
    private final int maxRequestSize;
    private final long bufferMemory;

    RecordSizes(ProducerConfig config) {
        this.maxRequestSize = config.maxRequestSize;
        this.bufferMemory = config.bufferMemory;
    }

    /**
     * Returns the size of a batch with this record alone, before compression.
     *
     * @throws BrokerException MESSAGE_TOO_LARGE naming the size and the limit that it exceeds
     */
    int check(String topic, int partition, byte[] key, byte[] value, List<Header> headers) {
        int bytes = RecordBatchBuilder.sizeUpperBound(key, value, headers);
        if (bytes > maxRequestSize || bytes > bufferMemory) {
            throw new BrokerException(
                            ErrorCode.MESSAGE_TOO_LARGE,
                            "a record for topic " + topic + (partition < 0 ? "" : " partition " + partition) + " takes "
                                    + bytes
                                    + " bytes (key "
                                    + sizeOf(key) + ", value " + sizeOf(value) + ", " + headers.size()
                                    + " headers); allowed: "
                                    + (bytes > maxRequestSize
                                            ? "max.request.size " + maxRequestSize + " (buffer.memory is "
                                                    + bufferMemory + ")"
                                            : "buffer.memory " + bufferMemory + " (max.request.size is "
                                                    + maxRequestSize + ")"))
                    .with(ErrorDetail.SETTING, bytes > maxRequestSize ? "max.request.size" : "buffer.memory");
        }
        return bytes;
    }

    private static String sizeOf(byte[] bytes) {
        return bytes == null ? "none" : Integer.toString(bytes.length);
    }
}

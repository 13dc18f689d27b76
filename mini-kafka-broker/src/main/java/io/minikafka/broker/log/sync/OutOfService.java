package io.minikafka.broker.log.sync;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.time.Instant;

/**
 * Why a partition is neither written nor read until its log is opened again. Either the disk reported that it could not sync
 * what was written: the operating system may have thrown that away, and count it as written the next time. Or something
 * else changed a segment that is in use.
 *
 * @param reason what happened to which file or folder, and what to do
 * @param durableOffset the records below it are on the disk
 * @param mayReopen whether a follower may recover the log without a restart. After a failed fsync, the disk needs a check first
 */
public record OutOfService(
        TopicPartition partition, Instant since, String reason, long durableOffset, boolean mayReopen) {

    public String message() {
        return partition + " is out of service since " + since + ": " + reason + ", then restart the broker";
    }

    BrokerException refusal() {
        return new BrokerException(ErrorCode.KAFKA_STORAGE_ERROR, message());
    }

    IOException asFailure() {
        return new IOException(message());
    }
}

package io.minikafka.broker.log.segment;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.nio.file.AccessDeniedException;

/** The errors with which a log answers its clients. */
public final class LogErrors {
    private LogErrors() {}

    public static BrokerException closed(TopicPartition partition) {
        return new BrokerException(ErrorCode.NOT_LEADER_OR_FOLLOWER, "the log of " + partition + " is closed");
    }

    public static BrokerException storageError(String what, IOException e) {
        // The message of that exception is only the file's name.
        String cause = e instanceof AccessDeniedException ? "the broker's user has no permission for " : "";
        return new BrokerException(ErrorCode.KAFKA_STORAGE_ERROR, what + ": " + cause + e.getMessage(), e);
    }
}

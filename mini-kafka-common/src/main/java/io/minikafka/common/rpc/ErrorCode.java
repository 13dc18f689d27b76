package io.minikafka.common.rpc;

/**
 * The error codes under their former name. This list does not grow: a newer code reads as {@link
 * #UNKNOWN_SERVER_ERROR}.
 *
 * @deprecated use {@link io.minikafka.common.error.ErrorCode}
 */
@Deprecated
public enum ErrorCode {
    PARSE_ERROR,
    INVALID_REQUEST,
    METHOD_NOT_FOUND,
    INVALID_PARAMS,
    INTERNAL_ERROR,
    UNKNOWN_SERVER_ERROR,
    OFFSET_OUT_OF_RANGE,
    CORRUPT_MESSAGE,
    UNKNOWN_TOPIC_OR_PARTITION,
    LEADER_NOT_AVAILABLE,
    NOT_LEADER_OR_FOLLOWER,
    REQUEST_TIMED_OUT,
    MESSAGE_TOO_LARGE,
    OFFSET_METADATA_TOO_LARGE,
    NETWORK_EXCEPTION,
    COORDINATOR_LOAD_IN_PROGRESS,
    COORDINATOR_NOT_AVAILABLE,
    NOT_COORDINATOR,
    INVALID_TOPIC_EXCEPTION,
    RECORD_LIST_TOO_LARGE,
    INVALID_REQUIRED_ACKS,
    INVALID_GROUP_ID,
    UNKNOWN_MEMBER_ID,
    INVALID_SESSION_TIMEOUT,
    INVALID_COMMIT_OFFSET_SIZE,
    INVALID_TIMESTAMP,
    TOPIC_ALREADY_EXISTS,
    INVALID_PARTITIONS,
    INVALID_REPLICATION_FACTOR,
    INVALID_CONFIG,
    UNSUPPORTED_FOR_MESSAGE_FORMAT,
    OUT_OF_ORDER_SEQUENCE_NUMBER,
    DUPLICATE_SEQUENCE_NUMBER,
    INVALID_PRODUCER_EPOCH,
    KAFKA_STORAGE_ERROR,
    UNKNOWN_PRODUCER_ID,
    NON_EMPTY_GROUP,
    GROUP_ID_NOT_FOUND,
    UNSUPPORTED_COMPRESSION_TYPE,
    GROUP_MAX_SIZE_REACHED,
    FENCED_INSTANCE_ID,
    INVALID_RECORD,
    THROTTLING_QUOTA_EXCEEDED,
    UNKNOWN_TOPIC_ID,
    INCONSISTENT_TOPIC_ID,
    FENCED_MEMBER_EPOCH,
    UNRELEASED_INSTANCE_ID,
    UNSUPPORTED_ASSIGNOR,
    STALE_MEMBER_EPOCH;

    /**
     * What a client should do next.
     *
     * @deprecated use {@link io.minikafka.common.error.ErrorCode.Retry}
     */
    @Deprecated
    public enum Retry {
        NEVER,
        AFTER_BACKOFF,
        AFTER_METADATA
    }

    final io.minikafka.common.error.ErrorCode current = io.minikafka.common.error.ErrorCode.valueOf(name());

    public int number() {
        return current.number();
    }

    public Retry retry() {
        return Retry.valueOf(current.retry().name());
    }

    public boolean retriable() {
        return current.retriable();
    }

    /** The code with this number, or {@link #UNKNOWN_SERVER_ERROR}. */
    public static ErrorCode of(int number) {
        for (ErrorCode code : values()) {
            if (code.number() == number) {
                return code;
            }
        }
        return UNKNOWN_SERVER_ERROR;
    }
}

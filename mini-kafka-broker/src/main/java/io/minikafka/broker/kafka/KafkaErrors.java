package io.minikafka.broker.kafka;

import io.minikafka.common.error.ErrorCode;

/** Error codes as Kafka's clients know them. */
public final class KafkaErrors {
    public static final short NONE = 0;

    private KafkaErrors() {}

    /** The broker's codes have Kafka's numbers, but for those of JSON-RPC. */
    public static short code(ErrorCode error) {
        return switch (error) {
            case INTERNAL_ERROR -> (short) ErrorCode.UNKNOWN_SERVER_ERROR.number();
            case PARSE_ERROR, INVALID_REQUEST, METHOD_NOT_FOUND, INVALID_PARAMS ->
                (short) ErrorCode.KAFKA_INVALID_REQUEST.number();
            default -> (short) error.number();
        };
    }
}

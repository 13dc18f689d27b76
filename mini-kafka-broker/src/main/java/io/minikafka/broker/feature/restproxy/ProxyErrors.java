package io.minikafka.broker.feature.restproxy;

import io.minikafka.broker.http.HttpRefusal;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.util.Optional;

/** Refusals with the error codes of Confluent's REST Proxy. The first three digits of a code are the HTTP status. */
final class ProxyErrors {

    static final int PARTITION_NOT_FOUND = 40402;

    private static final int KAFKA_BAD_REQUEST = 40002;
    private static final int NOT_AUTHORIZED = 40301;
    private static final int TOPIC_NOT_FOUND = 40401;
    private static final int KAFKA_ERROR = 50002;
    private static final int RETRIABLE_KAFKA_ERROR = 50003;

    private ProxyErrors() {}

    /** Refuses the whole request because of the error of a method. */
    static HttpRefusal of(RpcError error) {
        int code = error.code == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION ? TOPIC_NOT_FOUND : codeOfResponse(error);
        return HttpRefusal.ofCode(code, error.message);
    }

    /** The code that decides the status. What the broker refuses because of the request's content is an error of the client. */
    static int codeOfResponse(RpcError error) {
        return switch (error.code) {
            case INVALID_RECORD,
                    INVALID_TIMESTAMP,
                    MESSAGE_TOO_LARGE,
                    RECORD_LIST_TOO_LARGE,
                    INVALID_TOPIC_EXCEPTION,
                    POLICY_VIOLATION,
                    KAFKA_INVALID_REQUEST,
                    INVALID_PARAMS -> KAFKA_BAD_REQUEST;
            default -> codeOfRecord(error);
        };
    }

    /** The code of a record that was not written. Clients of Confluent's proxy know no others there. */
    static int codeOfRecord(RpcError error) {
        return switch (error.code) {
            case TOPIC_AUTHORIZATION_FAILED, CLUSTER_AUTHORIZATION_FAILED -> NOT_AUTHORIZED;
            default -> error.code.retriable() ? RETRIABLE_KAFKA_ERROR : KAFKA_ERROR;
        };
    }

    static void requireNone(Optional<RpcError> error) {
        if (error.isPresent()) {
            throw of(error.get());
        }
    }
}

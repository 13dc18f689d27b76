package io.minikafka.common.rpc;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;

/** A well-framed message that is no request; the connection stays usable. */
public final class MalformedRequestException extends BrokerException {
    private static final long serialVersionUID = 1L;

    private final transient RpcId id;

    public MalformedRequestException(RpcId id, ErrorCode code, String message) {
        super(code, message);
        this.id = id;
    }

    /** What the error is answered with: the request's id as far as it could be read, else null. */
    public RpcId id() {
        return id;
    }
}

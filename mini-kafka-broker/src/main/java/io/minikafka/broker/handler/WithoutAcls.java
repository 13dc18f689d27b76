package io.minikafka.broker.handler;

import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;

/** The methods about ACLs, in a broker that does not ask them. As in Apache Kafka, nobody can add one that has no effect. */
public final class WithoutAcls implements HandlerSet {
    @Override
    public void addTo(Dispatcher dispatcher) {
        for (ApiMethod method : List.of(
                ApiMethod.DESCRIBE_ACLS,
                ApiMethod.CREATE_ACLS,
                ApiMethod.DELETE_ACLS,
                ApiMethod.EXPLAIN_ACCESS,
                ApiMethod.DESCRIBE_REFUSALS)) {
            dispatcher.with(method, (request, exchange) -> {
                throw BrokerException.ofElement(
                        ErrorCode.SECURITY_DISABLED,
                        "this broker has no ACLs: whoever reaches it may do everything; it has them if it starts with"
                                + " --secure or authorization=acl");
            });
        }
    }
}

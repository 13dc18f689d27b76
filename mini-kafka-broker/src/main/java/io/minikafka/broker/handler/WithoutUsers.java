package io.minikafka.broker.handler;

import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.DescribeUsers;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;

/** The methods about users, in a broker without logins: there are none, and nobody can prepare one for later. */
public final class WithoutUsers implements HandlerSet {
    @Override
    public void addTo(Dispatcher dispatcher) {
        Handler<DescribeUsers.Request, DescribeUsers.Result> none =
                (request, exchange) -> exchange.reply(new DescribeUsers.Result(List.of()));
        dispatcher.with(ApiMethod.DESCRIBE_USERS, none);
        for (ApiMethod change : List.of(
                ApiMethod.CREATE_USER,
                ApiMethod.CHANGE_PASSWORD,
                ApiMethod.DELETE_USER,
                ApiMethod.CREATE_TOKEN,
                ApiMethod.DELETE_TOKEN,
                ApiMethod.ALTER_SCRAM_CREDENTIALS)) {
            dispatcher.with(change, (request, exchange) -> {
                throw BrokerException.ofElement(
                        ErrorCode.SECURITY_DISABLED,
                        "this broker has no users; it has them if it starts with --secure");
            });
        }
    }
}

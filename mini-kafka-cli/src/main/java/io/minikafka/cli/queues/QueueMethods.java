package io.minikafka.cli.queues;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.api.CountDeadLetters;
import io.minikafka.common.api.Settlement;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcCall;
import java.util.List;

/** Calls the broker's methods for queues. */
final class QueueMethods {
    private QueueMethods() {}

    /** Reports a parameter that the rules refuse as a wrong command line. */
    static void checkUsage(Runnable check) {
        try {
            check.run();
        } catch (BrokerException e) {
            throw e.code() == ErrorCode.INVALID_PARAMS ? usage(e) : e;
        }
    }

    private static CliException usage(BrokerException refusal) {
        return new CliException(ExitCode.USAGE, refusal.getMessage(), "", refusal);
    }

    static CountDeadLetters.Group countDeadLetters(Session session, String groupId) {
        return call(session, new CountDeadLetters.Request(List.of(groupId)), () -> {})
                .groups
                .get(0);
    }

    /**
     * Repeats the request while leaders and coordinators move.
     *
     * @param onUncertainty runs if it is repeated after an attempt that may have succeeded
     */
    static <R> R call(Session session, RpcCall<R> request, Runnable onUncertainty) {
        try {
            return session.retrying(() -> session.call(request), code -> {
                if (Settlement.isPassing(code)) {
                    onUncertainty.run();
                }
                return Settlement.isPassing(code);
            });
        } catch (CliException e) {
            throw e.getCause() instanceof BrokerException refusal && refusal.code() == ErrorCode.INVALID_PARAMS
                    ? usage(refusal)
                    : e;
        }
    }
}

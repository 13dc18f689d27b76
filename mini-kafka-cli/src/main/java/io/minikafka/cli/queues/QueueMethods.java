package io.minikafka.cli.queues;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.CountDeadLetters;
import io.minikafka.common.api.CreateQueue;
import io.minikafka.common.api.SettleDeadLetters;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.queue.LetterCounts;
import io.minikafka.common.queue.QueueCalls;
import io.minikafka.common.queue.QueueCreation;
import io.minikafka.common.queue.Retries;
import io.minikafka.common.queue.SettlementStep;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Calls the broker's methods for queues. If the broker is too old for them, the same rules run in this process. */
final class QueueMethods implements AutoCloseable {
    private final Session session;
    private final ClientCalls ownCalls;
    private boolean isBrokerTooOld;

    QueueMethods(Session session, CommonOptions common) {
        this(session, common.adminSettings());
    }

    private QueueMethods(Session session, Map<String, String> settings) {
        this.session = session;
        this.ownCalls = new ClientCalls(session, settings);
    }

    static CreateQueue.Result create(Session session, CreateQueue.Request request) {
        try (QueueMethods methods = new QueueMethods(session, Map.of())) { // it reads no records
            return methods.call(
                    request, calls -> new QueueCreation(calls).create(request, System.currentTimeMillis()), () -> {});
        }
    }

    CountDeadLetters.Group count(String groupId) {
        CountDeadLetters.Request request = new CountDeadLetters.Request(List.of(groupId));
        return call(request, calls -> new LetterCounts().count(calls, request), () -> {})
                .groups
                .get(0);
    }

    /** @param onUncertainty runs if the step is repeated after an attempt that may have succeeded */
    SettleDeadLetters.Result settle(SettleDeadLetters.Request request, Runnable onUncertainty) {
        return call(request, calls -> SettlementStep.run(calls, request, System.currentTimeMillis()), onUncertainty);
    }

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

    private <R extends ApiMessage> R call(
            ApiRequest<R> request, Function<QueueCalls, R> rules, Runnable onUncertainty) {
        try {
            return session.retrying(() -> {
                try {
                    return callOnce(request, rules);
                } catch (BrokerException e) {
                    if (!Retries.isPassing(e.code())) {
                        throw e; // only a CliException is retried
                    }
                    onUncertainty.run();
                    throw session.failure(e);
                }
            });
        } catch (BrokerException e) {
            throw e.code() == ErrorCode.INVALID_PARAMS ? usage(e) : session.failure(e);
        }
    }

    private <R extends ApiMessage> R callOnce(ApiRequest<R> request, Function<QueueCalls, R> rules) {
        if (!isBrokerTooOld) {
            try {
                return ownCalls.call(request);
            } catch (BrokerException e) {
                if (e.code() != ErrorCode.METHOD_NOT_FOUND) {
                    throw e;
                }
                isBrokerTooOld = true;
            }
        }
        return rules.apply(ownCalls);
    }

    @Override
    public void close() {
        ownCalls.close();
    }
}

package io.minikafka.broker.request;

import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Audit;
import io.minikafka.common.api.AlterScramCredentials;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.ChangePassword;
import io.minikafka.common.api.CreateUser;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Writes the requests that change something other than records to the audit log, with their results. */
public final class ChangeAudit {
    /** What the log shows of each request: all but secrets. */
    private static final Map<ApiMethod, Function<ApiRequest<?>, Json.Writer>> SHOWN = new EnumMap<>(ApiMethod.class);

    static {
        for (ApiMethod method : List.of(
                ApiMethod.CREATE_TOPICS,
                ApiMethod.DELETE_TOPICS,
                ApiMethod.CREATE_PARTITIONS,
                ApiMethod.DELETE_RECORDS,
                ApiMethod.ALTER_CONFIGS,
                ApiMethod.DELETE_GROUPS,
                ApiMethod.ALTER_OFFSETS,
                ApiMethod.ABORT_TRANSACTION,
                ApiMethod.ELECT_LEADERS,
                ApiMethod.REASSIGN_PARTITIONS,
                ApiMethod.REMOVE_BROKER,
                ApiMethod.DELETE_USER,
                ApiMethod.CREATE_TOKEN,
                ApiMethod.DELETE_TOKEN,
                ApiMethod.CREATE_ACLS,
                ApiMethod.DELETE_ACLS,
                ApiMethod.ALTER_QUOTAS)) {
            SHOWN.put(method, request -> request);
        }
        SHOWN.put(ApiMethod.CREATE_USER, request -> {
            CreateUser.Request user = (CreateUser.Request) request;
            return new CreateUser.Request(user.name, user.admin, user.grants, Optional.empty());
        });
        SHOWN.put(ApiMethod.CHANGE_PASSWORD, request -> users(List.of(((ChangePassword.Request) request).user)));
        SHOWN.put(
                ApiMethod.ALTER_SCRAM_CREDENTIALS,
                request -> users(((AlterScramCredentials.Request) request)
                        .users.stream().map(user -> user.name).toList()));
    }

    private final Audit audit;

    public ChangeAudit(Audit audit) {
        this.audit = audit;
    }

    /** The methods of JSON-RPC that are audited. */
    public static Set<ApiMethod> methods() {
        return Collections.unmodifiableSet(SHOWN.keySet());
    }

    private static Json.Writer users(List<String> names) {
        return out -> {
            out.writeStartObject();
            out.writeArrayFieldStart("users");
            for (String name : names) {
                out.writeString(name);
            }
            out.writeEndArray();
            out.writeEndObject();
        };
    }

    /** The exchange with which {@code request} is to be served. */
    <R extends ApiMessage> Exchange<R> watch(ApiRequest<?> request, Exchange<R> exchange) {
        Function<ApiRequest<?>, Json.Writer> shown = SHOWN.get(request.method());
        if (shown == null) {
            return exchange;
        }
        Change change =
                new Change(audit, exchange.client().access(), request.method().wireName(), shown.apply(request));
        return exchange.answeredTo(new Responder<>() {
            @Override
            public Optional<ErrorCode> result(R result, List<LogRegion> regions) {
                change.ended(result);
                exchange.reply(result, regions);
                return Optional.empty();
            }

            @Override
            public void error(BrokerException failure) {
                change.failed(failure);
                exchange.fail(failure);
            }

            @Override
            public void none() {
                change.write(Optional.empty(), true);
                exchange.abandon();
            }
        });
    }

    /** Completes as {@code outcome} does, when the line is written. */
    <R extends ApiMessage> CompletableFuture<R> watch(
            Access access, String event, Json.Writer shown, CompletableFuture<R> outcome) {
        Change change = new Change(audit, access, event, shown);
        return outcome.whenComplete((result, failure) -> {
            if (failure == null) {
                change.ended(result);
            } else {
                change.failed(BrokerException.of(failure));
            }
        });
    }

    /** One change that a client has asked for. */
    private record Change(Audit audit, Access access, String event, Json.Writer shown) {
        void ended(ApiMessage result) {
            write(result.firstError(), !result.allFailed());
        }

        void failed(BrokerException failure) {
            write(Optional.of(failure.code()), failure.code() == ErrorCode.REQUEST_TIMED_OUT);
        }

        void write(Optional<ErrorCode> error, boolean mayHaveChanged) {
            if (mayHaveChanged) {
                audit.changed(access, event, shown, error);
            } else {
                audit.changedNothing(access, event, shown, error.orElseThrow());
            }
        }
    }
}

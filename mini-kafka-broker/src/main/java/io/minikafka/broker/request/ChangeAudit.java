package io.minikafka.broker.request;

import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Audit;
import io.minikafka.common.api.AlterMirror;
import io.minikafka.common.api.AlterScramCredentials;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.ChangePassword;
import io.minikafka.common.api.ChangeSchemas;
import io.minikafka.common.api.CreateMirror;
import io.minikafka.common.api.CreateUser;
import io.minikafka.common.api.RegisterSchema;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Writes the requests that change something other than records to the audit log, with their results. */
public record ChangeAudit(Audit audit) {
    /** What the log shows of a request that holds secrets. */
    private static Json.Writer redacted(ApiRequest<?> request) {
        return switch (request) {
            case CreateUser.Request user ->
                new CreateUser.Request(user.name, user.admin, user.grants, Optional.empty());
            case ChangePassword.Request change -> users(List.of(change.user));
            case AlterScramCredentials.Request alter ->
                users(alter.users.stream().map(user -> user.name).toList());
            case CreateMirror.Request mirror ->
                new CreateMirror.Request(
                        mirror.name,
                        withoutLogin(mirror.source),
                        hidden(mirror.sourceConfig),
                        mirror.topicPattern,
                        mirror.sinceMs,
                        mirror.bytesPerSecond,
                        withoutLogin(mirror.schemasFrom),
                        mirror.acls);
            case AlterMirror.Request alter -> alter.withSourceConfig(alter.sourceConfig.map(ChangeAudit::hidden));
            default -> throw new IllegalStateException("no redacted form of " + request.method());
        };
    }

    /** Only says whether there is a config: in a file with a broken line, even a key can be a part of a secret. */
    private static Map<String, String> hidden(Map<String, String> config) {
        return config.isEmpty() ? config : Map.of("[hidden]", "[hidden]");
    }

    /** An address with a password is refused, but the refusal is audited. */
    private static String withoutLogin(String address) {
        return address.contains("@") ? "[hidden]" + address.substring(address.lastIndexOf('@')) : address;
    }

    private static Json.Writer users(List<String> names) {
        return JsonObject.EMPTY.with("users", names);
    }

    /** The exchange with which {@code request} is to be served. */
    <R extends ApiMessage> Exchange<R> watch(ApiRequest<?> request, Exchange<R> exchange) {
        MethodPolicy policy = MethodPolicy.of(request.method());
        if (!policy.isAudited()) {
            return exchange;
        }
        Json.Writer shown = policy.effect() == MethodPolicy.Effect.REDACTED ? redacted(request) : request;
        Change change =
                new Change(audit, exchange.client().access(), request.method().wireName(), shown);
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
            if (shown instanceof ChangeSchemas.Request asked && result instanceof ChangeSchemas.Result taken) {
                Json.Writer steps = new ChangeSchemas.Request(asked.steps.subList(0, taken.steps.size()));
                audit.changed(access, event, steps, Optional.empty());
            } else if (!(result instanceof RegisterSchema.Result registered && registered.version.existed())) {
                // Each producer registers its schema, and a reader may do that without end.
                write(result.firstError(), !result.allFailed());
            }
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

package io.minikafka.broker.feature.loss;

import io.minikafka.broker.cluster.forward.Brokers;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Forwarding;
import io.minikafka.broker.security.AffectedUsers;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.CheckAccessChange;
import io.minikafka.common.rpc.Futures;
import io.minikafka.common.rpc.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Serves {@code checkAccessChange} with the connections of all brokers. Only this broker knows the caller's login, and so its risks. */
record AccessChangeOfCluster(Brokers brokers, JsonObject params, boolean allowsWithoutAcls)
        implements Forwarding.Forwarded {
    @Override
    public CompletableFuture<CheckAccessChange.Result> ask(Client client, Runnable waits) {
        CheckAccessChange.Request request =
                (CheckAccessChange.Request) ApiMethod.CHECK_ACCESS_CHANGE.readRequest(params);
        return brokers.ask(client, brokers.self(), request.method(), params)
                .thenApply(request::readResult)
                .thenCompose(own -> withOthers(
                        own,
                        mayTakeAccess(request)
                                ? brokers.askOthers(
                                        client,
                                        new CheckAccessChange.Request(
                                                request.createAcls,
                                                request.deleteAcls,
                                                request.deleteUsers,
                                                request.deleteTokens))
                                : Map.of()));
    }

    /** With {@code allow.everyone.if.no.acl.found}, the first ACL of a resource takes it from all others. */
    private boolean mayTakeAccess(CheckAccessChange.Request change) {
        return !change.deleteUsers.isEmpty()
                || change.deleteAcls.stream().anyMatch(acl -> acl.permission == AclPermission.ALLOW)
                || change.createAcls.stream()
                        .anyMatch(acl -> allowsWithoutAcls || acl.permission == AclPermission.DENY);
    }

    private static CompletableFuture<CheckAccessChange.Result> withOthers(
            CheckAccessChange.Result own, Map<Integer, CompletableFuture<CheckAccessChange.Result>> others) {
        Map<Integer, CompletableFuture<Optional<List<CheckAccessChange.Affected>>>> parts = new TreeMap<>();
        others.forEach((id, answer) ->
                parts.put(id, answer.handle((part, failure) -> failure == null ? part.affected : Optional.empty())));
        return Futures.allOf(parts.values()).thenApply(done -> {
            List<CheckAccessChange.Affected> all = new ArrayList<>(own.affected.orElseThrow());
            List<String> missing = new ArrayList<>();
            parts.forEach((id, part) -> part.join()
                    .ifPresentOrElse(
                            all::addAll,
                            () -> missing.add("broker " + id + " does not say which of its clients lose access")));
            return AffectedUsers.result(own.risks, all, missing)
                    .withGrants(own.grants)
                    .withLost(own.lost)
                    .withAcls(own.acls);
        });
    }
}

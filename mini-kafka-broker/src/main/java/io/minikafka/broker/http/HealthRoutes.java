package io.minikafka.broker.http;

import io.minikafka.broker.request.Client;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.rpc.JsonObject;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * {@code /health/live}, which always succeeds, and {@code /health/ready}, {@code /health/in-sync} and {@code /health/can-stop},
 * which list the problems of the broker.
 *
 * @param logins empty if nobody can log in
 * @param hidden what a stranger reads in place of the problems
 */
record HealthRoutes(Readiness readiness, SameOrigin sameOrigin, Optional<HttpLogins> logins, List<String> hidden) {
    /** For those who may not know the problems, which have the names of topics. */
    static final List<String> HIDDEN = List.of(
            "the broker's log says why; this page does so under the broker's own address, to users who may describe"
                    + " the cluster");

    void live(HttpCall call) {
        call.answer(HttpAnswer.text(HttpResponseStatus.OK, HttpAnswer.JSON, "{\"status\":\"live\"}"));
    }

    void ready(HttpCall call) {
        report(call, "ready", problems(call));
    }

    void inSync(HttpCall call) {
        List<String> problems = problems(call);
        report(call, "in sync", problems.isEmpty() ? readiness.syncProblems() : problems);
    }

    void canStop(HttpCall call) {
        report(call, "safe to stop", readiness.stopProblems(flag(call, "ignoreUnavoidable")));
    }

    private List<String> problems(HttpCall call) {
        return flag(call, "ignoreController") ? readiness.problemsIgnoringController() : readiness.problems();
    }

    private static boolean flag(HttpCall call, String name) {
        String value = String.join(",", call.query().getOrDefault(name, List.of("false")));
        if (!value.equals("true") && !value.equals("false")) {
            throw HttpRefusal.badRequest(name + " is \"" + value + "\"; allowed: true or false");
        }
        return Boolean.parseBoolean(value);
    }

    private void report(HttpCall call, String status, List<String> problems) {
        if (problems.isEmpty()) {
            call.answer(HttpAnswer.text(HttpResponseStatus.OK, HttpAnswer.JSON, "{\"status\":\"" + status + "\"}"));
        } else {
            mayKnow(call)
                    .thenAccept(known -> call.answerWith(() -> failed("not " + status, known ? problems : hidden)));
        }
    }

    /** A stranger gets an answer, too: he only learns less. */
    private CompletableFuture<Boolean> mayKnow(HttpCall call) {
        Client client = call.newClient();
        try {
            sameOrigin.check(call, Route.Senders.MONITORING);
            if (!client.mustLogIn()) {
                return CompletableFuture.completedFuture(client.access().allowsCluster(AclOperation.DESCRIBE));
            }
            if (logins.isEmpty()) {
                return CompletableFuture.completedFuture(false);
            }
            return logins.get()
                    .senderOf(call)
                    .handle((sender, failure) ->
                            failure == null && sender.access().allowsCluster(AclOperation.DESCRIBE));
        } catch (HttpRefusal e) {
            return CompletableFuture.completedFuture(false);
        }
    }

    private static HttpAnswer failed(String status, List<String> problems) {
        JsonObject body = JsonObject.EMPTY.with("status", status).with("problems", problems);
        return HttpAnswer.json(HttpResponseStatus.SERVICE_UNAVAILABLE, body);
    }
}

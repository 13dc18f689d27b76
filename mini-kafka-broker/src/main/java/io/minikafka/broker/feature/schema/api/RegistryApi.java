package io.minikafka.broker.feature.schema.api;

import io.minikafka.broker.http.HttpAnswer;
import io.minikafka.broker.http.HttpApi;
import io.minikafka.broker.http.HttpCall;
import io.minikafka.broker.http.HttpRefusal;
import io.minikafka.broker.http.Route;
import io.minikafka.broker.rpc.JsonRpc;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.Set;

/** Recognizes requests to the REST API of Confluent's Schema Registry. {@link RegistryRoutes} serves them. */
public final class RegistryApi implements HttpApi {

    static final String CONTENT_TYPE = "application/vnd.schemaregistry.v1+json";

    /** The first segments of the schema registry's paths. It has no associations, but its clients read the 404 that says so. */
    private static final Set<String> PATHS =
            Set.of("subjects", "schemas", "compatibility", "config", "mode", "contexts", "associations", "v1");

    @Override
    public boolean serves(HttpCall call) {
        String path = call.rawPath();
        if (path.equals("/")) { // the console has this path, too
            return call.head().headers().get(HttpHeaderNames.ACCEPT, "").contains("application/vnd.schemaregistry");
        }
        int slash = path.indexOf('/', 1);
        return PATHS.contains(path.substring(1, slash < 0 ? path.length() : slash));
    }

    @Override
    public Route route(JsonRpc rpc, HttpCall call) {
        return RegistryRoutes.route(rpc, call);
    }

    @Override
    public HttpAnswer refusal(HttpRefusal why) {
        return why.answerWithErrorCode(CONTENT_TYPE);
    }
}

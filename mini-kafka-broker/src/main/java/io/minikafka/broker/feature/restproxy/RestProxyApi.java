package io.minikafka.broker.feature.restproxy;

import io.minikafka.broker.http.HttpAnswer;
import io.minikafka.broker.http.HttpApi;
import io.minikafka.broker.http.HttpCall;
import io.minikafka.broker.http.HttpRefusal;
import io.minikafka.broker.http.Route;
import io.minikafka.broker.rpc.JsonRpc;
import java.util.regex.Pattern;

/** Recognizes requests to the API of Confluent's REST Proxy. {@link RestProxyOverHttp} serves them. */
final class RestProxyApi implements HttpApi {

    static final String CONTENT_TYPE = "application/vnd.kafka.v2+json";

    /** The paths of Confluent's REST Proxy. They do not include {@code /topics/{topic}/stream}. */
    private static final Pattern PATHS =
            Pattern.compile("/topics(/[^/]+(/partitions(/.*)?)?)?/?|/(brokers|consumers|v3)(/.*)?");

    @Override
    public boolean serves(HttpCall call) {
        return PATHS.matcher(call.rawPath()).matches();
    }

    @Override
    public Route route(JsonRpc rpc, HttpCall call) {
        return RestProxyOverHttp.route(rpc, call);
    }

    @Override
    public HttpAnswer refusal(HttpRefusal why) {
        return why.answerWithErrorCode(CONTENT_TYPE);
    }
}

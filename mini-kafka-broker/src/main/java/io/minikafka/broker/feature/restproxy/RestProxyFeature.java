package io.minikafka.broker.feature.restproxy;

import io.minikafka.broker.feature.Feature;
import io.minikafka.broker.http.HttpApi;
import java.util.Optional;

/** Adds the REST Proxy API. It has no state, because it only translates requests to JSON-RPC methods. */
public final class RestProxyFeature implements Feature {

    @Override
    public Optional<HttpApi> httpApi() {
        return Optional.of(new RestProxyApi());
    }
}

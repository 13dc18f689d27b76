package io.minikafka.broker.http;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the route of a request. The first row whose path matches decides, with the other methods of that path. Immutable. */
public final class Router {
    private static final String APICURIO =
            "Mini Kafka does not serve Apicurio's API at /apis/registry. Its registry has Confluent's API:"
                    + " use Confluent's serializers or Mini Kafka's, with the broker's address as schema.registry.url";

    private final List<Route> routes;
    private final List<HttpApi> apis;
    private final BiFunction<HttpApi, HttpCall, Route> apiRoutes;
    private final SameOrigin sameOrigin;
    private final Optional<HttpLogins> logins;

    /**
     * @param apis the REST APIs of features, which take precedence over {@code routes}
     * @param apiRoutes finds the route of a call that one of those serves
     * @param logins empty if the broker has none
     */
    Router(
            List<Route> routes,
            List<HttpApi> apis,
            BiFunction<HttpApi, HttpCall, Route> apiRoutes,
            SameOrigin sameOrigin,
            Optional<HttpLogins> logins) {
        this.apis = List.copyOf(apis);
        this.apiRoutes = apiRoutes;
        this.routes = List.copyOf(routes);
        this.sameOrigin = sameOrigin;
        this.logins = logins;
    }

    /** Empty if the broker has none. */
    Optional<HttpLogins> logins() {
        return logins;
    }

    Optional<HttpApi> apiOf(HttpCall call) {
        return apis.stream().filter(api -> api.serves(call)).findFirst();
    }

    List<Route> routes() {
        return routes;
    }

    /**
     * Finds the route of a call and whether its sender is allowed.
     *
     * @throws HttpRefusal 404, 405, or a refusal of {@link SameOrigin}
     */
    RouteMatch route(HttpCall call) {
        Optional<HttpApi> api = apiOf(call);
        if (api.isPresent()) {
            sameOrigin.check(call, Route.Senders.SAME_ORIGIN);
            return new RouteMatch(apiRoutes.apply(api.get(), call), "");
        }
        String path = call.path();
        List<Route> ofPath = ofPath(path);
        Route.Senders allowed =
                ofPath.isEmpty() ? Route.Senders.SAME_ORIGIN : ofPath.get(0).senders();
        if (allowed != Route.Senders.ANYONE) {
            sameOrigin.check(call, allowed); // before a stranger learns which paths exist
        }
        if (path.startsWith("/apis/registry/")) {
            throw new HttpRefusal(HttpResponseStatus.NOT_FOUND, APICURIO);
        }
        Route route = byMethod(call, ofPath);
        return new RouteMatch(route, route.match(path).orElseThrow());
    }

    /** Returns the route for the method of the call. Refuses with 404 if there are no routes, and with 405 if none takes the method. */
    public static Route byMethod(HttpCall call, List<Route> ofPath) {
        if (ofPath.isEmpty()) {
            throw HttpRefusal.notFound(call.path());
        }
        HttpMethod method = call.head().method();
        return ofPath.stream()
                .filter(each -> each.takes(method))
                .findFirst()
                .orElseThrow(() -> wrongMethod(call.path(), method, ofPath));
    }

    private List<Route> ofPath(String path) {
        for (Route first : routes) {
            if (first.match(path).isPresent()) {
                return routes.stream().filter(first::isAtSamePath).toList();
            }
        }
        return List.of();
    }

    private static HttpRefusal wrongMethod(String path, HttpMethod method, List<Route> ofPath) {
        String allowed = ofPath.stream()
                .flatMap(route -> route.method().equals(HttpMethod.GET)
                        ? Stream.of("GET", "HEAD")
                        : Stream.of(route.method().name()))
                .collect(Collectors.joining(", "));
        return HttpRefusal.wrongMethod(method, path, allowed);
    }
}

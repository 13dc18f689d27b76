package io.minikafka.broker.http;

import io.netty.handler.codec.http.HttpMethod;
import java.util.Objects;
import java.util.Optional;

/**
 * One row of the routing table.
 *
 * @param prefix the path up to its variable part, or the whole path
 * @param suffix the path after its variable part, which has no slash. null without a variable part; "*" if the variable part is
 *     the rest of the path
 * @param needsLogin whether the sender has to log in, if the broker has logins
 */
public record Route(
        HttpMethod method, String prefix, String suffix, Senders senders, RouteHandler handler, boolean needsLogin) {
    private static final String REST = "*";

    /** Who may send the request. {@link SameOrigin} has the rules. */
    public enum Senders {
        /** Pages of this broker, and programs that call it by one of its names. */
        SAME_ORIGIN,
        /** The same, and programs that call it by any address or by any name without a dot. */
        MONITORING,
        /** Everybody who can reach the port: the answer is not sensitive. */
        ANYONE
    }

    /** The pattern is a path with at most one variable part: {@code {name}}, or {@code *} at the end. */
    public static Route get(String pattern, Senders senders, RouteHandler handler) {
        return of(HttpMethod.GET, pattern, senders, handler);
    }

    public static Route post(String pattern, Senders senders, RouteHandler handler) {
        return of(HttpMethod.POST, pattern, senders, handler);
    }

    public static Route of(HttpMethod method, String pattern, Senders senders, RouteHandler handler) {
        if (pattern.endsWith(REST)) {
            return new Route(method, pattern.substring(0, pattern.length() - 1), REST, senders, handler, true);
        }
        int brace = pattern.indexOf('{');
        return brace < 0
                ? new Route(method, pattern, null, senders, handler, true)
                : new Route(
                        method,
                        pattern.substring(0, brace),
                        pattern.substring(pattern.indexOf('}') + 1),
                        senders,
                        handler,
                        true);
    }

    /** The same route for those, too, who have not logged in. */
    Route withoutLogin() {
        return new Route(method, prefix, suffix, senders, handler, false);
    }

    /** Returns the variable part of {@code path}: "" if the route has none, empty if the path does not match. */
    Optional<String> match(String path) {
        if (suffix == null) {
            return path.equals(prefix) ? Optional.of("") : Optional.empty();
        }
        if (!path.startsWith(prefix)) {
            return Optional.empty();
        }
        String rest = path.substring(prefix.length());
        if (suffix.equals(REST)) {
            return Optional.of(rest);
        }
        int slash = rest.indexOf('/');
        return slash > 0 && rest.substring(slash).equals(suffix)
                ? Optional.of(rest.substring(0, slash))
                : Optional.empty();
    }

    /** Method and path, for people. */
    String shown() {
        String variable = suffix == null ? "" : suffix.equals(REST) ? REST : "{…}" + suffix;
        return method + " " + prefix + variable;
    }

    boolean isAtSamePath(Route other) {
        return prefix.equals(other.prefix) && Objects.equals(suffix, other.suffix);
    }

    /** A GET route also serves HEAD; the encoder leaves out the body. */
    boolean takes(HttpMethod asked) {
        return asked.equals(method) || (asked.equals(HttpMethod.HEAD) && method.equals(HttpMethod.GET));
    }
}

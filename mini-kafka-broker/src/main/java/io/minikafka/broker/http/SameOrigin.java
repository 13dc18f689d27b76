package io.minikafka.broker.http;

import io.minikafka.broker.network.Encryption;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Refuses requests that web pages of other sites send through a user's browser: the broker may have no logins, and with them,
 * browsers send the user's cookie by themselves. There are two attacks:
 *
 * <ul>
 *   <li>A page sends requests to this broker. The browser puts the site of the page into {@code Origin}.
 *   <li>DNS rebinding: the owner of a page changes the address of his domain to that of this broker, so that the browser takes
 *       both for the same site. {@code Host} then has his domain, which is no name of this broker.
 * </ul>
 */
public final class SameOrigin {
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");
    private static final String ANY = "*";

    private final Set<String> names;

    /** @param names further names of this broker, besides the address that the client reached and localhost; "*" for any */
    SameOrigin(List<String> names) {
        this.names = Set.copyOf(
                names.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList());
    }

    /** @throws HttpRefusal that names the header, its value and what is allowed */
    void check(HttpCall call, Route.Senders allowed) {
        Optional<String> authority =
                RequestTarget.authority(call.head().uri()).or(() -> call.header(HttpHeaderNames.HOST));
        if (authority.isEmpty() && !call.isHttp10()) {
            throw HttpRefusal.badRequest("there is no Host header; HTTP/1.1 requires one");
        }
        authority.ifPresent(host -> checkHost(host, call.channel(), allowed));
        call.header(HttpHeaderNames.ORIGIN)
                .ifPresent(origin -> checkOrigin(origin, authority.orElse(""), call.channel()));
        checkFetchSite(call);
    }

    private void checkHost(String authority, Channel channel, Route.Senders allowed) {
        String name = withoutPort(authority.toLowerCase(Locale.ROOT));
        if (isListed(name) || LOOPBACK.contains(name) || name.equals(reached(channel))) {
            return;
        }
        if (allowed == Route.Senders.MONITORING && cannotBeRebound(name)) {
            return;
        }
        throw new HttpRefusal(
                HttpResponseStatus.FORBIDDEN,
                "Host is \"" + HttpRefusal.shortened(authority) + "\"; allowed: localhost, the address of this broker,"
                        + " and the names in http.allowed.hosts. If this is a name of your broker, add it there: "
                        + "--set http.allowed.hosts=" + HttpRefusal.shortened(name));
    }

    /**
     * DNS rebinding needs a domain that an attacker owns. Nobody can own an IP address in that way, or a name without a dot, as
     * containers have it.
     */
    private static boolean cannotBeRebound(String name) {
        boolean bracketed = name.startsWith("[") && name.endsWith("]");
        return bracketed
                ? NetUtil.isValidIpV6Address(name)
                : NetUtil.isValidIpV4Address(name) || name.matches("[a-z0-9_-]+");
    }

    private static String withoutPort(String authority) {
        int colon = authority.lastIndexOf(':');
        return colon > authority.lastIndexOf(']') ? authority.substring(0, colon) : authority;
    }

    private static String reached(Channel channel) {
        if (!(channel.localAddress() instanceof InetSocketAddress local)) {
            return "";
        }
        String address = NetUtil.toAddressString(local.getAddress()); // in the short form of browsers
        return address.indexOf(':') < 0 ? address : "[" + address + "]";
    }

    private void checkOrigin(String origin, String authority, Channel channel) {
        boolean proxied = isListed(withoutPort(authority.toLowerCase(Locale.ROOT)));
        String scheme = Encryption.isOn(channel) ? "https://" : "http://";
        if (origin.equalsIgnoreCase(scheme + authority)
                || (proxied && origin.equalsIgnoreCase("https://" + authority))) {
            return;
        }
        String host = HttpRefusal.shortened(authority);
        throw new HttpRefusal(
                HttpResponseStatus.FORBIDDEN,
                "Origin is \"" + HttpRefusal.shortened(origin) + "\"; allowed: " + scheme + host
                        + (proxied ? ", https://" + host : "")
                        + ". A proxy must pass on the browser's Host with its port (nginx: proxy_set_header Host $http_host),"
                        + " and http.allowed.hosts must contain that name");
    }

    /**
     * A page of somebody else can send forms and text without asking first, but not this type.
     *
     * @throws HttpRefusal if the body is something else
     */
    static void requireJson(HttpCall call) {
        requireType(call, List.of(HttpAnswer.JSON));
    }

    /** The same for several types. None of them may be a form or plain text. */
    public static void requireType(HttpCall call, List<String> allowed) {
        String type = call.header(HttpHeaderNames.CONTENT_TYPE).orElse("");
        String withoutParameters = type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
        if (!allowed.contains(withoutParameters)) {
            throw new HttpRefusal(
                    HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE,
                    "Content-Type is \"" + HttpRefusal.shortened(type) + "\"; allowed: " + String.join(", ", allowed));
        }
    }

    /** Whether the operator has listed the name. It may then belong to a proxy that adds TLS. */
    private boolean isListed(String name) {
        return names.contains(ANY) || names.contains(name);
    }

    /** Images and scripts are requested without {@code Origin}, but with {@code Sec-Fetch-Site}. Links from other sites are allowed. */
    private static void checkFetchSite(HttpCall call) {
        String site = call.header("Sec-Fetch-Site").orElse("none");
        String mode = call.header("Sec-Fetch-Mode").orElse("");
        boolean foreign = site.equals("cross-site") || site.equals("same-site");
        if (foreign && !mode.equals("navigate")) {
            throw new HttpRefusal(
                    HttpResponseStatus.FORBIDDEN, "Sec-Fetch-Site is \"" + site + "\"; allowed: same-origin, none");
        }
    }
}

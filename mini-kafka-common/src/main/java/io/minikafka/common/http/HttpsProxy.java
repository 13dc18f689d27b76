package io.minikafka.common.http;

import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.MalformedURLException;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The proxy that {@code HTTPS_PROXY} names, for all https addresses that {@code NO_PROXY} does not exempt. Threads: any. */
public final class HttpsProxy {
    private static final Pattern ADDRESS = Pattern.compile(
            "(?i)(?:http://)?(?:([^:/]*):([^/]*)@)?([\\w.-]+|\\[[0-9a-f:]+])(?::([0-5]?\\d{1,4}|6[0-5]\\d{3}))?/?");

    private final String address;
    private final List<String> exempt;
    private final Authenticator login = new Login(); // one, or Java would not reuse connections

    public HttpsProxy(Map<String, String> variables) {
        this.address = valueOf(variables, "HTTPS_PROXY");
        this.exempt =
                List.of(valueOf(variables, "NO_PROXY").toLowerCase(Locale.ROOT).split("[,\\s]+", -1));
    }

    /** Java's own property overrides the variables. */
    public static HttpsProxy ofProcess() {
        return new HttpsProxy(System.getProperty("https.proxyHost") == null ? System.getenv() : Map.of());
    }

    private static String valueOf(Map<String, String> variables, String name) {
        return variables
                .getOrDefault(name.toLowerCase(Locale.ROOT), variables.getOrDefault(name, ""))
                .strip();
    }

    public boolean appliesTo(URI uri) {
        if (address.isEmpty() || !"https".equalsIgnoreCase(uri.getScheme()) || exempt.contains("*")) {
            return false;
        }
        // A URI has no host and no port if the name has an underscore, as those of Docker Compose may.
        String hostAndPort =
                ("." + uri.getRawAuthority()).replaceFirst(".*@", ".").toLowerCase(Locale.ROOT);
        String host = hostAndPort.replaceFirst(":\\d*$", "");
        return exempt.stream()
                .map(entry -> entry.replaceFirst("^(\\*?\\.)?", "."))
                .noneMatch(domain -> host.endsWith(domain) || hostAndPort.endsWith(domain));
    }

    /** Does not connect yet. Throws a {@link MalformedURLException} if the proxy applies, and its address is not valid. */
    public HttpURLConnection open(URI uri) throws IOException {
        if (!appliesTo(uri)) {
            return (HttpURLConnection) uri.toURL().openConnection();
        }
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches()) { // the value may have a password, so it is not shown
            throw new MalformedURLException(
                    "HTTPS_PROXY is not valid; allowed: http://HOST:PORT or http://USER:PASSWORD@HOST:PORT");
        }
        int port = parts.group(4) == null ? 80 : Integer.parseInt(parts.group(4));
        HttpURLConnection connection = (HttpURLConnection) uri.toURL()
                .openConnection(new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(parts.group(3), port)));
        connection.setAuthenticator(login);
        return connection;
    }

    private final class Login extends Authenticator {
        @Override
        protected PasswordAuthentication getPasswordAuthentication() {
            Matcher parts = ADDRESS.matcher(address);
            return getRequestorType() == RequestorType.PROXY && parts.matches() && parts.group(1) != null
                    ? new PasswordAuthentication(
                            decode(parts.group(1)), decode(parts.group(2)).toCharArray())
                    : null;
        }
    }

    private static String decode(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}

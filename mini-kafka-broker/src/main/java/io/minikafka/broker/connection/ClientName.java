package io.minikafka.broker.connection;

import io.minikafka.common.text.Phrases;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Name and version of a client, as it has told them; empty if it has not.
 *
 * @param id by which quotas know a client of JSON-RPC or HTTP: the {@code client.id} of a Java client, or else the name
 * @param claimsBroker whether it has introduced itself as another broker
 */
public record ClientName(Optional<String> name, Optional<String> version, String id, boolean claimsBroker) {
    public static final ClientName UNKNOWN = new ClientName(Optional.empty(), Optional.empty(), "", false);

    /** The rest of a longer client id is ignored: it could have 32 KB, on each of thousands of connections. */
    public static final int MAX_ID_BYTES = 500;

    /** What other brokers of the cluster call themselves. */
    public static final String BROKER = "mini-kafka-broker";

    /** The Java clients of all releases send this, their {@code client.id}, and a closing parenthesis. */
    private static final String JAVA_PREFIX = "mini-kafka-java (";

    private static final int MAX_CHARS = 200;
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}\\x80-\\x9f\\u2028\\u2029]");

    /** As {@link #shown}, because the texts are kept as long as the connection is open. */
    public static ClientName of(Optional<String> name, Optional<String> version) {
        return new ClientName(
                name.map(ClientName::shown),
                version.map(ClientName::shown),
                name.map(ClientName::idIn).orElse(""),
                name.filter(BROKER::equals).isPresent());
    }

    /** For a client that has told only an id, which never makes it a broker. */
    public static ClientName ofId(String id) {
        String shown = shown(id);
        return new ClientName(Optional.of(shown), Optional.empty(), shown, false);
    }

    /** The whole name, if the id is a part of it. Quotas may be stored under it, because earlier releases took it for the id. */
    public Optional<String> alias() {
        return name.filter(whole -> !whole.equals(id));
    }

    private static String idIn(String name) {
        if (!name.startsWith(JAVA_PREFIX) || !name.endsWith(")")) {
            return shown(name);
        }
        int end = Math.min(name.length() - 1, JAVA_PREFIX.length() + MAX_ID_BYTES);
        byte[] id = name.substring(JAVA_PREFIX.length(), end).getBytes(StandardCharsets.UTF_8);
        return new String(id, 0, Math.min(id.length, MAX_ID_BYTES), StandardCharsets.UTF_8);
    }

    /** Text of a client for people: not too long, and on one line, or strangers could write lines of the log. */
    public static String shown(String text) {
        return CONTROL.matcher(Phrases.shortened(text, MAX_CHARS)).replaceAll(" ");
    }
}

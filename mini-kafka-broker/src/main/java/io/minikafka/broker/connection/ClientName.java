package io.minikafka.broker.connection;

import java.util.Optional;
import java.util.regex.Pattern;

/** Name and version of a client, as it has told them; empty if it has not. */
public record ClientName(Optional<String> name, Optional<String> version) {
    public static final ClientName UNKNOWN = new ClientName(Optional.empty(), Optional.empty());

    /** What other brokers of the cluster call themselves. */
    public static final String BROKER = "mini-kafka-broker";

    private static final int MAX_CHARS = 200;
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}\\x80-\\x9f\\u2028\\u2029]");

    /** As {@link #shown}, because the texts are kept as long as the connection is open. */
    public static ClientName of(Optional<String> name, Optional<String> version) {
        return new ClientName(name.map(ClientName::shown), version.map(ClientName::shown));
    }

    /** Text of a client for people: not too long, and on one line, or strangers could write lines of the log. */
    public static String shown(String text) {
        String shortened = text.length() <= MAX_CHARS ? text : text.substring(0, MAX_CHARS) + "…";
        return CONTROL.matcher(shortened).replaceAll(" ");
    }
}

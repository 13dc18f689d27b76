package io.minikafka.cli.connection;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.client.ClientConfig;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Checks that something listens at the address of the broker. A client retries for a long time, because a broker may come
 * back. A person who has mistyped a port should get the error at once.
 */
public final class Reach {
    private static final int MAX_PORT = 65_535;
    private static final long SHORT_TIMEOUT_MS = 2000;
    private static final Pattern COMMA = Pattern.compile(",");

    private Reach() {}

    /**
     * Returns the first address at which a broker answers, or else one that accepts a connection.
     *
     * @throws CliException if there is none, with the reason for each address
     */
    public static InetSocketAddress require(CommonOptions options) {
        return require(options, options.timeoutMs(), false).address();
    }

    /**
     * For one of the brokers of a cluster, which a command can do without.
     *
     * @throws CliException if it does not answer within 2 s
     */
    public static void requireAnswer(CommonOptions options) {
        if (require(options, Math.min(options.timeoutMs(), SHORT_TIMEOUT_MS), true)
                        .result()
                != FirstAnswer.Result.ANSWERED) {
            throw new CliException(
                    ExitCode.UNREACHABLE, "no broker at " + options.bootstrap() + ": it does not answer", "");
        }
    }

    private static FirstAnswer.Attempt require(CommonOptions options, long timeoutMs, boolean asksAlways) {
        List<String> addresses = addresses(options.bootstrapByPreference());
        List<InetSocketAddress> hosts =
                addresses.stream().map(Reach::unresolved).toList();
        List<FirstAnswer.Attempt> attempts =
                new FirstAnswer((int) Math.min(timeoutMs, Integer.MAX_VALUE), asksAlways).among(hosts);
        FirstAnswer.Attempt best = FirstAnswer.best(attempts);
        if (best.result() != FirstAnswer.Result.FAILED) {
            options.prefer(addresses.get(hosts.indexOf(best.host())));
            return best;
        }
        List<String> failures = new ArrayList<>();
        for (int i = 0; i < attempts.size(); i++) {
            failures.add("no broker at " + addresses.get(i) + ": "
                    + reason(attempts.get(i).failure()));
        }
        throw new CliException(
                ExitCode.UNREACHABLE,
                String.join("; ", failures),
                options.context().name().isEmpty()
                        ? "start one with mini-kafka broker --broker-id 1, or set its address with --bootstrap-server HOST:PORT"
                        : "the context is " + options.context().name() + "; mini-kafka context list shows the others");
    }

    /** The first of the addresses. */
    public static InetSocketAddress first(CommonOptions options) {
        return address(addresses(options.bootstrap()).get(0));
    }

    /** As {@code --bootstrap-server} and URLs take it. */
    public static String hostAndPort(String host, int port) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    static List<String> addresses(String bootstrap) {
        return COMMA.splitAsStream(bootstrap).map(String::strip).toList();
    }

    private static InetSocketAddress address(String text) {
        InetSocketAddress named = unresolved(text);
        return new InetSocketAddress(named.getHostString(), named.getPort());
    }

    /** @throws CliException if the text is not HOST:PORT */
    static InetSocketAddress unresolved(String text) {
        int colon = text.lastIndexOf(':');
        String host = colon > 0
                ? ClientConfig.withoutListener(text.substring(0, colon)).replaceAll("^\\[|]$", "")
                : "";
        String port = text.substring(colon + 1);
        if (host.isEmpty() || !port.matches("[0-9]{1,5}") || Integer.parseInt(port) > MAX_PORT) {
            throw CliException.usage(
                    "--bootstrap-server is '" + text + "', which is not HOST:PORT", "for example 127.0.0.1:9092");
        }
        return InetSocketAddress.createUnresolved(host, Integer.parseInt(port));
    }

    private static String reason(IOException failure) {
        if (failure instanceof ConnectException) {
            return "nothing listens there";
        }
        return failure instanceof SocketTimeoutException ? "it does not answer" : failure.getMessage();
    }
}

package io.minikafka.cli.connection;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.client.ClientConfig;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Checks that something listens at the address of the broker. A client retries for a long time, because a broker may come
 * back. A person who has mistyped a port should get the error at once.
 */
public final class Reach {
    private static final int MAX_PORT = 65_535;
    private static final Pattern COMMA = Pattern.compile(",");

    private Reach() {}

    /**
     * Returns the first address that accepts a connection.
     *
     * @throws CliException if there is none, with the reason for each address
     */
    public static InetSocketAddress require(CommonOptions options) {
        List<String> failures = new ArrayList<>();
        for (String address : addresses(options.bootstrap())) {
            try {
                return connect(address, (int) Math.min(options.timeoutMs(), Integer.MAX_VALUE));
            } catch (IOException e) {
                failures.add("no broker at " + address + ": " + reason(e));
            }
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

    private static InetSocketAddress connect(String text, int timeoutMs) throws IOException {
        InetSocketAddress address = address(text);
        if (address.isUnresolved()) {
            throw new UnknownHostException("unknown host " + address.getHostString());
        }
        List<IOException> failures = new ArrayList<>();
        for (InetAddress each : InetAddress.getAllByName(address.getHostString())) {
            InetSocketAddress tried = new InetSocketAddress(each, address.getPort());
            try (Socket socket = new Socket()) {
                socket.connect(tried, timeoutMs);
                return tried;
            } catch (IOException e) {
                failures.add(e);
            }
        }
        throw failures.get(0);
    }

    private static String reason(IOException failure) {
        if (failure instanceof ConnectException) {
            return "nothing listens there";
        }
        return failure instanceof SocketTimeoutException ? "it does not answer" : failure.getMessage();
    }
}

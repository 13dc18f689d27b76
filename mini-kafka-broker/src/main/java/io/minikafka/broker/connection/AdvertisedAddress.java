package io.minikafka.broker.connection;

import io.minikafka.common.config.Parser;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The address that clients get for this broker: in metadata, and as the coordinator of groups.
 *
 * @param host empty for the address at which the client reached the broker
 * @param port 0 for the port at which the client reached the broker
 */
public record AdvertisedAddress(String host, int port) {
    private static final Set<String> ALL_ADDRESSES = Set.of("0.0.0.0", "::", "[::]", "*");
    private static final Pattern WHITE_SPACE = Pattern.compile("\\s");

    /** Reads the setting of {@link #host}. */
    public static Parser<String> hostParser() {
        return new Parser<>("host name or address that clients can connect to, without port", text -> {
            boolean hasPort = text.indexOf(':') >= 0 && text.indexOf(':') == text.lastIndexOf(':');
            if (hasPort
                    || ALL_ADDRESSES.contains(text)
                    || WHITE_SPACE.matcher(text).find()) {
                throw new IllegalArgumentException(text);
            }
            return withoutBrackets(text);
        });
    }

    /** Brackets separate an IPv6 address from its port. Where the port has a field of its own, clients do not expect them. */
    public static String withoutBrackets(String host) {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    /** Whether a socket with this host listens at all addresses of the machine. */
    public static boolean isWildcard(String host) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        return host.isEmpty() || (address != null && Arrays.equals(address, new byte[address.length]));
    }

    /** In its shortest form, and without the number of a network interface. */
    private static String hostOf(InetSocketAddress local) {
        return NetUtil.toAddressString(local.getAddress());
    }

    /** Returns what to tell a client that reached the broker at {@code local}. The result is not resolved. */
    public InetSocketAddress reachedAt(InetSocketAddress local) {
        return InetSocketAddress.createUnresolved(
                host.isEmpty() ? hostOf(local) : host, port == 0 ? local.getPort() : port);
    }
}

package io.minikafka.broker.overload;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Arrays;

/**
 * What a limit counts as one client: one IPv4 address, or one /64 of IPv6. A machine may use any of the 2^64 addresses of its
 * network, so a limit for each IPv6 address would limit nothing. Immutable.
 */
public final class ClientKey {
    private static final int IPV6_GROUPS = 8;
    private static final int NETWORK_GROUPS = 4;
    private static final int SITE_GROUPS = 3;

    private final String prefix;
    private final String sitePrefix;

    private ClientKey(String prefix, String sitePrefix) {
        this.prefix = prefix;
        this.sitePrefix = sitePrefix;
    }

    /** The key of a host as {@link #hostOf} writes it. Any other text is a key of its own. */
    public static ClientKey of(String host) {
        if (host.indexOf(':') >= 0) {
            String[] groups = host.split(":", -1);
            if (groups.length >= IPV6_GROUPS) { // Java writes all eight
                return new ClientKey(join(groups, NETWORK_GROUPS), join(groups, SITE_GROUPS));
            }
        }
        return new ClientKey(host, host);
    }

    public static ClientKey of(SocketAddress peer) {
        return of(hostOf(peer));
    }

    /** The whole IP address of a peer, as ACLs name it; empty if it has none, as in tests. */
    public static String hostOf(SocketAddress peer) {
        return peer instanceof InetSocketAddress inet ? hostOf(inet.getAddress()) : "";
    }

    /** A whole IP address as ACLs name it: without the number of a network interface, which those of IPv6 may have. */
    public static String hostOf(InetAddress address) {
        String host = address.getHostAddress();
        int end = host.indexOf('%');
        return end < 0 ? host : host.substring(0, end);
    }

    /** The key of the /48 around an IPv6 network: one customer often has all 65,536 networks in it. With IPv4, this key. */
    public ClientKey site() {
        return sitePrefix.equals(prefix) ? this : new ClientKey(sitePrefix, sitePrefix);
    }

    private static String join(String[] groups, int count) {
        return String.join(":", Arrays.asList(groups).subList(0, count));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ClientKey key && prefix.equals(key.prefix);
    }

    @Override
    public int hashCode() {
        return prefix.hashCode();
    }

    @Override
    public String toString() {
        return prefix;
    }
}

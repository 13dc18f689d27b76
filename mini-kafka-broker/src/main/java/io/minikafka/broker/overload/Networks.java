package io.minikafka.broker.overload;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Arrays;

/** Which addresses belong to the same client. With IPv4, that is one address. */
public final class Networks {
    private Networks() {}

    /** The IP address of a peer as ACLs name it; empty if it has none, as in tests. */
    public static String hostOf(SocketAddress peer) {
        return peer instanceof InetSocketAddress inet ? hostOf(inet.getAddress()) : "";
    }

    /** An IP address as ACLs name it: without the number of a network interface, which those of IPv6 may have. */
    public static String hostOf(InetAddress address) {
        String host = address.getHostAddress();
        int end = host.indexOf('%');
        return end < 0 ? host : host.substring(0, end);
    }

    /** With IPv6, everybody has 2^64 addresses: those of his network. */
    public static String networkOf(String host) {
        return prefix(host, 4);
    }

    /** The same for the other end of a connection. */
    public static String networkOf(SocketAddress peer) {
        return networkOf(hostOf(peer));
    }

    /** Many have 2^16 such networks. */
    public static String siteOf(String host) {
        return prefix(host, 3);
    }

    private static String prefix(String host, int groups) {
        String[] all = host.split(":", -1); // Java writes all eight
        return all.length < 8 ? host : String.join(":", Arrays.asList(all).subList(0, groups));
    }
}

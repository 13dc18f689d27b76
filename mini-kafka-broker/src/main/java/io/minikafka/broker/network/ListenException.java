package io.minikafka.broker.network;

import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;

/** A listener cannot bind its address. */
public final class ListenException extends BindException {
    private static final long serialVersionUID = 1;
    private static final int FIRST_UNPRIVILEGED_PORT = 1024;

    private final InetSocketAddress address;

    ListenException(String message, InetSocketAddress address) {
        super(message);
        this.address = address;
    }

    /** What the user can do. It follows from the address, because the system's reason is in the user's language. */
    public String advice() {
        if (address.isUnresolved() || !isOfThisMachine(address.getAddress())) {
            return "Set host, or the host in listeners, to a name or an address of this machine. 0.0.0.0 means all its addresses.";
        }
        boolean isPrivileged = address.getPort() > 0 && address.getPort() < FIRST_UNPRIVILEGED_PORT;
        return "Try another --port, or stop the program that uses it."
                + (isPrivileged ? " A port below " + FIRST_UNPRIVILEGED_PORT + " may need privileges." : "");
    }

    private static boolean isOfThisMachine(InetAddress host) {
        try {
            return host.isAnyLocalAddress()
                    || host.isLoopbackAddress()
                    || NetworkInterface.getByInetAddress(host) != null;
        } catch (SocketException e) {
            return false;
        }
    }
}

package io.minikafka.broker.simulation.runtime;

import io.netty.channel.Channel;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** TCP between numbered hosts, each with one port. Bytes arrive in order after a random delay, as far as the {@link Links} let them. */
public final class Network {
    /** The host of the clients and of the simulation's own threads. */
    public static final int OUTSIDE = 0;

    /** It has no name, which would have to be looked up. */
    static final InetAddress LOOPBACK = NetUtil.createInetAddressFromIpAddressString("127.0.0.1");

    private static final int FIRST_PORT = 9000;

    private final Scheduler scheduler;
    private final Map<Integer, SimulatedListener> listeners = new HashMap<>();
    private final Set<SimulatedSocket> sockets = new LinkedHashSet<>();
    private final Links links;
    private SimulatedThread wire; // null until it is needed
    private int socketCount;

    public Network(Scheduler scheduler) {
        this.scheduler = scheduler;
        this.links = new Links(scheduler, this::wire);
    }

    public static InetSocketAddress address(int host) {
        return new InetSocketAddress(LOOPBACK, FIRST_PORT + host);
    }

    public Links links() {
        return links;
    }

    /** Ends the connections of a host, and drops the bytes that it has not read. */
    public void resetConnections(int host) {
        sockets(socket -> socket.process().host() == host).forEach(SimulatedSocket::reset);
    }

    static int host(SocketAddress address) {
        return ((InetSocketAddress) address).getPort() - FIRST_PORT;
    }

    SimulatedSocket newSocket(SimulatedProcess process) {
        SimulatedSocket socket = new SimulatedSocket(process, ++socketCount);
        sockets.add(socket);
        return socket;
    }

    void closed(SimulatedSocket socket) {
        sockets.remove(socket);
    }

    void listen(int host, SimulatedListener listener) {
        listeners.put(host, listener);
    }

    Optional<SimulatedListener> listener(int host) {
        return Optional.ofNullable(listeners.get(host)).filter(Channel::isOpen);
    }

    void closeChannelsOf(SimulatedThread loop) {
        sockets(socket -> socket.isRegistered() && socket.eventLoop() == loop).forEach(Channel::close);
    }

    /** Does what the operating system does when a process has ended. */
    void release(SimulatedProcess process) {
        listeners.remove(process.host());
        sockets(socket -> socket.process() == process).forEach(SimulatedSocket::doClose);
    }

    private SimulatedThread wire() {
        if (wire == null) {
            wire = new SimulatedProcess(scheduler, this, OUTSIDE, null).newThread();
        }
        return wire;
    }

    private List<SimulatedSocket> sockets(Predicate<SimulatedSocket> which) {
        return sockets.stream().filter(which).toList();
    }
}

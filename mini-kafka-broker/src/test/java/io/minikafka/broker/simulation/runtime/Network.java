package io.minikafka.broker.simulation.runtime;

import io.netty.channel.Channel;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** TCP between numbered hosts, each with one port. Bytes arrive in order after a random delay, and wait while their link is cut. */
public final class Network {
    /** The host of the clients and of the simulation's own threads. */
    public static final int OUTSIDE = 0;

    /** It has no name, which would have to be looked up. */
    static final InetAddress LOOPBACK = NetUtil.createInetAddressFromIpAddressString("127.0.0.1");

    private static final int FIRST_PORT = 9000;
    private static final int RETRANSMISSION_MS = 200;

    private final Scheduler scheduler;
    private final Map<Integer, SimulatedListener> listeners = new HashMap<>();
    private final Set<SimulatedSocket> sockets = new LinkedHashSet<>();
    private final List<Cut> cuts = new ArrayList<>();
    private SimulatedThread wire; // null until it is needed
    private int socketCount;

    private record Cut(int host, IntPredicate others) {
        boolean separates(int one, int other) {
            return one != other && ((one == host && others.test(other)) || (other == host && others.test(one)));
        }
    }

    public Network(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    public static InetSocketAddress address(int host) {
        return new InetSocketAddress(LOOPBACK, FIRST_PORT + host);
    }

    /** Cuts the links between a host and some others for as long as {@code meanwhile} runs. */
    public void cut(int host, IntPredicate others, Runnable meanwhile) {
        Cut cut = new Cut(host, others);
        cuts.add(cut);
        meanwhile.run();
        cuts.remove(cut);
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

    /** Runs {@code arrival} when a packet has travelled from one host to the other. */
    void transmit(int from, int to, Runnable arrival) {
        if (wire == null) {
            wire = new SimulatedProcess(scheduler, this, OUTSIDE, "").newThread();
        }
        int maxDelayMicros = scheduler.random().nextInt(100) == 0 ? 100_000 : 2_000;
        wire.schedule(
                () -> arrive(from, to, arrival),
                scheduler.random().nextInt(100, maxDelayMicros),
                TimeUnit.MICROSECONDS);
    }

    private void arrive(int from, int to, Runnable arrival) {
        if (cuts.stream().anyMatch(cut -> cut.separates(from, to))) {
            wire.later(RETRANSMISSION_MS, () -> arrive(from, to, arrival));
        } else {
            arrival.run();
        }
    }

    private List<SimulatedSocket> sockets(Predicate<SimulatedSocket> which) {
        return sockets.stream().filter(which).toList();
    }
}

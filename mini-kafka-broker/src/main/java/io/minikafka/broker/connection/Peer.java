package io.minikafka.broker.connection;

import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.LoginPolicy;
import io.minikafka.broker.stats.ConnectionStats;
import io.minikafka.common.api.DescribeBroker;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Locale;

/**
 * The other end of a connection, with the connection's traffic.
 *
 * <p>Threads: the connection's event loop writes; any thread may read.
 */
public final class Peer {
    /** The protocol of a connection. */
    public enum Protocol {
        /** Until the first bytes have arrived. */
        UNKNOWN,
        RPC,
        KAFKA,
        HTTP,
        RAFT
    }

    /** The requests of other brokers may exceed {@code socket.request.max.bytes} by this: a dead letter is larger than its record. */
    public static final int EXTRA_BYTES_OF_BROKERS = 64 << 10;

    private final long id;
    private final SocketAddress address;
    private final long connectedMs;
    private final ConnectionStats stats = new ConnectionStats();
    private final ConnectionStats all;
    private final ListenerPolicy listener;
    private final LoginPolicy logins;
    private final ClosingLog closings;
    private volatile Access initial; // written by the event loop
    private volatile boolean isCertified; // the same
    private boolean mustLogIn; // only the event loop uses it
    private volatile Protocol protocol = Protocol.UNKNOWN;
    private volatile boolean isAhead;
    private volatile Access current; // written by the event loop
    private volatile ClientName client = ClientName.UNKNOWN;

    /** @param all the traffic of all connections, to which this one adds its own */
    public Peer(
            long id,
            SocketAddress address,
            long connectedMs,
            ConnectionStats all,
            ListenerPolicy listener,
            ClosingLog closings) {
        this.id = id;
        this.address = address;
        this.connectedMs = connectedMs;
        this.all = all;
        this.listener = listener;
        this.logins = listener.logins();
        this.closings = closings;
        this.initial = logins.anonymous(ClientKey.hostOf(address));
        this.mustLogIn = logins.isRequired();
        this.current = initial;
    }

    /** The client has shown the certificate of a user, and so need not log in. */
    public void certified(String user) {
        certified(logins.certified(user, ClientKey.hostOf(address)));
    }

    /** The other end has shown that it is a broker of this cluster. */
    public void certifiedAsBroker() {
        certified(Access.BROKER);
    }

    private void certified(Access access) {
        initial = access;
        isCertified = true;
        mustLogIn = false;
        current = access;
    }

    /** Where it has connected. */
    public ListenerPolicy listener() {
        return listener;
    }

    /** What is served to it. A peer that has shown a certificate, or has to log in, is limited by its permissions alone. */
    public ListenerScope scope() {
        return isCertified ? ListenerScope.ALL : listener.scope();
    }

    /** What it may do without a login. */
    public Access initialAccess() {
        return initial;
    }

    /** Whether it may do nothing without a login. */
    public boolean mustLogIn() {
        return mustLogIn;
    }

    /** Whether it is a broker if it says so, see {@link LoginPolicy#trustsNames}. */
    public boolean isTrusted() {
        return logins.trustsNames();
    }

    /** Whether it can log in. That counts more than its certificate. A broker logs in for its users at any listener. */
    public boolean mayLogIn() {
        return logins.isRequired() || initial.isBroker();
    }

    /** Somebody has logged in on this connection. */
    public void loggedIn(Access access) {
        current = access;
    }

    /** What it may do now. */
    Access access() {
        return current;
    }

    /** Whether nobody has logged in yet. */
    public boolean isStranger() {
        return mustLogIn && current.principal().equals(initial.principal()) && protocol != Protocol.RAFT;
    }

    public void speaks(Protocol known) {
        protocol = known;
    }

    /** The client has told its name. */
    public void named(ClientName name) {
        client = name;
    }

    /** The broker closes the connection because nobody uses it. */
    public void closingIdle() {
        closing("it was idle for too long (connections.max.idle.ms, or less while there are max.connections)");
    }

    /** The broker closes the connection. */
    public void closing(String reason) {
        closings.closing(client.name().map(name -> address + ", " + name).orElse(String.valueOf(address)), reason);
    }

    /** Whether it has sent more than the broker reads now. Then the broker does not notice if it disconnects. */
    public boolean isAhead() {
        return isAhead;
    }

    void setAhead(boolean ahead) {
        isAhead = ahead;
    }

    /** Counts a request. */
    public void requested() {
        stats.requested();
        all.requested();
    }

    public void received(long bytes) {
        stats.received(bytes);
        all.received(bytes);
    }

    public void sent(long bytes) {
        stats.sent(bytes);
        all.sent(bytes);
    }

    /** How many have come from it. */
    public long requests() {
        return stats.requests();
    }

    /** Whether it is another broker of the cluster, or says so where nobody has to prove it. */
    public boolean isBroker() {
        return protocol == Protocol.RAFT || initial.isBroker() || (isTrusted() && client.claimsBroker());
    }

    /** Whether the peer has got an answer on this connection. */
    boolean isAnswered() {
        return stats.bytesOut() > 0;
    }

    DescribeBroker.Connection described() {
        Access access = current;
        return new DescribeBroker.Connection(
                id,
                address instanceof InetSocketAddress inet
                        ? NetUtil.toSocketAddressString(inet)
                        : String.valueOf(address),
                client.name(),
                client.version(),
                protocol.name().toLowerCase(Locale.ROOT),
                access.principal(),
                access.identity().groups(),
                connectedMs,
                stats.requests(),
                stats.bytesIn(),
                stats.bytesOut());
    }
}

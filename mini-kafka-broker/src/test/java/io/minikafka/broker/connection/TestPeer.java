package io.minikafka.broker.connection;

import io.minikafka.broker.security.LoginPolicy;
import io.minikafka.broker.stats.ConnectionStats;
import io.netty.channel.Channel;

/** The other end of a connection that exists in a test only. */
public final class TestPeer {
    private TestPeer() {}

    /** It may do everything. */
    public static Peer of(Channel channel) {
        return of(channel, LoginPolicy.OPEN);
    }

    /** It has sent more than the broker reads. */
    public static Peer ahead(Channel channel) {
        Peer peer = of(channel);
        peer.setAhead(true);
        return peer;
    }

    public static Peer of(Channel channel, LoginPolicy logins) {
        return new Peer(
                1,
                channel.remoteAddress(),
                0,
                new ConnectionStats(),
                listener(logins),
                new ClosingLog(System::nanoTime));
    }

    /** A listener for clients, without a name. */
    public static ListenerPolicy listener(LoginPolicy logins) {
        return new ListenerPolicy("", new AdvertisedAddress("", 0), logins, false, ListenerScope.ALL);
    }
}

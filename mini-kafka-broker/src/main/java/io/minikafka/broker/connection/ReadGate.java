package io.minikafka.broker.connection;

import io.minikafka.common.rpc.ReadBuffers;
import io.netty.channel.Channel;
import java.util.EnumSet;
import java.util.Set;

/**
 * Backpressure on one socket: the broker reads it while no {@link Reason} forbids that. Each reason has one owner, so no part of
 * the pipeline can end the pause of another.
 *
 * <p>Threads: the channel's event loop.
 */
final class ReadGate {
    /** Why a socket is not read. */
    enum Reason {
        /** The protocol wants no more requests: {@link ConnectionMemory#read}. */
        PROTOCOL,
        /** A request waits for memory: {@link ConnectionMemory#await}. */
        MEMORY,
        /** The first bytes wait for a time slice: {@link FirstRead}. */
        FIRST_READ,
        /** TLS cannot take more bytes now: {@link EncryptedInbox}. */
        DECRYPTION,
        /** Discarding the bytes of a refused client has used up its time slice: {@link LoopShare#dropped}. */
        DISCARDING
    }

    private final Channel channel;
    private final Peer peer;
    private final ReadBuffers buffers;
    private final Set<Reason> reasons = EnumSet.noneOf(Reason.class);

    ReadGate(Channel channel, Peer peer, ReadBuffers buffers) {
        this.channel = channel;
        this.peer = peer;
        this.buffers = buffers;
    }

    void pause(Reason reason) {
        setPaused(reason, true);
    }

    /** Reads again, unless there is another reason. */
    void resume(Reason reason) {
        setPaused(reason, false);
    }

    void setPaused(Reason reason, boolean paused) {
        assert channel.eventLoop().inEventLoop();
        if (paused) {
            reasons.add(reason);
        } else {
            reasons.remove(reason);
        }
        boolean read = reasons.isEmpty();
        if (channel.config().isAutoRead() != read) {
            peer.setAhead(!read && buffers.wasFilled());
            channel.config().setAutoRead(read);
        }
    }

    boolean isPausedFor(Reason reason) {
        return reasons.contains(reason);
    }
}

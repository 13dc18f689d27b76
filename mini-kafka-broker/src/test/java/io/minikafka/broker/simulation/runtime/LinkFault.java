package io.minikafka.broker.simulation.runtime;

import java.util.Locale;

/**
 * What is wrong with the link from one host to another. No packet is ever rejected, so nobody is told.
 *
 * @param bytesPerSecond for {@link Kind#LOW_RATE}
 */
public record LinkFault(Kind kind, int from, int to, int bytesPerSecond) {
    /** The kinds of faults. */
    public enum Kind {
        /** Drops all packets in both directions. */
        DROP,
        /** Drops the packets in this direction. */
        ONE_WAY,
        /** Drops the packets of all connections that {@code from} has opened or opens. */
        CLOSED_PORT,
        /** Lets {@code from} open no new connections. */
        NEW_CONNECTIONS,
        /** Forgets the connections of {@code from} that are idle when the fault begins. They stay dead after the repair. */
        IDLE_CONNECTIONS,
        /** Drops the large packets in this direction, and so whatever follows them on their connection. */
        LARGE_MESSAGES,
        /** All connections share a low rate in this direction. */
        LOW_RATE,
        /** One in twenty packets in this direction has to be sent again. */
        LOSS
    }

    public LinkFault(Kind kind, int from, int to) {
        this(kind, from, to, 0);
    }

    boolean is(Kind wanted, int sender, int receiver) {
        return kind == wanted && from == sender && to == receiver;
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + " from " + from + " to " + to
                + (kind == Kind.LOW_RATE ? " of " + bytesPerSecond + " bytes/s" : "");
    }
}

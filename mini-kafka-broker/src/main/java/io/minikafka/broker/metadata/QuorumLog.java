package io.minikafka.broker.metadata;

import io.minikafka.broker.tls.ClusterKey;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The log of the cluster's metadata, which a majority of its voters keeps. One voter is the controller: only it appends.
 *
 * <p>Threads: any.
 */
public interface QuorumLog extends AutoCloseable {
    /** Hears what the log does. One call at a time, on a thread of the log, so each must return at once. */
    interface Listener {
        /**
         * The log has decided an entry, or has got a snapshot. Also called for all that the log had before this start.
         *
         * @param image after it. The same one as before if the entry was skipped: see {@link MetadataEntry#applyTo}
         */
        void applied(MetadataImage image);

        /**
         * The log is about to write an entry to its files, or to apply it. Unlike the other calls, this one may come at any time,
         * and may wait for the disk. If it throws, the entry is not written.
         */
        default void storing(MetadataEntry entry) {}

        /** Where a voter is now, if the metadata cannot say it yet. This call, too, may come at any time. */
        default Optional<InetSocketAddress> newAddress(int brokerId) {
            return Optional.empty();
        }

        /** This broker is the controller now, and has applied all that earlier ones have decided. */
        void controls();

        /** It is the controller no longer. It may get this late, so an entry that it appends meanwhile is skipped or fails. */
        void controlsNoLonger();

        /**
         * This broker is no longer a voter, and its log has ended. The log still has to be closed. To become a voter again, the
         * broker needs a new folder.
         */
        void removed();

        /**
         * The log has ended during a change of the voters that may not be decided. The others may still need this broker's vote, so it
         * must close the log and open it again.
         */
        default void interrupted() {}

        /**
         * The log has ended because of a failure, for example of its disk. This broker is still a voter: it must keep the folder,
         * because a majority may need it, and start again.
         */
        void failed(String reason);
    }

    /**
     * What a voter needs to take part.
     *
     * @param folder of the log; may be new
     * @param clusterId 22 characters, as in {@code meta.json}
     * @param key only who has it can connect to the log; empty if everybody can
     */
    record Place(Path folder, String clusterId, int brokerId, Optional<ClusterKey> key) {}

    /** Opens the log of one broker. Found with a {@link java.util.ServiceLoader}. */
    interface Opener {
        /** Begins to load what a voter needs. Called while the broker has to wait for its cluster anyway. */
        default void prepare(Place place) {}

        /**
         * Continues what is in the folder. In an empty folder, the log waits until {@link QuorumLog#setVoters} of the controller
         * names this broker. A broker that has lost its folder must be removed from the voters before: it has forgotten for
         * whom it has voted, and what it has promised to keep.
         */
        QuorumLog open(Place place, Listener listener) throws IOException;

        /** Begins the log of a new cluster. This broker is its only voter, at {@code address}. */
        QuorumLog found(Place place, InetSocketAddress address, MetadataImage first, Listener listener)
                throws IOException;

        /**
         * The newest metadata in the folder of a log that is closed. The last changes may not have been decided.
         *
         * @throws IOException also if there is none
         */
        MetadataImage read(Path folder) throws IOException;
    }

    /**
     * Appends an entry.
     *
     * @return completes after {@link Listener#applied} for this entry: true, or false if the entry was skipped. If it fails
     *     with a {@link BrokerException}, {@link ErrorCode#COORDINATOR_NOT_AVAILABLE}, the entry may be decided all the
     *     same, now or later
     */
    CompletableFuture<Boolean> append(MetadataEntry entry);

    /** The broker id of the controller, as far as this voter knows. */
    OptionalInt controller();

    /** Raft's term: it grows with each election. */
    long term();

    /**
     * The broker ids of the voters, with the addresses at which they reach each other. A new one is named when it is decided: from
     * then on the others can do without the controller that has added it.
     */
    Map<Integer, InetSocketAddress> voters();

    /**
     * The voters that the controller could not count on now, because they do not answer it or lack entries that were decided a
     * while ago. Only the controller knows them.
     */
    Set<Integer> laggingVoters();

    /** While this voter knows no controller: the brokers that would not vote for it, each with a reason such as "is down". */
    default Map<Integer, String> missingVotes() {
        return Map.of();
    }

    /** Changes the voters, on the controller. One change at a time, which adds or removes one of the others, or changes addresses. */
    CompletableFuture<Void> setVoters(Map<Integer, InetSocketAddress> voters);

    /** Asks the other voters to elect this one at once, because the controller has died. Always safe. */
    void requestElection();

    /** Lets another voter become the controller, if this one is. */
    CompletableFuture<Void> resign();

    /** Where the other voters' connections have to be relayed to: the broker's port takes them, and knows them by HTTP/2. */
    InetSocketAddress relayTarget();

    @Override
    void close();
}

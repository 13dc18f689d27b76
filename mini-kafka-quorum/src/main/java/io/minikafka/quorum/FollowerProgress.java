package io.minikafka.quorum;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/**
 * What the controller knows of the other voters: when they have answered, and how far their logs go.
 *
 * <p>Threads: one calls {@link #tick}, and any may call the other methods.
 */
final class FollowerProgress {
    /** After this time, a follower asks for votes, and Ratis no longer counts it for the controller's majority. */
    private static final long SILENT_MS = 2000;

    private final RaftServer.Division division;
    private long decidedAtLastTick; // an index of the log
    private volatile long decidedEarlier; // at the tick before; written by the thread that ticks

    FollowerProgress(RaftServer.Division division) {
        this.division = division;
    }

    /** A follower has the time between two calls to get an entry that the others have decided. */
    void tick() {
        decidedEarlier = decidedAtLastTick;
        decidedAtLastTick = division.getRaftLog().getLastCommittedIndex();
    }

    /** Whether this voter is the controller, and {@code voter} has answered it within this time. */
    boolean hasAnswered(RaftPeerId voter, long withinMs) {
        return followers().stream()
                .anyMatch(follower -> id(follower).equals(voter) && follower.getLastRpcElapsedTimeMs() < withinMs);
    }

    /** Returns the broker ids of the followers that are silent or behind. */
    Set<Integer> lagging() {
        List<ServerRpcProto> followers = followers();
        long[] lastIndexes = division.getInfo().getFollowerMatchIndices(); // in the same order
        boolean isKnown =
                lastIndexes != null && lastIndexes.length == followers.size(); // unless a role has just changed
        Set<Integer> lagging = new TreeSet<>();
        for (int i = 0; i < followers.size(); i++) {
            if (!isKnown || lastIndexes[i] < decidedEarlier || followers.get(i).getLastRpcElapsedTimeMs() > SILENT_MS) {
                lagging.add(Voters.brokerId(id(followers.get(i))));
            }
        }
        return lagging;
    }

    boolean areAllVoters() {
        return followers().stream().allMatch(follower -> division.getRaftConf().getPeer(id(follower)) != null);
    }

    private List<ServerRpcProto> followers() {
        return division.getInfo().isLeader()
                ? division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList()
                : List.of();
    }

    private static RaftPeerId id(ServerRpcProto follower) {
        return RaftPeerId.valueOf(follower.getId().getId());
    }
}

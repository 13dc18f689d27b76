package io.minikafka.quorum;

import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has Ratis connect again to a voter that has another address, or whose name has. gRPC keeps a connection to a machine that has
 * gone or that another voter has now, and pauses for up to two minutes after failures.
 *
 * <p>Threads: one of its own, because lookups wait.
 */
final class MovedVoters implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MovedVoters.class);
    private static final long INTERVAL_MS = 500;

    private final RaftServer server;
    private final RaftServer.Division division;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread created = new Thread(task, "mini-kafka-voter-addresses");
        created.setDaemon(true);
        return created;
    });

    MovedVoters(RaftServer server, RaftServer.Division division) {
        this.server = server;
        this.division = division;
    }

    void start() {
        thread.scheduleWithFixedDelay(this::reconnect, INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    private void reconnect() {
        for (RaftPeer voter : division.getRaftConf().getAllPeers()) {
            try {
                if (!voter.getId().equals(server.getId()) && VoterAddresses.hasMoved(voter.getAddress())) {
                    server.getServerRpc().handleException(voter.getId(), new IOException("it has moved"), true);
                }
            } catch (RuntimeException e) { // the checks must go on
                LOG.warn("No new connection to voter {}: {}", voter.getId(), e.toString());
            }
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}

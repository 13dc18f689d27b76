package io.minikafka.quorum;

import io.minikafka.broker.cluster.controller.Controller;
import io.minikafka.broker.cluster.controller.ControllerRequest;
import io.minikafka.broker.cluster.controller.ElectionConfig;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.SecurityImage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.util.FileUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does once what a new controller does, in a cluster of two voters that exists only in this process and only for that. The code
 * is loaded then when it matters: without this, a voter that replaces a dead controller needs a second more on a busy machine.
 *
 * <p>Threads: one of its own.
 */
final class Rehearsal {
    private static final Logger LOG = LoggerFactory.getLogger(Rehearsal.class);
    private static final int LIMIT_SECONDS = 10;

    /** No brokers have these ids. Ratis would find those where the metadata says. */
    private static final int CONTROLLER = -1;

    private static final int VOTER = -2;
    private static final InetSocketAddress NOWHERE = InetSocketAddress.createUnresolved("localhost", 1);

    /** One of its brokers dies. */
    private static final MetadataImage CLUSTER = new MetadataImage(
            1,
            Map.of(
                    "topic",
                    new TopicImage("topic", "id", List.of(PartitionImage.create(List.of(1, 2))), 2, Map.of(), 0)),
            Map.of(1, broker(1), 2, broker(2)),
            0,
            SecurityImage.EMPTY);

    /** Of this process, because the code stays loaded. */
    private static final AtomicBoolean DONE = new AtomicBoolean();

    private Rehearsal() {}

    private static BrokerImage broker(int id) {
        return new BrokerImage(id, "folder", 1, "localhost", 1, BrokerImage.State.ACTIVE, false);
    }

    /** A voter that has been the controller needs no rehearsal. */
    static void skip() {
        DONE.set(true);
    }

    /**
     * Returns at once.
     *
     * @param log whose voter gets ready. It may not exist yet
     */
    static void begin(QuorumLog.Place log) {
        if (DONE.compareAndSet(false, true)) {
            QuorumLog.Place stage = new QuorumLog.Place(
                    log.folder().resolveSibling("rehearsal"), "rehearsal", log.brokerId(), log.key());
            Thread.ofPlatform().name("mini-kafka-rehearsal").daemon().start(() -> run(stage));
        }
    }

    private static void run(QuorumLog.Place stage) {
        try {
            FileUtils.deleteFully(stage.folder());
            elect(stage);
            LOG.debug("Ready to be the controller");
            FileUtils.deleteFully(stage.folder());
        } catch (IOException | ExecutionException | TimeoutException | RuntimeException e) {
            LOG.info("The next election may take longer: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void elect(QuorumLog.Place stage)
            throws IOException, ExecutionException, TimeoutException, InterruptedException {
        RatisOpener opener = new RatisOpener();
        // The controller closes first. Otherwise it would complain of a voter that has ended.
        try (QuorumLog voter = opener.open(place(stage, VOTER), new Audience());
                QuorumLog controller = opener.found(place(stage, CONTROLLER), NOWHERE, CLUSTER, new Audience())) {
            controller
                    .setVoters(Map.of(CONTROLLER, NOWHERE, VOTER, voter.relayTarget()))
                    .get(LIMIT_SECONDS, TimeUnit.SECONDS);
            MetadataEntry entry = new MetadataEntry(
                    CLUSTER.version(),
                    new Controller(1, ElectionConfig.DEFAULT)
                            .decide(CLUSTER, List.of(new ControllerRequest.BrokerGone(1, 1)), 0)
                            .changes());
            controller.append(entry).get(LIMIT_SECONDS, TimeUnit.SECONDS);
        }
    }

    private static QuorumLog.Place place(QuorumLog.Place stage, int id) {
        return new QuorumLog.Place(stage.folder().resolve(Integer.toString(id)), stage.clusterId(), id, stage.key());
    }

    private static final class Audience implements QuorumLog.Listener {
        @Override
        public void applied(MetadataImage image) {}

        @Override
        public void controls() {}

        @Override
        public void controlsNoLonger() {}

        @Override
        public void removed() {}

        @Override
        public void failed(String reason) {}
    }
}

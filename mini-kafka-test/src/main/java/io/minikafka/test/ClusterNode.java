package io.minikafka.test;

import io.minikafka.broker.Broker;
import io.minikafka.broker.BrokerInternals;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.metadata.QuorumLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;

/** A broker or the controller of a {@link MiniKafkaCluster}. It keeps its ports and files while it is stopped. Not thread-safe. */
final class ClusterNode implements AutoCloseable {
    private final TestFolder folder;
    private final QuorumLog.Opener quorum;
    private BrokerConfig config; // null before the first start, as the next one
    private String address;
    private Broker broker; // null while it is stopped

    ClusterNode(TestFolder folder, QuorumLog.Opener quorum) {
        this.folder = folder;
        this.quorum = quorum;
    }

    /** The first start. A port that is 0 gets a free one. */
    void start(Map<String, String> wanted) {
        try {
            TestPorts.start(
                    TestSettings.ofBroker(folder, wanted),
                    settings -> run(BrokerConfig.of(NodeSettings.withOwnVote(settings))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        folder.cleanUp();
    }

    void startAgain() {
        try {
            if (broker == null) {
                run(config);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void run(BrokerConfig next) throws IOException {
        broker = DaemonStart.of(() -> BrokerInternals.start(next, new FaultyDisk(), BrokerClock.system(), quorum));
        config = next;
        address = TestPorts.addressOf(broker, next);
    }

    void stop() {
        running().ifPresent(Broker::close);
        broker = null;
    }

    Optional<Broker> running() {
        return Optional.ofNullable(broker);
    }

    int id() {
        return config.brokerId();
    }

    String address() {
        return address;
    }

    @Override
    public void close() {
        try {
            stop();
        } finally {
            folder.close();
        }
    }
}

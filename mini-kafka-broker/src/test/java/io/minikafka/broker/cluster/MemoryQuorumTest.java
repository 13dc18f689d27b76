package io.minikafka.broker.cluster;

import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.QuorumLog;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class MemoryQuorumTest extends QuorumLogContract {
    @Override
    protected Machines machines(Path folder) {
        MemoryQuorum quorum = new MemoryQuorum();
        return new Machines() {
            @Override
            public InetSocketAddress address(int id) {
                return InetSocketAddress.createUnresolved("broker-" + id, 9092);
            }

            private QuorumLog.Place place(int id) {
                return new QuorumLog.Place(folder, "cluster", id, Optional.empty());
            }

            @Override
            public QuorumLog found(int id, MetadataImage first, QuorumLog.Listener listener) {
                return quorum.found(place(id), address(id), first, listener);
            }

            @Override
            public QuorumLog open(int id, QuorumLog.Listener listener) {
                return quorum.open(place(id), listener);
            }

            @Override
            public void kill(int id) {
                quorum.kill(id);
            }

            @Override
            public void move(int id) {}

            @Override
            public void close() {
                quorum.close();
            }
        };
    }
}

package io.minikafka.broker.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.SecurityImage;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A controller of two brokers and 10,000 partitions. */
final class ManyPartitionsTest {
    private static final int PARTITIONS = 10_000;

    private final Controller controller = new Controller(60_000, ElectionConfig.DEFAULT);

    /** Broker 1 is the preferred leader of all. */
    private static MetadataImage ledBy(int leader) {
        List<Integer> none = List.of();
        PartitionImage partition = new PartitionImage(
                List.of(1, 2), none, none, List.of(1, 2), none, none, leader, 0, 0, -1, PartitionImage.AS_TOPIC);
        TopicImage topic = new TopicImage("orders", "id", Collections.nCopies(PARTITIONS, partition), 2, Map.of(), 0);
        return new MetadataImage(
                1, Map.of("orders", topic), Map.of(1, broker(1), 2, broker(2)), 0, SecurityImage.EMPTY);
    }

    private static BrokerImage broker(int id) {
        return new BrokerImage(id, "folder " + id, 1, "host", 9092, BrokerImage.State.ACTIVE, false);
    }

    @Test
    void aHeartbeatOfAnIdleClusterLooksAtNoPartition() {
        MetadataImage image = ledBy(1);
        List<ControllerRequest> heartbeat = List.of(
                new ControllerRequest.Heartbeat(2, 1, 1, false, Set.of(), Map.of(), Set.of(), AsideReason.NONE));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        controller.decide(image, heartbeat, 0);

        long before = threads.getCurrentThreadAllocatedBytes();
        controller.decide(image, heartbeat, 500);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertThat(allocated).isLessThan(2 * PARTITIONS);
    }

    @Test
    void preferredLeadersReturnInTwentySteps() {
        MetadataImage image = ledBy(2);
        assertThat(controller.decide(image, List.of(), 0).changes()).isEmpty();

        for (int step = 0; step < 20; step++) {
            image = new MetadataEntry(
                            image.version(),
                            controller.decide(image, List.of(), 10_000).changes())
                    .applyTo(image);
        }

        assertThat(image.existing("orders").replicas()).allMatch(partition -> partition.leader() == 1);
    }
}

package io.minikafka.it.queue;

import static io.minikafka.it.queue.TestQueue.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.feature.queue.QueueFeature;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.queue.TestQueue.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A queue whose leader or coordinator goes. */
@Timeout(120)
final class QueueFailoverTest {
    private QueueCluster cluster;
    private TestQueue queue;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        cluster = new QueueCluster(folder);
        cluster.start();
        queue = cluster.queue("jobs");
        queue.create(QueueCluster.ledBy(cluster.leader, 1), "", "'share.ordering':'key'");
        queue.produceRecords("{key:'k',value:'held'},{value:'accepted'},{value:'failed'},{key:'k',value:'behind'}");
    }

    @AfterEach
    void stop() throws IOException {
        queue.close();
        cluster.close();
    }

    @Test
    void aNewLeaderHasTheSettledChangesButNoLocks() throws IOException {
        List<Job> received = queue.receive(9);
        queue.acknowledge("accept", received.subList(1, 2));
        queue.acknowledge("release", received.subList(2, 3));

        cluster.brokers.stop(cluster.leader);
        queue.moveTo(cluster.brokers.broker(cluster.third).address());

        List<Job> again = queue.receive(9);
        assertThat(again).hasToString("[held#1, failed#2]");
        assertThat(queue.tryTo("accept", received.subList(0, 1), "")).isEqualTo(121);
        queue.acknowledge("accept", again);
        assertThat(queue.receive(9)).hasToString("[behind#1]");
    }

    @Test
    void eachBrokerLearnsTheTopicsOfAQueueFromItsCoordinator() {
        queue.receive(1);

        for (int id = 1; id <= 3; id++) {
            QueueFeature queues = cluster.brokers.broker(id).state().queues();
            assertThat(queues.topicsOf("jobs").join()).containsExactly("jobs");
            assertThat(queues.topicsOf("unknown").join()).isEmpty();
        }
    }

    @Test
    void aLeaderThatIsReplacedDropsItsQueueAndEndsItsWaitingFetches() throws IOException {
        List<Job> received = queue.receive(9);
        RawClient worker = queue.connect();
        long waiting = worker.send("receive", queue.asking("maxWaitMs:25000,format:'batches',untilDisconnect:true"));
        worker.call("receive", queue.asking("maxWaitMs:0,format:'batches',untilDisconnect:true"))
                .result();

        queue.call(
                "reassignPartitions",
                "{partitions:[{topic:'$',partition:0,replicas:[" + cluster.third + "," + cluster.coordinator + "]}]}");

        assertThat(worker.await(waiting)
                        .envelope()
                        .findPath("error")
                        .path("code")
                        .asInt())
                .isEqualTo(6);
        eventually(() -> assertThat(cluster.brokers
                        .broker(cluster.leader)
                        .state()
                        .queues()
                        .get()
                        .usedBytes())
                .isZero());
        assertThat(queue.receive(9)).hasToString(received.toString());
    }

    @Test
    void locksOutliveTheCoordinator() throws IOException {
        List<Job> received = queue.receive(9);

        cluster.brokers.stop(cluster.coordinator);

        eventually(() -> queue.acknowledge("accept", received.subList(0, 2)));
        assertThat(queue.receive(9)).hasToString("[behind#1]");
        queue.awaitDescribed("held:2", "lag:2");
    }

    @Test
    @Tag("long")
    void aResetSkipsNoNewRecordAfterAnUncleanElection() throws IOException {
        try (TestQueue lossy = cluster.queue("lossy")) {
            lossy.create(
                    "replicationFactor:2,replicas:[{brokers:[" + cluster.leader + "," + cluster.third + "]}]",
                    "'unclean.leader.election.enable':'true','min.insync.replicas':'1'",
                    "");
            eventually(() -> lossy.produce("kept"));
            cluster.brokers.stop(cluster.third);
            eventually(() -> lossy.produce("lost", "lost"));
            lossy.moveTo(cluster.brokers.broker(cluster.coordinator).address());
            eventually(() -> lossy.call(
                    "alterOffsets", "{share:true,groupId:'$',partitions:[{topic:'$',partition:0,to:'latest'}]}"));

            cluster.brokers.stop(cluster.leader);
            cluster.brokers.start(cluster.third);
            lossy.moveTo(cluster.brokers.broker(cluster.third).address());
            eventually(() -> lossy.produce("a", "b", "c"));

            assertThat(lossy.receive(9)).hasToString("[a#1, b#1, c#1]");
        }
    }
}

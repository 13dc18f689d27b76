package io.minikafka.broker.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.cluster.replica.ReplicaBroker;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.log.Batches;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Authorizer;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.broker.storage.LocalFileSystem;
import io.minikafka.broker.storage.OpenFiles;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.Fetch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Broker 1 leads many partitions, and the test fetches them as broker 2. */
@Tag("slow")
final class FollowerSessionTest {
    private static final int PARTITIONS = 5 * FollowerSession.SWEPT_PARTITIONS;
    private static final int MAX_BYTES = 1 << 20;
    private static final Fetch.Replica FOLLOWER = new Fetch.Replica(2, 1, List.of());
    private static final TopicPartition LAST = new TopicPartition("orders", PARTITIONS - 1);

    @TempDir
    Path path;

    private final LookUps lookUps = new LookUps();
    private FaultyDisk disk = new FaultyDisk();
    private ReplicaBroker leader;
    private FollowerSession session;
    private long request;

    /** Allows everything. It is asked for its version whenever a partition is looked up. */
    private static final class LookUps implements Authorizer {
        int count;

        @Override
        public boolean allows(String principal, String host, AclOperation operation, ResourceType type, String name) {
            return true;
        }

        @Override
        public boolean allowsAny(String principal, String host, AclOperation operation, ResourceType type) {
            return true;
        }

        @Override
        public void refused(String principal, String host, AclOperation operation, ResourceType type, String name) {}

        @Override
        public long version() {
            count++;
            return 0;
        }
    }

    private void fetchAll(int partitions) throws Exception {
        TopicImage topic = new TopicImage(
                LAST.topic(),
                TopicIds.text(new UUID(1, 1)),
                Collections.nCopies(partitions, PartitionImage.create(List.of(1, 2))),
                2,
                Map.of(),
                0);
        MetadataImage image = new MetadataImage(1, Map.of(topic.name(), topic), Map.of(), 0, SecurityImage.EMPTY);
        leader = new ReplicaBroker(
                1, 0, path, image, (id, isr) -> new CompletableFuture<>(), Duration.ofMinutes(1), disk);
        session = new FollowerSession(new Access("User:broker", "", lookUps), leader.registry, FOLLOWER);
        ask(IntStream.range(0, partitions).mapToObj(index -> from(index, 0)).toList());
        assertThat(news()).hasSize(partitions);
    }

    @AfterEach
    void stop() {
        session.close(false);
        leader.kill();
    }

    @Test
    void aFetchLooksAtFewOfTheIdlePartitions() throws Exception {
        fetchAll(PARTITIONS);
        lookUps.count = 0;

        assertThat(news()).isEmpty();

        assertThat(lookUps.count).isEqualTo(FollowerSession.SWEPT_PARTITIONS);
    }

    /** The answer to a waiting request is put off while its connection is busy, so it can come after the next request. */
    @Test
    void anEarlierRequestTakesNoNewsFromTheOneThatNamesThePartition() throws Exception {
        fetchAll(PARTITIONS);
        long earlier = request;
        leader.replica(LAST).append(Batches.batch(1000, "a"));
        ask(List.of(from(LAST.partition(), 0)));

        assertThat(session.read(earlier, MAX_BYTES).elements()).isEmpty();
        assertThat(session.readAll(earlier, MAX_BYTES).elements()).isEmpty();

        assertThat(news())
                .singleElement()
                .satisfies(element -> assertThat(element.size).isPositive());
    }

    @Test
    void theNextResponseTellsThatTheStartOfAnIdlePartitionHasMoved() throws Exception {
        fetchAll(PARTITIONS);

        copyTwoRecords().hideRecordsBefore(1);

        assertThat(news()).extracting(element -> element.offsets.logStartOffset).containsExactly(1L);
    }

    @Test
    void aStartThatRetentionHasMovedIsFoundInTurn() throws Exception {
        fetchAll(PARTITIONS);

        copyTwoRecords().log().deleteRecordsBefore(1);

        assertThat(IntStream.range(0, 5).boxed().flatMap(turn -> news().stream()))
                .extracting(element -> element.offsets.logStartOffset)
                .containsExactly(1L);
    }

    @Test
    void aResponseHoldsTheFilesOfALimitedNumberOfPartitions() throws Exception {
        fetchAll(PartitionReader.MAX_PARTITIONS + 1);
        leader.registry.partitions().forEach(partition -> partition.append(Batches.batch(1000, "a")));

        assertThat(news()).hasSize(PartitionReader.MAX_PARTITIONS);
        assertThat(news()).hasSize(1);
    }

    @Test
    void aResponseEndsEarlierWhenFilesAreScarce() throws Exception {
        disk = new FaultyDisk(new LocalFileSystem(new OpenFiles(300)));
        fetchAll(150);
        leader.registry.partitions().forEach(partition -> partition.append(Batches.batch(1000, "a")));

        int first = news().size();

        assertThat(first).isBetween(1, 149);
        assertThat(news()).hasSize(150 - first);
    }

    private Partition copyTwoRecords() {
        Partition partition = leader.replica(LAST);
        partition.append(Batches.batch(1000, "a", "b"));
        partition.log().durability().syncNow().join();
        assertThat(news()).extracting(element -> element.partition).containsExactly(LAST);
        ask(List.of(from(LAST.partition(), 2)));
        assertThat(news()).extracting(element -> element.offsets.highWatermark).containsExactly(2L);
        return partition;
    }

    private static Fetch.Partition from(int index, long offset) {
        Fetch.Epochs epochs = new Fetch.Epochs(0, offset == 0 ? -1 : 0);
        return new Fetch.Partition(
                new TopicPartition(LAST.topic(), index), Optional.empty(), offset, MAX_BYTES, epochs, -1);
    }

    private void ask(List<Fetch.Partition> partitions) {
        request = session.update(Fetch.Request.ofReplica(FOLLOWER, 0, MAX_BYTES, partitions));
    }

    private List<Fetch.Records> news() {
        FollowerSession.News news = session.readAll(request, MAX_BYTES);
        news.regions().forEach(LogRegion::close);
        return news.elements();
    }
}

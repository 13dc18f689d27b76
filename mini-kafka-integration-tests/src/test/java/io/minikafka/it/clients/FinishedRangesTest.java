package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.admin.Execution;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.OffsetSpec;
import io.minikafka.broker.Broker;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.listener.Listener;
import io.minikafka.consumer.listener.ListenerBuilder;
import io.minikafka.it.TestBroker;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a listener obeys the finished ranges in a commit. In each test, the second of four records is unfinished at first. */
final class FinishedRangesTest extends ListenerTestBase {
    private static final List<String> KEYS = List.of("a", "slow", "b", "bad");

    @Test
    void theyOutlastARestartOfTheBrokerAndAnOwnerThatFinishesNothing() {
        OffsetAndMetadata first = leaveRanges();
        duringAnOutage(() -> {});
        List<Long> attempted = new CopyOnWriteArrayList<>();
        Listener idle = group().closeTimeout(Duration.ZERO).start(record -> {
            attempted.add(record.offset());
            new CountDownLatch(1).await();
        });
        eventually(() -> assertThat(attempted).containsExactly(1L));
        idle.close();

        assertThat(lastCommit(clients).offset()).isEqualTo(first.offset());
        assertThat(handledByNextOwner()).containsExactly(1L);
    }

    @Test
    void aRecordThatWasSkippedAsUnreadableIsNotReportedAgain() {
        leaveRanges();
        List<Long> skipped = new CopyOnWriteArrayList<>();

        start(strict(group()).skipUnreadable(unreadable -> skipped.add(unreadable.offset())), record -> {});

        awaitCommitted(4);
        assertThat(skipped).isEmpty();
    }

    @Test
    void aResetToTheSameOffsetEndsThem() {
        leaveRanges();

        try (MiniKafkaAdmin operator = new MiniKafkaAdmin(clients.settings())) {
            operator.resetOffsets(name, List.of(partition()), OffsetSpec.shiftBy(0), Execution.APPLY)
                    .all()
                    .join();
        }

        assertThat(handledByNextOwner()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aResetThatKeepsTheMetadataEndsThem() {
        commit(clients, new OffsetAndMetadata(0, leaveRanges().metadata()));

        assertThat(handledByNextOwner()).containsExactly(0L, 1L, 2L, 3L);
    }

    @Test
    void theyDoNotApplyToATopicThatWasCreatedAgainEvenIfTheCommitIsCopied() throws Exception {
        OffsetAndMetadata old = leaveRanges();

        admin.deleteTopic(name);
        admin.createTopic(name, 2);
        fill(clients, KEYS);
        commit(clients, old);

        assertThat(handledByNextOwner()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void theMetadataOfAnotherProgramIsIgnored() {
        leaveRanges();

        commit(clients, new OffsetAndMetadata(1, "bgAKAAA="));

        assertThat(handledByNextOwner()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aBrokerThatRefusesThemStillGetsTheOffset(@TempDir Path folder) throws Exception {
        try (Broker small = TestBroker.start(folder, "offset.metadata.max.bytes=10", "offsets.topic.num.partitions=1");
                Admin its = new Admin(TestBroker.addressOf(small))) {
            String servers = TestBroker.addressOf(small);
            fill(new Clients(servers), KEYS);

            stopAtTheSlowRecord(group("bootstrap.servers", servers, "auto.commit.interval.ms", "3600000"));

            assertThat(its.committed(name)).containsEntry(partition(), 1L);
        }
    }

    @Test
    void theyDoNotApplyToRecordsThatReplaceLostOnes(@TempDir Path folder) throws Exception {
        assertThat(handledAfterALoss(folder, List.of("a", "slow", "other", "bad")))
                .endsWith(1L, 2L, 3L);
    }

    @Test
    void theyDoNotApplyToFewerRecordsThanWereLost(@TempDir Path folder) throws Exception {
        assertThat(handledAfterALoss(folder, List.of("a", "slow", "other"))).endsWith(1L, 2L);
    }

    /** A broker of directory format 1 starts no new leader epoch after a power cut, and a retried record keeps its timestamp. */
    private List<Long> handledAfterALoss(Path folder, List<String> others) throws Exception {
        Path beforeTheLoss = folder.resolve("before");
        Path afterTheLoss = folder.resolve("after");
        try (Broker broker = TestBroker.start(beforeTheLoss, "offsets.topic.num.partitions=1");
                Admin its = new Admin(TestBroker.addressOf(broker))) {
            its.createTopic(name, 1);
        }
        copy(beforeTheLoss, afterTheLoss);
        OffsetAndMetadata ranges;
        try (Broker broker = TestBroker.start(beforeTheLoss, "offsets.topic.num.partitions=1")) {
            String servers = TestBroker.addressOf(broker);
            fill(new Clients(servers), KEYS);
            stopAtTheSlowRecord(group("bootstrap.servers", servers));
            ranges = lastCommit(new Clients(servers));
        }

        try (Broker broker = TestBroker.start(afterTheLoss, "offsets.topic.num.partitions=1")) {
            String servers = TestBroker.addressOf(broker);
            fill(new Clients(servers), others);
            commit(new Clients(servers), ranges);
            Listener next = start(group("bootstrap.servers", servers), record -> {});

            eventually(
                    () -> assertThat(lastCommit(new Clients(servers)).offset()).isEqualTo(others.size()));
            next.close();
            return handled;
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> paths = Files.walk(from)) {
            for (Path path : paths.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }

    private OffsetAndMetadata leaveRanges() {
        fill(clients, KEYS);
        stopAtTheSlowRecord(group());
        assertThat(lastCommit(clients).offset()).isEqualTo(1);
        assertThat(lastCommit(clients).metadata()).isNotEmpty();
        return lastCommit(clients);
    }

    private void stopAtTheSlowRecord(ListenerBuilder<String, String> builder) {
        Listener listener = start(
                strict(builder).concurrency(2).skipUnreadable(unreadable -> {}).closeTimeout(Duration.ZERO));
        eventually(
                () -> assertThat(metric(listener, "records-handled-total") + metric(listener, "records-skipped-total"))
                        .isEqualTo(3));
        listener.close();
        handled.clear();
    }

    /** All records have the same timestamp. */
    private void fill(Clients to, List<String> keys) {
        try (var producer = to.producer()) {
            keys.forEach(key -> producer.send(new ProducerRecord<>(name, 0, 4_000L, key, "value")));
        }
    }

    private List<Long> handledByNextOwner() {
        start(group(), record -> {});
        awaitCommitted(4);
        return handled;
    }

    private TopicPartition partition() {
        return new TopicPartition(name, 0);
    }

    private OffsetAndMetadata lastCommit(Clients of) {
        try (var consumer = of.consumer("group.id", name)) {
            return consumer.committed(Set.of(partition())).get(partition());
        }
    }

    private void commit(Clients to, OffsetAndMetadata offset) {
        try (var consumer = to.consumer("group.id", name)) {
            consumer.commitSync(Map.of(partition(), offset));
        }
    }
}

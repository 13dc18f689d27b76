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
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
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

        assertThat(lastCommit().offset()).isEqualTo(first.offset());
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
        commit(new OffsetAndMetadata(0, leaveRanges().metadata()));

        assertThat(handledByNextOwner()).containsExactly(0L, 1L, 2L, 3L);
    }

    @Test
    void theyDoNotApplyToATopicThatWasCreatedAgainEvenIfTheCommitIsCopied() throws Exception {
        OffsetAndMetadata old = leaveRanges();

        admin.deleteTopic(name);
        admin.createTopic(name, 2);
        fill(clients);
        commit(old);

        assertThat(handledByNextOwner()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void theMetadataOfAnotherProgramIsIgnored() {
        leaveRanges();

        commit(new OffsetAndMetadata(1, "bgAKAAA="));

        assertThat(handledByNextOwner()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aBrokerThatRefusesThemStillGetsTheOffset(@TempDir Path folder) throws Exception {
        try (Broker small = TestBroker.start(folder, "offset.metadata.max.bytes=10", "offsets.topic.num.partitions=1");
                Admin its = new Admin(TestBroker.addressOf(small))) {
            String servers = TestBroker.addressOf(small);
            fill(new Clients(servers));

            stopAtTheSlowRecord(group("bootstrap.servers", servers, "auto.commit.interval.ms", "3600000"));

            assertThat(its.committed(name)).containsEntry(partition(), 1L);
        }
    }

    private OffsetAndMetadata leaveRanges() {
        fill(clients);
        stopAtTheSlowRecord(group());
        assertThat(lastCommit().offset()).isEqualTo(1);
        assertThat(lastCommit().metadata()).isNotEmpty();
        return lastCommit();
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

    /** Each call writes the same records, with the same timestamps. */
    private void fill(Clients to) {
        try (var producer = to.producer()) {
            KEYS.forEach(key -> producer.send(new ProducerRecord<>(name, 0, 4_000L, key, "value")));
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

    private OffsetAndMetadata lastCommit() {
        try (var consumer = clients.consumer("group.id", name)) {
            return consumer.committed(Set.of(partition())).get(partition());
        }
    }

    private void commit(OffsetAndMetadata offset) {
        try (var consumer = clients.consumer("group.id", name)) {
            consumer.commitSync(Map.of(partition(), offset));
        }
    }
}

package io.minikafka.it.compatibility;

import static io.minikafka.it.compatibility.Mirror.COMMITTED;
import static io.minikafka.it.compatibility.Mirror.UNCOMMITTED;
import static io.minikafka.it.compatibility.Mirror.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.doubles.JavaProcess;
import io.minikafka.it.compatibility.Mirror.Read;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A whole move into Mini Kafka, from the broker that {@code -Dminikafka.broker} names, while leaders on both sides are killed. */
@Timeout(600)
@Tag("process")
@Tag("black-box")
final class MirrorMoveTest {
    private static final int COUNTED = 200;
    private static final String GROUP = "group.id=moving";

    @TempDir
    private Path folder;

    private Brokers source;
    private Brokers target;
    private Mirror mirror;

    @AfterEach
    void stop() {
        try {
            target.close();
        } finally {
            source.close();
        }
    }

    @Test
    void fromThreeBrokersToOne() throws Exception {
        move(3, 1);
    }

    @Test
    void fromOneBrokerToThree() throws Exception {
        move(1, 3);
    }

    /** Records keep their offsets, and a group and a Kafka Streams application go on where they were. */
    private void move(int sources, int targets) throws Exception {
        source = Brokers.tested(folder.resolve("source"), sources);
        target = Brokers.mini(folder.resolve("target"), targets);
        source.start();
        target.start();
        mirror = new Mirror("move", source, target);
        String input = source.clients().topic("counted", 1);
        String output = source.clients().topic("counts", 1);

        KafkaProducer<String, String> open =
                source.clients().producer("transactional.id=open", "transaction.timeout.ms=600000");
        try (MixedWrites writes = new MixedWrites(source.clients())) {
            countHalfAtTheSource(input, output);
            copyThroughKills(writes);
            List<String> consumed = consume(source, writes.codecs, Mirror.end(source, writes.codecs) / 2);
            writes.end();
            leaveOpen(open, writes.transactions);
            assertThatBothSidesAreTheSame(writes);
            assertThatWritesAreRefused(writes.codecs);
            List<String> all = Mirror.values(source, writes.codecs);
            List<String> committed = Mirror.read(source, writes.transactions, UNCOMMITTED).stream()
                    .map(Read::value)
                    .filter(value -> value.startsWith("committed"))
                    .toList();

            mirror.run("promote", "--no-wait");
            eventually(() ->
                    assertThat(mirror.run("describe")).containsPattern("waiting +a transaction is open at the source"));
            open.abortTransaction();
            mirror.run("promote");
            source.kill();

            assertThat(Mirror.values(target, writes.transactions)).isEqualTo(committed);
            assertThatNewTransactionsCount(writes.transactions, committed);
            consumed.addAll(consume(target, writes.codecs, all.size() - consumed.size()));
            assertThat(consumed.stream().sorted())
                    .isEqualTo(all.stream().sorted().toList());
            countTheRestHere(input, output);
        } finally {
            open.close(Duration.ZERO); // otherwise it waits for the source, to abort
        }
    }

    private void copyThroughKills(MixedWrites writes) throws Exception {
        eventually(() -> {
            assertThat(Mirror.start(source, writes.retained)).as("retention").isPositive();
            assertThat(Mirror.end(source, writes.compacted))
                    .as("compaction")
                    .isGreaterThan(Mirror.values(source, writes.compacted).size());
        });
        mirror.create();
        Runnable progress = () -> {
            long wanted = Mirror.end(source, writes.codecs) + 30;
            eventually(() -> assertThat(Mirror.end(target, writes.codecs)).isGreaterThan(wanted));
        };
        progress.run();
        source.killAndStartLeaderOf(writes.codecs, progress);
        progress.run();
        target.killAndStartLeaderOf(writes.codecs, progress);
        progress.run();
    }

    /** The committed transaction after the open one is hidden from read_committed on both sides, until that one ends. */
    private void leaveOpen(KafkaProducer<String, String> open, String topic) throws Exception {
        open.initTransactions();
        open.beginTransaction();
        open.send(new ProducerRecord<>(topic, 0, null, "open")).get();
        commit(source, "after-open", topic, "committed after the open one");
    }

    private static void commit(Brokers brokers, String id, String topic, String value) {
        try (KafkaProducer<String, String> producer = brokers.clients().producer("transactional.id=" + id)) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, 0, null, value));
            producer.commitTransaction();
        }
    }

    private void assertThatBothSidesAreTheSame(MixedWrites writes) throws Exception {
        try (Admin admin = source.clients().admin()) { // or it would soon be empty
            AlterConfigOp keep = new AlterConfigOp(new ConfigEntry("retention.ms", "-1"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, writes.retained), List.of(keep)))
                    .all()
                    .get();
        }
        source.clients().write(writes.retained, 1, 3);
        for (String topic : List.of(writes.codecs, writes.transactions, writes.retained)) {
            mirror.awaitSame(topic, UNCOMMITTED);
            mirror.awaitSame(topic, COMMITTED);
        }
        eventually(() -> {
            assertThat(Mirror.start(target, writes.retained)).isEqualTo(Mirror.start(source, writes.retained));
            // Each side compacts at its own time, so only the latest record of each key is sure to be there.
            assertThat(latest(target, writes.compacted)).isEqualTo(latest(source, writes.compacted));
        });
        assertThat(mirror.run(
                        "verify",
                        "--assume-compacted",
                        writes.codecs,
                        writes.transactions,
                        writes.retained,
                        writes.compacted))
                .containsPattern(writes.codecs + " +equal +\\d")
                .containsPattern(writes.transactions + " +equal +\\d");
    }

    private static Map<String, Read> latest(Brokers brokers, String topic) {
        Map<String, Read> latest = new HashMap<>();
        Mirror.read(brokers, topic, COMMITTED).forEach(record -> latest.put(record.key(), record));
        return latest;
    }

    private void assertThatWritesAreRefused(String topic) {
        try (KafkaProducer<String, String> producer = target.clients().producer()) {
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>(topic, "too early"))
                            .get())
                    .cause()
                    .isNotInstanceOf(RetriableException.class)
                    .hasMessageContaining("promote");
        }
    }

    private void assertThatNewTransactionsCount(String topic, List<String> before) {
        commit(target, "open", topic, "committed here");
        List<String> expected = new ArrayList<>(before);
        expected.add("committed here");
        eventually(() -> assertThat(Mirror.values(target, topic)).containsExactlyInAnyOrderElementsOf(expected));
    }

    /** Reads at least so many records as a member of the group, and commits them. */
    private static List<String> consume(Brokers brokers, String topic, long count) {
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                brokers.clients().consumer(GROUP, "enable.auto.commit=false", "max.poll.records=50")) {
            consumer.subscribe(List.of(topic));
            await().atMost(Duration.ofSeconds(90))
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                        return values.size() >= count;
                    });
            consumer.commitSync();
        }
        return values;
    }

    /** The application is killed, so it may leave a transaction open. It never sees the last records. */
    private void countHalfAtTheSource(String input, String output) throws Exception {
        writeSameKey(source, input);
        try (JavaProcess application = count(source, input, output, "state-at-the-source")) {
            source.clients().readCommitted(output, COUNTED / 2);
            writeSameKey(source, input);
            application.kill();
        }
        writeSameKey(source, input);
    }

    /** It has no local state, so it restores its counts from the copy of its changelog. */
    private void countTheRestHere(String input, String output) throws Exception {
        writeSameKey(target, input);
        try (JavaProcess application = count(target, input, output, "state-here")) {
            target.clients().readCommitted(output, 4 * COUNTED);
            application.kill();
        }
        assertThat(Mirror.values(target, output))
                .isEqualTo(IntStream.rangeClosed(1, 4 * COUNTED)
                        .mapToObj(Integer::toString)
                        .toList());
    }

    private JavaProcess count(Brokers brokers, String input, String output, String state) {
        List<String> args =
                List.of(brokers.address(), input, output, folder.resolve(state).toString());
        return JavaProcess.start(CountingApplication.class, args, folder.resolve("counting.log"), line -> {});
    }

    private static void writeSameKey(Brokers brokers, String topic) {
        try (KafkaProducer<String, String> producer = brokers.clients().producer()) {
            for (int i = 0; i < COUNTED; i++) {
                producer.send(new ProducerRecord<>(topic, "key", "value"));
            }
        }
    }
}

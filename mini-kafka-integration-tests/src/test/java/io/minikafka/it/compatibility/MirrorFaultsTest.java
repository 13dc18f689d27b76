package io.minikafka.it.compatibility;

import static io.minikafka.it.compatibility.Mirror.UNCOMMITTED;
import static io.minikafka.it.compatibility.Mirror.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.RawClient;
import io.minikafka.it.compatibility.Mirror.Read;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A source that changes its past, and crashes during a promotion. The source is the broker that {@code -Dminikafka.broker} names. */
@Timeout(240)
@Tag("process")
final class MirrorFaultsTest {
    @TempDir
    private static Path folder;

    private static Brokers source;
    private static Brokers target;

    @BeforeAll
    static void start() throws IOException {
        source = Brokers.tested(folder.resolve("source"), 1);
        target = Brokers.mini(folder.resolve("target"), 1);
        source.start();
        target.start();
    }

    @AfterAll
    static void stop() {
        try {
            target.close();
        } finally {
            source.close();
        }
    }

    private static String topic(String name, int partitions) throws Exception {
        String topic = source.clients().topic(name, partitions);
        source.clients().write(topic, 1, 10);
        return topic;
    }

    /** Returns when the mirror has the topic's records. */
    private static Mirror mirrorOf(String topic) {
        Mirror mirror = new Mirror(topic, source, target);
        mirror.create("--topics", topic);
        mirror.awaitSame(topic, UNCOMMITTED);
        return mirror;
    }

    private static void awaitStop(Mirror mirror) {
        eventually(() -> assertThat(mirror.tryTo("describe").text())
                .containsIgnoringCase("stopped")
                .containsIgnoringCase("delete"));
    }

    @Test
    void aTopicThatIsCreatedAgainStopsItsCopyUntilThatIsDeleted() throws Exception {
        String topic = topic("again", 1);
        Mirror mirror = mirrorOf(topic);
        List<Read> before = Mirror.read(target, topic, UNCOMMITTED);

        try (Admin admin = source.clients().admin()) {
            admin.deleteTopics(List.of(topic)).all().get();
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        }
        source.clients().awaitChangesInApacheKafka();
        source.clients().write(topic, 101, 130);

        awaitStop(mirror);
        assertThat(Mirror.read(target, topic, UNCOMMITTED)).isEqualTo(before);
        try (Admin admin = target.clients().admin()) {
            admin.deleteTopics(List.of(topic)).all().get();
        }
        eventually(() -> assertThat(mirror.tryTo("describe").text()).doesNotContainIgnoringCase("stopped"));
        mirror.awaitSame(topic, UNCOMMITTED);
    }

    @Test
    void aSourceThatHasLostRecordsStopsTheCopyAlsoIfItHasGrownSince() throws Exception {
        String shorter = topic("shorter", 1);
        String longer = topic("longer", 1);
        Path data = Brokers.folderOf(folder.resolve("source"), 1).resolve("data");
        source.kill();
        copy(data, folder.resolve("backup"));
        source.start();
        source.clients().write(shorter, 11, 20);
        source.clients().write(longer, 11, 20);
        List<Mirror> mirrors = List.of(mirrorOf(shorter), mirrorOf(longer));
        mirrors.get(1).run("pause");

        source.kill();
        Files.move(data, folder.resolve("lost"));
        Files.move(folder.resolve("backup"), data);
        source.start();
        source.clients().write(longer, 101, 110);
        source.clients().write(longer, 111, 120);
        mirrors.get(1).run("resume");

        for (Mirror mirror : mirrors) {
            awaitStop(mirror);
            assertThat(Mirror.values(target, mirror.name()))
                    .isEqualTo(IntStream.rangeClosed(1, 20)
                            .mapToObj(Integer::toString)
                            .toList());
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> paths = Files.walk(from)) {
            for (Path path : paths.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /** The source removes the first record of a key, and then its tombstone, while the mirror is paused. */
    @Test
    void aCopyThatHasMissedATombstoneStops() throws Exception {
        String topic = source.clients()
                .topic(
                        "tombstones",
                        1,
                        "cleanup.policy=compact",
                        "segment.ms=100",
                        "min.cleanable.dirty.ratio=0.01",
                        "delete.retention.ms=100");
        try (KafkaProducer<String, String> producer = source.clients().producer()) {
            producer.send(new ProducerRecord<>(topic, "deleted", "value")).get();
            Mirror mirror = mirrorOf(topic);
            mirror.run("pause");
            producer.send(new ProducerRecord<>(topic, "deleted", null)).get();
            eventually(() -> {
                producer.send(new ProducerRecord<>(topic, "other", "value")).get();
                assertThat(Mirror.read(source, topic, UNCOMMITTED))
                        .noneMatch(record -> record.key().equals("deleted"));
            });

            mirror.run("resume");

            awaitStop(mirror);
            assertThat(mirror.run("describe")).contains("delete.retention.ms");
            assertThat(mirror.tryTo("promote").status()).isEqualTo(1);
        }
    }

    /** Without force, the kill comes while it waits for the source; with force, while it seals the partitions. */
    @ParameterizedTest(name = "force: {0}")
    @CsvSource({"false", "true"})
    void aPromotionIsFinishedAfterACrash(boolean force) throws Exception {
        int partitions = 20;
        String topic = topic("crashed", partitions);
        try (KafkaProducer<String, String> open =
                source.clients().producer("transactional.id=" + topic, "transaction.timeout.ms=600000")) {
            open.initTransactions();
            open.beginTransaction();
            IntStream.range(0, partitions).forEach(i -> open.send(new ProducerRecord<>(topic, i, null, "open")));
            open.flush();
            Mirror mirror = mirrorOf(topic);

            int port = Integer.parseInt(target.address().substring("127.0.0.1:".length()));
            try (RawClient client = new RawClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
                client.call("alterMirror", "{name:'" + topic + "',action:'promote',force:" + force + "}")
                        .result();
                target.kill();
            }
            target.start();
            open.abortTransaction();

            eventually(() -> assertThat(mirror.tryTo("describe").text()).containsIgnoringCase("promoted"));
        }
        target.clients().write(topic, 11, 100);
        assertThat(Mirror.values(target, topic))
                .containsExactlyInAnyOrderElementsOf(IntStream.rangeClosed(1, 100)
                        .mapToObj(Integer::toString)
                        .toList());
    }
}

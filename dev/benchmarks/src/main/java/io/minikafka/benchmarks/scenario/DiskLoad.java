package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.system.MiniKafka;
import io.minikafka.benchmarks.system.Pause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** What keeps a slow disk busy beside the live traffic. */
enum DiskLoad {
    NOTHING("nothing"),
    OTHER_PROGRAM("another program's reads"),
    REPLAY("a replay"),
    WRITES("60 MB/s of writes"),
    FLOOD("a flood of 250 MB/s"),
    RESTART("a restart"),
    COPY("the copy to an empty broker"),
    CHECK("topics check"),
    BACKUP("a backup"),
    COMPACTION("compaction"),
    DELETION("the deletion of the old topics");

    final String text;

    DiskLoad(String text) {
        this.text = text;
    }

    /** Whether its own rate is reported too. */
    boolean hasRate() {
        return this == REPLAY || writtenPerSecond() > 0 || this == COPY;
    }

    boolean isOnlyOurs() {
        return this == CHECK || this == BACKUP;
    }

    /** In MB. */
    private int writtenPerSecond() {
        return switch (this) {
            case WRITES -> 60;
            case FLOOD -> 250;
            default -> 0;
        };
    }

    int megabytes(SlowDiskStand on) {
        return writtenPerSecond() > 0 ? writtenPerSecond() * on.stand.seconds() : on.oldMegabytes();
    }

    /** What comes before the measurement. */
    void prepare(SlowDiskStand on) throws IOException {
        if (writtenPerSecond() > 0) {
            on.call(on.loaders.get(0), "createTopic", name(), Map.of("partitions", 6, "configs", Map.of()));
        } else if (this == COPY) {
            on.brokers.get(on.brokers.size() - 1).close();
            empty(on.disks.get(on.disks.size() - 1).volume(), on.stand.ours());
        }
        on.settle();
    }

    /** Kafka needs the files that formatting has written, so it keeps its metadata. */
    private static void empty(Path volume, boolean isOurs) throws IOException {
        try (Stream<Path> files = Files.list(volume)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (isOurs || name.startsWith("old-") || name.startsWith("live-")) {
                    Folders.delete(file);
                }
            }
        }
    }

    void run(SlowDiskStand on) throws IOException, InterruptedException, ExecutionException {
        int seconds = on.stand.seconds();
        switch (this) {
            case NOTHING -> Pause.millis(seconds * 1000L);
            case OTHER_PROGRAM -> on.disks.get(0).readFor(seconds);
            case REPLAY -> on.replay();
            case WRITES, FLOOD ->
                on.call(
                        on.loaders.get(0),
                        "bulk",
                        name(),
                        Map.of("megabytes", megabytes(on), "megabytesPerSecond", writtenPerSecond()));
            case RESTART -> {
                on.brokers.get(on.brokers.size() - 1).close();
                on.startLastAgain();
            }
            case COPY -> on.startLastAgain();
            case CHECK -> {
                for (String topic : SlowDiskStand.OLD_TOPICS) {
                    new MiniKafka()
                            .run(
                                    on.stand.logFile("check"),
                                    "topics",
                                    "check",
                                    topic,
                                    "--bootstrap-server",
                                    on.address());
                }
            }
            case BACKUP -> Buckets.save(on.brokers.get(0));
            case COMPACTION -> {
                compact(on);
                Pause.millis(seconds * 1000L);
            }
            case DELETION -> {
                on.admin().deleteTopics(SlowDiskStand.OLD_TOPICS).all().get();
                Pause.millis(seconds * 1000L / 4);
            }
        }
    }

    private static void compact(SlowDiskStand on) throws InterruptedException, ExecutionException {
        AlterConfigOp compact =
                new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET);
        for (String topic : SlowDiskStand.OLD_TOPICS) {
            on.admin()
                    .incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(compact)))
                    .all()
                    .get();
        }
    }
}

package io.minikafka.it.upgrade;

import static io.minikafka.it.upgrade.Brokers.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minikafka.doubles.ProcessCluster;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Has the brokers of a release store the {@link SampleData}, kills them, and packs their files for {@link EveryReleaseTest}.
 *
 * <p>Arguments: the release's {@code mini-kafka-broker.jar}, with its other jars beside it; its newest directory format; {@code single} or
 * {@code cluster}; and the archive to write. The archive has the data directories, the bucket, and {@code expected.json}.
 * The certificate in it names the machine, so run this with a host name and a network of its own.
 */
public final class ArchiveWriter {
    /** The metadata of a cluster has them. No test takes these ports otherwise. */
    static final List<Integer> PORTS = List.of(11391, 11392, 11393);

    /** Stands for the directory of the archive in its JSON files. */
    static final String DIRECTORY = "/UNPACKED";

    static final String RESTORED = "restored-by-release";

    private static final int SOURCE_PORT = 11394;

    private final List<String> program;
    private final int format;
    private final Path work;

    private ArchiveWriter(List<String> program, int format, Path work) {
        this.program = program;
        this.format = format;
        this.work = work;
    }

    public static void main(String[] args) {
        try {
            Path work = Files.createTempDirectory("release-data");
            ArchiveWriter writer = new ArchiveWriter(List.of("-jar", args[0]), Integer.parseInt(args[1]), work);
            writer.write(args[2].equals("cluster") ? PORTS : PORTS.subList(0, 1));
            writer.pack(Path.of(args[3]));
        } catch (IOException | InterruptedException | RuntimeException | AssertionError e) {
            e.printStackTrace();
            System.exit(1);
        }
        System.exit(0); // the clients are still open
    }

    private void write(List<Integer> ports) throws IOException, InterruptedException {
        int[] ids = IntStream.rangeClosed(1, ports.size()).toArray();
        boolean hasBucket = format >= (ids.length == 1 ? 4 : 8);
        Brokers brokers = new Brokers(ports);
        SampleData data = new SampleData(brokers, format);
        ObjectNode expected = RawClient.JSON.createObjectNode();
        if (format >= 2) {
            expected.set("security", writeSecurity());
        }
        try (ProcessCluster cluster = new ProcessCluster(work, ports)) {
            configure(cluster, ids.length, hasBucket);
            cluster.start(program, ids);
            data.writeFirstPart();
            if (hasBucket) {
                writeTieredTopic(data);
            }
            if (format >= 3) {
                try (ProcessCluster source = new ProcessCluster(work.resolve("source"), List.of(SOURCE_PORT))) {
                    source.start(program, 1);
                    data.writeMirror(new Brokers(List.of(SOURCE_PORT)));
                }
            }
            IntStream.of(ids).forEach(cluster::stop);
            cluster.set("log.flush.offset.checkpoint.interval.ms=3600000"); // keeps the journal
            cluster.start(program, ids);
            if (format >= 8 && ids.length > 1) { // the metadata log gets a record that takes a broker out of all ISRs
                cluster.stop(2);
                cluster.start(program, 2);
            }
            data.writeSecondPart();
            if (format >= 5) {
                brokers.call("alterConfigs", "{brokers:[{set:{'deletion.paused':'true'}}]}");
            }
            if (hasBucket) {
                brokers.call("saveBucket", "{}");
            }
            expected.set("answers", Answers.collect(brokers, format));
            if (format >= 8) {
                expected.set("losses", Answers.collectLosses(brokers));
                assertThat(expected.get("losses")).isNotEmpty();
            }
            cluster.killAll();
        }
        if (format >= 8 && ids.length == 1) {
            restore();
        }
        if (format >= 5 && ids.length == 1) {
            expected.set("syncedBytes", syncedBytes(work.resolve("broker-1")));
        }
        Files.writeString(work.resolve("expected.json"), expected.toString());
    }

    /** Broker 1 begins alone, also if it then founds a cluster. */
    private JsonNode writeSecurity() throws IOException {
        List<Integer> port = PORTS.subList(0, 1);
        try (ProcessCluster alone = new ProcessCluster(work, port)) {
            configure(alone, 1, false);
            alone.set("authentication=required", "authorization=acl", "admin.password=" + SampleData.PASSWORD);
            if (format >= 8) {
                alone.set("tls=auto", "tls.required=false");
            }
            alone.start(program, 1);
            Brokers admin = new Brokers(port).as("admin", SampleData.PASSWORD);
            new SampleData(admin, format).writeSecurity();
            JsonNode answers = Answers.collectSecurity(admin);
            if (format >= 8) {
                loseRecord(admin, alone);
            } else {
                alone.stop(1);
            }
            return answers;
        }
    }

    /** Stops the broker, and cuts a record off a segment, so that the next start stores a loss. */
    private void loseRecord(Brokers admin, ProcessCluster alone) throws IOException {
        Path segment = work.resolve("broker-1/lossy-0/00000000000000000000.log");
        new SampleData(admin, format).createTopic("lossy", 1, "");
        admin.produce("lossy", 0, "{value:'kept'}");
        byte[] kept = Files.readAllBytes(segment);
        admin.produce("lossy", 0, "{value:'lost'}");
        alone.stop(1);
        Files.write(segment, kept);
    }

    /** The release restores its own backup into the directory {@link #RESTORED}. */
    private void restore() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("java"));
        command.addAll(program);
        command.addAll(List.of(
                "restore", "--copy", "--data-dir", work.resolve(RESTORED).toString()));
        command.addAll(List.of("--set", "bucket.url=" + work.resolve("bucket").toUri()));
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
    }

    private void configure(ProcessCluster cluster, int size, boolean hasBucket) {
        cluster.set("log.retention.ms=-1", "offsets.topic.num.partitions=1", "group.max.session.timeout.ms=1800000");
        cluster.set("log.cleaner.backoff.ms=100", "log.retention.check.interval.ms=200");
        if (format >= 2) {
            cluster.set("transaction.state.log.num.partitions=1");
        }
        if (format >= 3 && size == 3) {
            cluster.node(3).set("process.roles=controller");
        }
        if (format >= 5 && format < 8) { // later releases always have a journal
            cluster.set("log.flush.policy=commit", "log.journal.min.partitions=1");
        }
        if (hasBucket) {
            cluster.set("bucket.url=" + work.resolve("bucket").toUri(), "bucket.interval.ms=2000");
        }
    }

    /** The first records of {@code clicks} are only in the bucket. */
    private void writeTieredTopic(SampleData data) {
        Brokers brokers = data.brokers();
        data.createTopic("clicks", 1, "'remote.storage.enable':'true','local.retention.ms':'1','segment.ms':'1'");
        brokers.produce("clicks", 0, "{value:'a',timestamp:1000}", "{value:'b',timestamp:2000}", "{value:'c'}");
        eventually().until(() -> {
            brokers.call("saveBucket", "{}");
            return !Files.exists(work.resolve("broker-1/clicks-0/00000000000000000000.log"));
        });
        if (format >= 5) {
            long savedMs = brokers.call("saveBucket", "{}").get("savedUpToMs").asLong();
            brokers.call("restoreTopic", "{topic:'bills',atMs:%d,newName:'restored',acceptNewReaders:true}", savedMs);
            eventually().until(() -> brokers.values("restored", 0).size() == 2);
        }
    }

    /** For each segment that the journal extends, its size without those batches, or -1 if it creates it. A power failure can cut it back to that. */
    private static ObjectNode syncedBytes(Path data) throws IOException {
        ObjectNode sizes = RawClient.JSON.createObjectNode();
        try (Stream<Path> files = Files.list(data.resolve("journal"))) {
            for (Path file : files.toList()) {
                ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file));
                while (in.remaining() >= 20
                        && in.getInt(in.position() + 8) == in.position()
                        && in.getInt(in.position() + 16) > 0) {
                    int end = in.position() + 20 + in.getInt(in.position() + 16);
                    in.position(in.position() + 20);
                    while (in.position() < end) {
                        byte[] partition = new byte[in.getShort()];
                        in.get(partition).getLong(); // the mark
                        String segment =
                                String.format(Locale.ROOT, "%s/%020d.log", new String(partition, UTF_8), in.getLong());
                        int position = in.getInt();
                        sizes.put(
                                segment, Math.min(position, sizes.path(segment).asInt(position)));
                        int size = in.getInt();
                        in.position(in.position() + size);
                    }
                }
            }
        }
        assertThat(sizes).as("the segments in the journal").isNotEmpty();
        return sizes;
    }

    /** Leaves out the lock files, which name the machine, and the brokers' output. */
    private void pack(Path archive) throws IOException {
        try (Stream<Path> files = Files.walk(work);
                ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                String name = work.relativize(file).toString();
                if (name.matches("source/.*|.*\\.lock|.*\\.err")) {
                    continue;
                }
                byte[] content = name.endsWith(".json")
                        ? Files.readString(file)
                                .replace(work.toString(), DIRECTORY)
                                .getBytes(UTF_8)
                        : Files.readAllBytes(file);
                assertThat(new String(content, ISO_8859_1).contains(work.toString()))
                        .as("%s names a directory of this machine", file)
                        .isFalse();
                zip.putNextEntry(new ZipEntry(name));
                zip.write(content);
            }
        }
    }
}

package io.minikafka.it.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.feature.bucket.restore.RestoreCommand;
import io.minikafka.broker.feature.bucket.restore.VerifyCommand;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;

/** A single broker in this process with a bucket in a directory, and the command {@code restore} with the same options. */
final class BackedUpBroker implements AutoCloseable {
    final Path folder;
    final Path bucket;
    private final List<String> settings;
    private Broker broker;
    private RawClient client;

    /** What a command has printed. */
    record Ran(int status, String out, String err) {}

    BackedUpBroker(Path folder, String... settings) throws IOException {
        this.folder = folder;
        this.bucket = Files.createDirectories(folder.resolve("mount")).resolve("bucket");
        this.settings = new ArrayList<>(List.of(
                "bucket.url=" + bucket.toUri(),
                "bucket.interval.ms=3600000",
                "offsets.topic.num.partitions=1",
                "transaction.state.log.num.partitions=1"));
        this.settings.addAll(List.of(settings));
    }

    BackedUpBroker start(String directory) throws IOException {
        return start(directory, settings);
    }

    BackedUpBroker startWithoutBucket(String directory) throws IOException {
        return start(
                directory,
                settings.stream().filter(one -> !one.startsWith("bucket.")).toList());
    }

    private BackedUpBroker start(String directory, List<String> given) throws IOException {
        stop();
        broker = TestBroker.start(folder.resolve(directory), given.toArray(new String[0]));
        client = new RawClient(broker.address());
        return this;
    }

    Broker broker() {
        return broker;
    }

    /** Returns the whole response, also if it is an error. */
    JsonNode ask(String method, String params) throws IOException {
        return client.call(method, params).envelope();
    }

    /** Returns the result, in which no element may have failed. */
    JsonNode call(String method, String params) throws IOException {
        JsonNode response = ask(method, params);
        assertThat(response.findValues("error")).as(method).isEmpty();
        return response.get("result");
    }

    void createTopic(String name, String configs) throws IOException {
        call("createTopics", "{topics:[{name:'" + name + "',partitions:1,configs:{" + configs + "}}]}");
    }

    void produce(String topic, String... values) throws IOException {
        for (String value : values) {
            produceRecord(topic, "{value:'" + value + "'}");
        }
    }

    void produceRecord(String topic, String record) throws IOException {
        call("produce", "{partitions:[{topic:'" + topic + "',partition:0,records:[" + record + "]}]}");
    }

    /** Returns the time up to which all is saved. The restore point is older if nothing has changed since it. */
    long save() throws IOException {
        return call("saveBucket", "{}").get("savedUpToMs").asLong();
    }

    JsonNode describe() throws IOException {
        return call("describeBucket", "{}");
    }

    /** Returns the committed records of partition 0. */
    List<JsonNode> records(String topic) throws IOException {
        List<JsonNode> records = new ArrayList<>();
        long offset = offset(topic, "earliest");
        while (true) {
            JsonNode found = call(
                            "fetch",
                            "{format:'json',maxWaitMs:0,isolationLevel:'read_committed',partitions:[{topic:'" + topic
                                    + "',partition:0,offset:" + offset + "}]}")
                    .at("/partitions/0");
            found.get("records").forEach(records::add);
            long next = found.path("nextOffset")
                    .asLong(
                            found.get("records").isEmpty()
                                    ? offset
                                    : records.get(records.size() - 1)
                                                    .get("offset")
                                                    .asLong()
                                            + 1);
            if (next == offset) {
                return records;
            }
            offset = next;
        }
    }

    /** Returns each committed record of partition 0 as {@code OFFSET:VALUE}. */
    List<String> read(String topic) throws IOException {
        return records(topic).stream()
                .map(record -> record.get("offset") + ":" + record.get("value").asText())
                .toList();
    }

    long offset(String topic, String which) throws IOException {
        return call("listOffsets", "{partitions:[{topic:'" + topic + "',partition:0,timestamp:'" + which + "'}]}")
                .at("/partitions/0/offset")
                .asLong();
    }

    Ran restore(String directory, String... options) {
        List<String> words = new ArrayList<>(List.of(options));
        words.addAll(List.of(
                "--ignore-environment",
                "--broker-id",
                "1",
                "--data-dir",
                folder.resolve(directory).toString()));
        settings.forEach(setting -> words.addAll(List.of("--set", setting)));
        return restoreWithOnly(words);
    }

    static Ran restoreWithOnly(List<String> words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int status = RestoreCommand.run(
                words.toArray(new String[0]), new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
        return new Ran(status, out.toString(UTF_8), err.toString(UTF_8));
    }

    /** Runs {@code bucket verify}, which gets none of the broker's settings. */
    Ran verify(String... options) {
        String[] words = Stream.concat(Stream.of(bucket.toUri().toString(), "--ignore-environment"), Stream.of(options))
                .toArray(String[]::new);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int status = VerifyCommand.run(words, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
        return new Ran(status, out.toString(UTF_8), err.toString(UTF_8));
    }

    /** Returns what the command has printed on standard output. */
    String restored(String directory, String... options) {
        Ran ran = restore(directory, options);
        assertThat(ran.status).as(ran.err).isZero();
        return ran.out;
    }

    /** Returns the objects below a directory of the bucket, sorted by name. */
    List<Path> objects(String directory) throws IOException {
        if (!Files.exists(bucket.resolve(directory))) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(bucket.resolve(directory))) {
            return all.filter(Files::isRegularFile).sorted().toList();
        } catch (UncheckedIOException e) { // a sweep has deleted one meanwhile
            return objects(directory);
        }
    }

    static void eventually(ThrowingRunnable assertion) {
        ClusterNodes.eventually().pollInterval(Duration.ofMillis(20)).untilAsserted(assertion);
    }

    /** Stops the broker, which writes a last restore point. */
    @Override
    public void close() throws IOException {
        stop();
    }

    void stop() throws IOException {
        if (broker != null) {
            client.close();
            broker.close();
            broker = null;
        }
    }
}

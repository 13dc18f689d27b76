package io.minikafka.docs;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.Consumer;
import io.minikafka.consumer.ConsumerRecords;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.docs.RecordedFrames.Call;
import io.minikafka.docs.RecordedFrames.Frame;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.it.Dump;
import io.minikafka.it.TestBroker;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.Producer;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the program of the page once, and compares the page with the frames and files of that run. */
final class LifeOfARecordTest {
    private static final String PAGE = "docs/life-of-a-record.md";
    private static final String SEGMENT = "orders-0/00000000000000000000.log";
    private static final String REQUEST_ID = "\"id\":\\d+";

    @TempDir
    private static Path data;

    private static String page;
    private static List<Call> calls;

    @BeforeAll
    static void runTheProgram() throws IOException {
        page = Papers.read(PAGE);
        try (RecordedFrames frames = new RecordedFrames();
                Broker broker = TestBroker.start(data, "advertised.port=" + frames.port())) {
            frames.start(broker.address());
            Map<String, String> address = Map.of("bootstrap.servers", "127.0.0.1:" + frames.port());
            Map<String, String> settings = new HashMap<>(address);
            find("`([a-z.]+)=(\\w+)`").forEach(setting -> settings.put(setting.group(1), setting.group(2)));
            try (Producer<String, String> producer =
                            new MiniKafkaProducer<>(address, new StringSerializer(), new StringSerializer());
                    Consumer<String, String> consumer =
                            new MiniKafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                producer.send(new ProducerRecord<>("orders", "ann", "one coffee"))
                        .join();

                consumer.subscribe(List.of("orders"));
                ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(30));
                consumer.commitSync();

                assertThat(records)
                        .map(record -> record.key() + ": " + record.value())
                        .containsExactly("ann: one coffee");
            }
            calls = frames.calls();
        }
    }

    @Test
    void theProgramIsTheOneThatHasRun() throws IOException {
        String source =
                Papers.read("mini-kafka-integration-tests/src/test/java/io/minikafka/docs/LifeOfARecordTest.java");

        assertThat(source)
                .containsIgnoringWhitespaces(Papers.blocks(PAGE, "java").get(0));
    }

    @Test
    void theMethodsThatAreOnlyNamedWereCalled() {
        List<String> named = List.of("metadata", "initProducerId", "findCoordinator", "offsetFetch", "listOffsets");

        assertThat(named).allMatch(method -> page.contains("`" + method + "`"));
        assertThat(calls).map(Call::method).containsAll(named);
    }

    @Test
    void eachRequestWasSentAndGotTheResponseThatIsShown() throws IOException {
        List<String> sent = calls.stream()
                .map(call -> call.request().envelope() + call.response().envelope())
                .map(both -> both.replaceAll(REQUEST_ID, ""))
                .toList();
        List<MatchResult> shown = find("(?s)→ (\\{.*?\"method\":\"(\\w+)\".*?}})\n[^←]*← (\\{.*?}})\n");

        assertThat(shown)
                .map(call -> call.group(2))
                .containsExactly("produce", "consumerGroupHeartbeat", "fetch", "offsetCommit");
        for (MatchResult call : shown) {
            String both = (call.group(1) + call.group(3)).replaceAll("\n +|" + REQUEST_ID, "");
            assertThat(sent).as(both).anyMatch(withAnyIds(both).asMatchPredicate());
            assertThat(Papers.read("docs/images/life-of-a-record.svg")).contains(">" + call.group(2) + "<");
        }
    }

    @Test
    void theFrameOfTheWriteHasTheLengthsThatAreShown() {
        Frame frame = call("produce").request();
        int moreDigits = frame.envelope().length()
                - frame.envelope().replaceFirst(REQUEST_ID, "\"id\":3").length();

        assertThat(page)
                .contains(int32(frame.length() - moreDigits) + " bytes follow")
                .contains(int32(frame.envelopeLength() - moreDigits) + " of them are JSON");
    }

    private static String int32(int value) {
        return HexFormat.ofDelimiter(" ")
                        .formatHex(ByteBuffer.allocate(4).putInt(value).array()) + "    " + value;
    }

    @Test
    void theSegmentHasTheBytesThatAreShown() throws IOException {
        String dump = page.substring(page.indexOf("and nothing else:"));
        byte[] shown = HexFormat.of()
                .parseHex(Pattern.compile("(?m)^(\\p{XDigit}{2} )+")
                        .matcher(dump)
                        .results()
                        .map(MatchResult::group)
                        .collect(joining())
                        .replace(" ", ""));

        assertThat(RecordBatch.at(ByteBuffer.wrap(shown), 0).isCrcValid()).isTrue();
        assertThat(withoutTimes(shown)).isEqualTo(withoutTimes(Files.readAllBytes(data.resolve(SEGMENT))));
    }

    private static String withoutTimes(byte[] batch) {
        byte[] copy = batch.clone();
        ByteBuffer.wrap(copy)
                .putInt(RecordBatch.CRC_AT, 0)
                .putLong(RecordBatch.BASE_TIMESTAMP_AT, 0)
                .putLong(RecordBatch.MAX_TIMESTAMP_AT, 0);
        return HexFormat.of().formatHex(copy);
    }

    @Test
    void theBrokerSetsOnlyTheOffsetAndTheEpochAndReturnsTheBytesOfTheFile() throws IOException {
        byte[] file = Files.readAllBytes(data.resolve(SEGMENT));
        byte[] sent = HexFormat.of().parseHex(call("produce").request().attachment());

        RecordBatch.at(ByteBuffer.wrap(sent), 0).assign(0, 0);

        assertThat(sent).isEqualTo(file);
        assertThat(calls)
                .map(call -> call.response().attachment())
                .contains(HexFormat.of().formatHex(file));
    }

    @Test
    void theFilesHaveTheSizesThatAreShown() {
        assertThat(find("(?m)^(orders-0/\\S+) +(\\d+) bytes$"))
                .hasSize(3)
                .allSatisfy(file -> assertThat(data.resolve(file.group(1))).hasSize(Long.parseLong(file.group(2))));
    }

    @Test
    void theCommitIsTheRecordThatIsShown() {
        MatchResult shown =
                find("(?m)^(__consumer_offsets\\S+)\nkey +(.*)\nvalue +(.*)").get(0);

        assertThat(Dump.run(data.resolve(shown.group(1)).toString()).lines("record"))
                .map(record -> record.get("key") + " " + record.get("value"))
                .anyMatch(withAnyIds(shown.group(2) + " " + shown.group(3)).asMatchPredicate());
    }

    @Test
    @Tag("process")
    void theSwitchPrintsTheLinesThatAreShown(@TempDir Path folder) throws Exception {
        String section = PAGE + "#See it yourself";
        ShownCommands.createLauncher(folder);
        try (BrokerProcess broker = BrokerProcess.start(folder.resolve("data"))) {
            new ShownCommands(folder, "127.0.0.1:" + broker.address().getPort()).run(section);

            assertThat(Papers.blocks(section, "text").get(0).lines())
                    .allSatisfy(line -> assertThat(broker.err()).containsPattern(withAnyIds(line)));
            assertThat(broker.err()).doesNotContain("coffee");
        }
    }

    private static Call call(String method) {
        return calls.stream()
                .filter(call -> call.method().equals(method))
                .findFirst()
                .orElseThrow();
    }

    private static Pattern withAnyIds(String shown) {
        return Pattern.compile(
                Arrays.stream(shown.split("…", -1)).map(Pattern::quote).collect(joining("[\\w-]+")));
    }

    private static List<MatchResult> find(String regex) {
        return Pattern.compile(regex).matcher(page).results().toList();
    }
}

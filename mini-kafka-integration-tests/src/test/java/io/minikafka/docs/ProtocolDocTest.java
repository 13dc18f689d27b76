package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.common.record.BatchValidator;
import io.minikafka.common.record.InflateBudget;
import io.minikafka.common.record.KeyHash;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordCursor;
import io.minikafka.common.record.RecordRules;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class ProtocolDocTest {
    private static final String FILE = "docs/reference/json-rpc.md";

    @TempDir
    Path folder;

    @Test
    void theExchangeInHexIsWhatABrokerSays() throws IOException {
        List<byte[]> frames = new ArrayList<>();
        for (String block : framesInHex()) {
            frames.add(bytes(block));
        }

        assertThat(frames).hasSize(4);
        try (Broker broker = TestBroker.start(folder);
                RawClient client = new RawClient(broker.address())) {
            client.write(frames.get(0));
            assertThat(client.readFrame()).isEqualTo(frames.get(1));
            client.write(frames.get(2));
            assertThat(client.readFrame()).isEqualTo(frames.get(3));
        }
    }

    @Test
    void theBatchInHexHasTheRecordsThatTheTextNames() throws IOException {
        byte[] reply = bytes(framesInHex().get(3));
        byte[] attachment = RawClient.Answer.of(reply).attachment();

        RecordBatch batch = RecordBatch.at(ByteBuffer.wrap(attachment), 0);

        assertThat(batch.isCrcValid()).isTrue();
        List<String> records = new ArrayList<>();
        try (RecordCursor cursor = batch.records()) {
            while (cursor.next()) {
                records.add(cursor.offset() + " " + text(cursor.key()) + " " + text(cursor.value()) + " "
                        + cursor.headers().size());
            }
        }
        assertThat(records).containsExactly("0 ann one coffee 0", "1 bob tea 1");
    }

    @Test
    void aBrokerAnswersAsInTheConversation() throws IOException {
        String conversation =
                String.join("", Papers.blocks(FILE, "conversation")).replaceAll("\n +", "");
        List<String> lines = conversation.lines().map(line -> line.substring(2)).toList();

        assertThat(lines).isNotEmpty();
        try (Broker broker = TestBroker.start(folder, "advertised.port=9092");
                RawClient client = new RawClient(broker.address())) {
            for (int i = 0; i < lines.size(); i += 2) {
                String[] request = lines.get(i).split(" ", 2);
                JsonNode result = await().pollInSameThread()
                        .until(
                                () -> client.call(request[0], request[1]),
                                answer -> !answer.envelope()
                                        .at("/error/data/retriable")
                                        .asBoolean())
                        .result();

                assertThat(result.toString().replaceAll("(clusterId|topicId)\":\"[^\"]+", "$1\":\"…"))
                        .isEqualTo(lines.get(i + 1));
                OpenRpcSchemas.assertResult(request[0], result);
            }
        }
    }

    private static List<String> framesInHex() throws IOException {
        return List.of(Papers.read("docs/reference/exchange.hex").split("\n\n"));
    }

    @Test
    void keysBelongToThePartitionsThatTheTableGives() throws IOException {
        Matcher row = Pattern.compile(
                        "(?m)^\\| (?:`([0-9a-f ]+)`|\\(empty\\)) \\| .* \\| [0-9a-f]{8} \\| (\\d) \\| (\\d) \\| (\\d) \\|$")
                .matcher(Papers.read(FILE));
        int rows = 0;
        while (row.find()) {
            rows++;
            byte[] key = row.group(1) == null ? new byte[0] : bytes(row.group(1));
            List<Integer> partitions =
                    List.of(KeyHash.partitionFor(key, 3), KeyHash.partitionFor(key, 6), KeyHash.partitionFor(key, 7));
            assertThat(partitions)
                    .as("key %s", Arrays.toString(key))
                    .containsExactly(
                            Integer.valueOf(row.group(2)),
                            Integer.valueOf(row.group(3)),
                            Integer.valueOf(row.group(4)));
        }
        assertThat(rows).isEqualTo(8);
    }

    @Test
    void theCompressedRecordsInHexAreThoseOfTheExample() throws IOException {
        byte[] request = bytes(framesInHex().get(0));
        byte[] batch = RawClient.Answer.of(request).attachment();
        List<String> codecs = rows(FILE, "\\| (none|gzip|snappy|lz4|zstd) \\| `([0-9a-f]+)` \\|");

        assertThat(codecs).hasSize(5);
        for (int id = 0; id < codecs.size(); id++) {
            byte[] records = bytes(codecs.get(id).split(" ", 2)[1]);
            ByteBuffer compressed = ByteBuffer.allocate(RecordBatch.HEADER_BYTES + records.length);
            compressed.put(batch, 0, RecordBatch.HEADER_BYTES).put(records).flip();
            compressed.putInt(RecordBatch.LENGTH_AT, compressed.limit() - RecordBatch.LOG_OVERHEAD);
            compressed.putShort(RecordBatch.ATTRIBUTES_AT, (short) id);

            RecordBatch sent = RecordBatch.at(compressed, 0);
            sent.setProducer(sent.producerId(), sent.producerEpoch(), sent.baseSequence()); // which renews the CRC

            assertThat(sent.compression().configName()).isEqualTo(codecs.get(id).split(" ", 2)[0]);
            BatchValidator.validate(sent, InflateBudget.ofEachBatch(41), RecordRules.NONE);
            assertThat(textsOf(sent)).isEqualTo(textsOf(RecordBatch.at(ByteBuffer.wrap(batch), 0)));
        }
    }

    private static List<String> textsOf(RecordBatch batch) {
        List<String> texts = new ArrayList<>();
        try (RecordCursor cursor = batch.records()) {
            while (cursor.next()) {
                texts.add(cursor.timestamp() + " " + text(cursor.key()) + " " + text(cursor.value()) + " "
                        + cursor.headers());
            }
        }
        return texts;
    }

    @Test
    void aFetchMayBeAnsweredWithMoreThanARequestMayHave() throws IOException {
        byte[] request = bytes(framesInHex().get(0));
        byte[] batch = RawClient.Answer.of(request).attachment();
        int times = 30;

        try (Broker broker = TestBroker.start(folder, "socket.request.max.bytes=1024");
                RawClient client = new RawClient(broker.address())) {
            for (int i = 0; i < times; i++) {
                client.write(request);
                client.read();
            }
            RawClient.Answer reply = client.call("fetch", "{partitions:[{topic:'hex-demo',partition:0,offset:0}]}");

            assertThat(reply.attachment()).hasSize(times * batch.length);
        }
    }

    @Test
    void aFetchAsJsonGivesWhatIsWholeBeforeADamagedBatch() throws IOException {
        byte[] request = bytes(framesInHex().get(0));
        try (Broker broker = TestBroker.start(folder);
                RawClient client = new RawClient(broker.address())) {
            client.write(request);
            client.read();
            client.write(request);
            client.read();
        }
        Path log = folder.resolve("hex-demo-0").resolve("00000000000000000000.log");
        byte[] batches = Files.readAllBytes(log);
        batches[batches.length - 1] ^= 1;
        Files.write(log, batches);

        try (Broker broker = TestBroker.start(folder);
                RawClient client = new RawClient(broker.address())) {
            assertThat(fetchJson(client, 0))
                    .contains("one coffee", "tea", "\"offset\":1")
                    .doesNotContain("error");
            assertThat(fetchJson(client, 2)).contains("CORRUPT_MESSAGE", "offset 2");
        }
    }

    private static String fetchJson(RawClient client, long offset) throws IOException {
        String params = "{format:'json',partitions:[{topic:'hex-demo',partition:0,offset:" + offset + "}]}";
        return client.call("fetch", params).envelope().toString();
    }

    private static List<String> rows(String page, String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        List<String> rows = new ArrayList<>();
        for (String line : Papers.read(page).lines().toList()) {
            Matcher matcher = pattern.matcher(line);
            if (matcher.matches()) {
                List<String> groups = new ArrayList<>();
                for (int group = 1; group <= matcher.groupCount(); group++) {
                    groups.add(matcher.group(group));
                }
                rows.add(String.join(" ", groups));
            }
        }
        return rows;
    }

    /** What stands in front of the {@code #} of each line. */
    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.replaceAll("#.*", "").replaceAll("\\s", ""));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}

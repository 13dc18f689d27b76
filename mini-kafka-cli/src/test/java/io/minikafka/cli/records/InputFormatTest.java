package io.minikafka.cli.records;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.record.Header;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.testing.Seeds;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Tag("slow")
final class InputFormatTest {
    private static final Header ALWAYS = new Header("source", "cli".getBytes(UTF_8));
    private static final String JSON = "--json";

    private final ByteArrayOutputStream warnings = new ByteArrayOutputStream();

    @Test
    void withoutASeparatorEachLineIsAValue() throws IOException {
        assertThat(pairs("a=b\n\nc")).containsExactly("null|a=b", "null|", "null|c");
        assertThat(first("a").headers()).containsExactly(ALWAYS);
    }

    @Test
    void aLoneCarriageReturnStaysInItsLine() throws IOException {
        assertThat(pairs("50%\r100%\nnext\r\n\r\uFEFFlast\r"))
                .containsExactly("null|50%\r100%", "null|next", "null|\r\uFEFFlast\r");
        assertThat(pairs("job=copying\rrate=5\n", "-k", "=")).containsExactly("job|copying\rrate=5");
        assertThat(pairs("a\rb\n", "--tombstone")).containsExactly("a\rb|null");
        assertThat(pairs(open(new ByteArrayInputStream("\uFEFFa\rb\r\n".getBytes(UTF_16LE)))))
                .containsExactly("null|a\rb");
        assertThat(warnings.size()).isZero();
    }

    @Test
    void carriageReturnsEndTheLinesOfAnInputWithoutAnyLineFeed() throws IOException {
        assertThat(pairs("a\r\rb\r")).containsExactly("null|a", "null|", "null|b");
        assertThat(warnings.toString(UTF_8))
                .contains("input has no line feed, so each carriage return ends a line")
                .hasLineCount(1);
    }

    @Test
    void theLinesBeforeOneInAnotherEncodingAreRead() throws IOException {
        byte[] lines = "a\n".repeat(9000).concat("zoë\n").getBytes(ISO_8859_1);
        RecordSource source = open(new ByteArrayInputStream(lines));
        for (int line = 0; line < 9000; line++) {
            assertThat(source.next()).isPresent();
        }

        assertThatThrownBy(source::next)
                .hasMessage("input is not UTF-8 in line 9001; save it as UTF-8 without zero bytes");
        assertThat(pairs(open(new ByteArrayInputStream(lines), "--encoding", "windows-1252")))
                .endsWith("null|zoë");
    }

    @Test
    void aMarkOverridesTheNamedEncoding() throws IOException {
        assertThat(pairs("\uFEFFzoë\n", "--encoding", "windows-1252")).containsExactly("null|zoë");
        assertThatThrownBy(() -> pairs("a", "--encoding", "morse")).hasMessage("--encoding is 'morse'");
        assertThatThrownBy(() -> pairs("a", "--encoding", "UTF-8", "--raw")).hasMessageContaining("cannot be combined");
    }

    @Test
    void jsonMayComeFromKcat() throws IOException {
        String start =
                "{\"topic\":\"w\",\"partition\":0,\"offset\":0,\"tstype\":\"create\",\"ts\":1798939187354,\"broker\":1,";
        String line = start + "\"headers\":[\"a\",\"b\",\"n\",null],\"key\":\"k\",\"payload\":\"v\"}\n";

        assertThat(pairs(line + start + "\"key\":\"k\",\"payload\":null}", JSON))
                .containsExactly("k|v", "k|null");
        assertThat(first(line, JSON).timestamp()).isEqualTo(1798939187354L);
        assertThat(first(line, JSON).headers())
                .containsExactly(ALWAYS, new Header("a", "b".getBytes(UTF_8)), new Header("n", null));
        assertThat(warnings.size()).isZero();
        assertThatThrownBy(() -> pairs(line.replace(",null]", "]"), JSON)).hasMessageContaining("headers[1].value");
        assertThat(pairs(start + "\"payload\":\"v\",\"value\":\"edited\"}", JSON))
                .containsExactly("null|edited");
    }

    @Test
    void theFirstSeparatorEndsTheKey() throws IOException {
        assertThat(pairs("k::v::w", "-k", "::")).containsExactly("k|v::w");
    }

    @Test
    void aWholeInputIsOneRecordWithAllItsBytes() throws IOException {
        assertThat(pairs("\uFEFFa\r\n\nb\n", "--whole")).containsExactly("null|\uFEFFa\r\n\nb\n");
        assertThat(pairs("", "--whole")).containsExactly("null|");
        assertThat(pairs("\uFEFF{\r\n}", "--whole", "--schema")).containsExactly("null|{\r\n}");
    }

    @Test
    void blankLinesAreNoValuesOfASchema() throws IOException {
        assertThat(pairs("1\r\n \n2\n\n", "--schema")).containsExactly("null|1", "null|2");
    }

    @Test
    void aTabIsWrittenAsInJava() throws IOException {
        assertThat(pairs("a\\tb\tc\n\t\n", "-k", "\\t")).containsExactly("a\\tb|c", "|");
        assertThat(pairs("a\\tb\tc", "-k", "\\\\t")).containsExactly("a|b\tc");
    }

    @Test
    void aLineWithoutTheSeparatorIsNamed() {
        assertThatThrownBy(() -> pairs("k:v\r\n\r\nkv", "-k", ":")).hasMessageStartingWith("line 3 has no key");
    }

    @Test
    void rawKeepsEachByte() throws IOException {
        byte[] line = {(byte) 0xff, (byte) 0xfe, 'a', 0, '\r', 0, '\r'};

        RecordSource source = open(new ByteArrayInputStream(line), "--raw");

        assertThat(source.next().orElseThrow().value()).isEqualTo(line);
        assertThat(warnings.size()).isZero();
    }

    @Test
    void aJsonLineHasWhatARecordHas() throws IOException {
        ProducerRecord<byte[], byte[]> record = first("""
                {"key":"k","value":{"base64":"/w=="},"timestamp":5,"headers":[{"key":"h","value":null}],"offset":3}
                """, JSON);

        assertThat(record.key()).isEqualTo("k".getBytes(UTF_8));
        assertThat(record.value()).containsExactly((byte) 0xff);
        assertThat(record.timestamp()).isEqualTo(5);
        assertThat(record.headers()).containsExactly(ALWAYS, new Header("h", null));
        assertThat(warnings.size()).isZero();
    }

    @Test
    void anullValueIsATombstone() throws IOException {
        ProducerRecord<byte[], byte[]> record = first("{\"key\":\"k\",\"value\":null}", JSON);

        assertThat(record.value()).isNull();
        assertThat(record.timestamp()).isNull();
    }

    @Test
    void objectsAndArraysBecomeTheirTextWithEachNumberAsItIs() throws IOException {
        assertThat(pairs("""
                {"key": [1, {}], "value": {"price": 1.10, "id": 12345678901234567890, "in": {"base64": "☕😀"}, "e": 1e400}}
                """, JSON)).containsExactly("""
                [1,{}]|{"price":1.10,"id":12345678901234567890,"in":{"base64":"☕😀"},"e":1e400}""");
    }

    @Test
    void aFieldOfAnotherProgramIsNamedOnce() throws IOException {
        assertThat(pairs("{\"value\":\"a\",\"trace\":{\"key\":1}}\n{\"value\":\"b\",\"trace\":2}", JSON))
                .containsExactly("null|a", "null|b");
        assertThat(warnings.toString(UTF_8))
                .contains("line 1 has the unknown field trace")
                .hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"keys", "key2", "keyId", "time", "timestamp_ms", "@timestamp", "head", "readers", "values"})
    void aFieldThatIsAnotherWordIsNoMisspelling(String name) throws IOException {
        assertThat(pairs("{\"value\":\"v\",\"" + name + "\":[\"a\"]}", JSON)).containsExactly("null|v");
        assertThat(warnings.toString(UTF_8)).contains("line 1 has the unknown field " + name + ",");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"KEY", "kye", "ky", "keyy", "key ", "header", "haeders", "timeStamp", "time_stamp", "timstamp"})
    void aMisspeltFieldWhoseContentWouldBeLostIsRefused(String name) {
        assertThatThrownBy(() -> pairs("{\"value\":\"v\",\"" + name + "\":1}", JSON))
                .hasMessage("line 1 has the unknown field " + name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"key":"k"}                                     | line 3.value is missing
            {"value":5}                                     | line 3.value is 5
            5                                               | line 3 is not a JSON object
            [{"value":"v"},[1]]                             | record 2 is not a JSON object
            [{"value":"v"}                                  | line 3: not JSON: the input ends before
            {"value":"v","headers":"h"}                     | line 3.headers is "h"
            {"value":"v","headers":[{"value":"x"}]}         | line 3.headers[0].key is missing
            {"value":"v","headers":[{"key":"h","vaule":1}]} | line 3 has the unknown field headers.vaule
            {"value":"v","timestamp":"2026-01-01"}          | line 3.timestamp is "2026-01-01"
            {"Key":"k","value":"v"}                         | line 3 has the unknown field Key
            {"vaule":"v"}                                   | line 3 has the unknown field vaule
            {"value":"v","value":"w"}                       | line 3 has the field value twice
            {"value":{"base64":"AA==","n":1}}               | line 3.value has base64 and other fields
            {"value":{"n":1,"base64":"AA=="}}               | line 3.value has base64 and other fields
            {"value":{"base64":"?"}}                        | line 3.value.base64 is "?"
            {"value":"\\ud800"}                             | line 3.value has half of a surrogate pair
            {"value":"v"} {"value":"w"}                     | line 3 has more than one JSON value
            no json                                         | line 3: not JSON
            """)
    void jsonThatIsWrongIsNamedWithWhatIsWrong(String line, String said) {
        assertThatThrownBy(() -> pairs("\n\n" + line, JSON))
                .hasMessageStartingWith(said)
                .isInstanceOfSatisfying(
                        CliException.class, e -> assertThat(e.exitCode()).isEqualTo(ExitCode.USAGE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aWideEncodingWithoutItsMarkMustBeNamed(String encoding) throws IOException {
        byte[] line = "ключ:値\r\n".getBytes(Charset.forName(encoding));

        assertThatThrownBy(() -> open(new ByteArrayInputStream(line)).next())
                .hasMessage("input is not UTF-8 in line 1; save it as UTF-8 without zero bytes");
        assertThat(pairs(open(new ByteArrayInputStream(line), "--encoding", encoding)))
                .containsExactly("null|ключ:値");
    }

    @Test
    void theLimitsOfJsonAreNamed() {
        assertThatThrownBy(() -> pairs("{\"value\":" + "[".repeat(1000), JSON))
                .hasMessageStartingWith("line 1 is over a limit: ")
                .hasMessageContaining("(1000)");
        assertThatThrownBy(() -> pairs("{\"value\":[" + "0,".repeat(2_000_000), JSON))
                .hasMessageStartingWith("line 1 is too long; allowed for a record: ");
    }

    @Test
    void packedAndCutInputsAreRefused() {
        byte[] cut = "\uFEFFab".getBytes(UTF_16LE);

        assertThatThrownBy(() -> pairs("PK\3\4\24\0")).hasMessageStartingWith("input is not UTF-8");
        assertThatThrownBy(() -> open(new ByteArrayInputStream(new byte[] {0x1f, (byte) 0x8b, 8}))
                        .next())
                .hasMessageStartingWith("input is not UTF-8");
        assertThatThrownBy(() -> open(new ByteArrayInputStream(cut, 0, 5)).next())
                .hasMessageStartingWith("input is not UTF-16 in line 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16"})
    void aRecordDoesNotWaitForTheNext(String encoding) throws IOException {
        assertThat(open(thenSilent("\n", encoding)).next()).isPresent();
        assertThat(open(thenSilent("a\r\n", encoding)).next()).isPresent();
        assertThat(open(thenSilent("[{\"value\":\"a\"}\n", encoding), JSON).next())
                .isPresent();
    }

    @Test
    void eachMixOfFormsGivesTheRecordsOfTheCleanFile() throws IOException {
        long seed = Seeds.one();
        Random random = new Random(seed);
        for (int round = 0; round < 500; round++) {
            List<String> clean = new ArrayList<>();
            for (int count = random.nextInt(4); count > 0; count--) {
                clean.add(word(random) + "|{\"n\":\"" + word(random) + "\"}");
            }
            boolean json = random.nextBoolean();
            String text = json ? asJson(clean, random) : String.join("\n", clean);

            InputStream in = inPieces(saved(text, random), random);

            assertThat(pairs(json ? open(in, JSON) : open(in, "-k", "|")))
                    .as("seed " + seed)
                    .isEqualTo(clean);
        }
        assertThat(warnings.toString(UTF_8).lines()).allMatch(line -> line.contains("has no line feed"));
    }

    /** The bytes of some of these are like those of a line end, or of a byte-order mark. */
    private static String word(Random random) {
        return oneOf(random, "ann", "zoë", "\uFEFB", "\uFF21", "\u0a0d", "\u4e00", "😀") + oneOf(random, "", " x", "é");
    }

    private static String asJson(List<String> clean, Random random) {
        boolean array = random.nextBoolean();
        return clean.stream()
                .map(pair -> pair.split("\\|"))
                .map(pair -> "{\"key\":\"" + pair[0] + "\"," + oneOf(random, "", "\n  ") + "\"value\":"
                        + oneOf(
                                random,
                                pair[1],
                                pair[1].replace(":", " :\n"),
                                '"' + pair[1].replace("\"", "\\\"") + '"')
                        + "}")
                .collect(Collectors.joining(
                        array ? oneOf(random, ",", ",\n") : "\n", array ? "[" : "", array ? "]" : ""));
    }

    /** With blank lines, with LF and CRLF or with CR alone, with marks where files were joined, and in any encoding. */
    private static byte[] saved(String text, Random random) {
        Charset charset = Charset.forName(oneOf(random, "UTF-8", "UTF-8", "UTF-16LE", "UTF-16BE"));
        StringBuilder saved = new StringBuilder(charset.equals(UTF_8) && random.nextBoolean() ? "" : "\uFEFF");
        String padded = oneOf(random, "", "\n") + text + oneOf(random, "", "\n", "\n\n");
        for (int i = 0; i < padded.length(); i++) {
            char c = padded.charAt(i);
            saved.append(c == '\n' ? oneOf(random, "\n", "\r\n", "\r\n \t\r\n", "\n\uFEFF") : String.valueOf(c));
        }
        return (random.nextInt(4) == 0 ? saved.toString().replaceAll("\r?\n\uFEFF?", "\r") : saved.toString())
                .getBytes(charset);
    }

    private static String oneOf(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static InputStream inPieces(byte[] bytes, Random random) {
        int most = random.nextBoolean() ? 3 : 200;
        return new ByteArrayInputStream(bytes) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                return super.read(into, offset, Math.min(length, 1 + random.nextInt(most)));
            }
        };
    }

    /** A pipe whose writer has nothing more to say yet. */
    private static InputStream thenSilent(String text, String encoding) {
        return new SequenceInputStream(
                new ByteArrayInputStream(text.getBytes(Charset.forName(encoding))),
                new ByteArrayInputStream(new byte[0]) {
                    @Override
                    public synchronized int read(byte[] into, int offset, int length) {
                        throw new AssertionError("this read would wait");
                    }
                });
    }

    private ProducerRecord<byte[], byte[]> first(String text, String... options) throws IOException {
        return open(new ByteArrayInputStream(text.getBytes(UTF_8)), options)
                .next()
                .orElseThrow();
    }

    private List<String> pairs(String text, String... options) throws IOException {
        return pairs(open(new ByteArrayInputStream(text.getBytes(UTF_8)), options));
    }

    private static List<String> pairs(RecordSource source) throws IOException {
        List<String> pairs = new ArrayList<>();
        for (Optional<ProducerRecord<byte[], byte[]>> next = source.next(); next.isPresent(); next = source.next()) {
            byte[] key = next.get().key();
            byte[] value = next.get().value();
            pairs.add((key == null ? "null" : new String(key, UTF_8)) + "|"
                    + (value == null ? "null" : new String(value, UTF_8)));
        }
        return pairs;
    }

    private RecordSource open(InputStream in, String... options) throws IOException {
        boolean json = List.of(options).contains(JSON);
        InputFormat format = json ? new InputFormat() : CommandLine.populateCommand(new InputFormat(), options);
        InputWarnings told =
                new InputWarnings(new PrintStream(warnings, true, UTF_8), "produce", Optional.of(() -> {}));
        return format.reader(new RecordTemplate("orders", null, null, List.of(ALWAYS)), json, told)
                .open("input", in);
    }
}

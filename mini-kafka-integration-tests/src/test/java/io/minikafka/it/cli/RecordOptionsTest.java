package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.terminal.Terminals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The options of {@code produce} and {@code consume} that need no schema. */
final class RecordOptionsTest extends CliTestBase {
    private static final String TIMED = """
{"value":"a","timestamp":1000}
{"value":"b","timestamp":2000}
{"value":"c","timestamp":3000}
""";

    @Test
    void untilEndsBeforeAnOffsetOrATime() {
        createWithoutRetention("until", 1);
        produce("until", TIMED, "--json", "-p", "0", "--set", "linger.ms=0");

        assertThat(consume("until", "--until", "2")).isEqualTo("a\nb\n");
        assertThat(consume("until", "--until", "99")).isEqualTo("a\nb\nc\n");
        assertThat(consume("until", "--until", "1970-01-01T00:00:02Z")).isEqualTo("a\n");
        assertThat(consume("until", "--until", "2999-01-01")).isEqualTo("a\nb\nc\n");
        assertThat(consume("until", "--until", "2", "--last", "1")).isEqualTo("b\n");
        assertThat(consume("until", "--until", "1", "--from", "2")).isEmpty();
        assertThat(consume("until", "--until", "3", "--follow", "-p", "0")).isEqualTo("a\nb\nc\n");
        assertFails(
                run("consume", "until", "--until", "1h", "--follow"),
                2,
                "consume: --follow can wait only for an offset");
        assertFails(run("consume", "until", "--until", "1", "-g", "g"), 2, "consume: --until cannot be combined");
    }

    @Test
    void aTemplateNamesPartsAndFields() {
        createWithoutRetention("shaped", 1);
        produce("shaped", """
{"key":"k","value":{"a":{"b/c":[1.50,{"d":"x y"}]}},"timestamp":1000,"headers":[{"key":"h.1","value":"v"}]}
{"value":"no json","timestamp":2000}
""", "--create", "--json", "-p", "0");

        assertThat(consume(
                        "shaped",
                        "--format",
                        "{topic}/{partition}/{offset}\\t{timestamp} {time} {key} {headers} {headers.h.1}\\n"))
                .isEqualTo(
                        "shaped/0/0\t1000 1970-01-01T00:00:01Z k h.1=v v\nshaped/0/1\t2000 1970-01-01T00:00:02Z null  null\n");
        Ran fields = run(
                "consume",
                "shaped",
                "--format",
                "{\"n\":{value.a.b/c[0]}} {value.a.b/c[1].d} {value.a.b/c[1]} {value.z} \\{key}");
        assertThat(fields.status()).isZero();
        assertThat(fields.err()).contains("no record has value.z").hasLineCount(1);
        assertThat(fields.out())
                .isEqualTo("{\"n\":1.50} x y {\"d\":\"x y\"} null {key}\n{\"n\":null} null null null {key}\n");
        assertFails(
                run("consume", "shaped", "--format", "{vaule}"), 2, "consume: --format has {vaule}; allowed: {topic}");
        assertFails(
                run("consume", "shaped", "--format", "%k %s"), 2, "consume: --format is '%k %s', which names no part");
        assertFails(run("consume", "shaped", "--format", "{key}", "--json"), 2, "consume: --format already says");
    }

    @Test
    void theBrokerFilters() {
        create("found", 1);
        produce(
                "found",
                "{\"state\":\"FAILED\",\"total\":200}\n{\"state\":\"failed\",\"total\":5}\n{\"state\":\"ok\"}\n");

        assertThat(consume("found", "--search", "failed")).hasLineCount(2);
        create("literal", 1);
        produce("literal", "${env:PATH}\n");
        assertThat(consume("literal", "--search", "${env:PATH}")).isEqualTo("${env:PATH}\n");
        assertThat(consume("found", "--search", "failed", "--match-case", "--format", "{offset}"))
                .isEqualTo("1\n");
        assertThat(consume("found", "--filter", "failed", "--format", "{offset}"))
                .isEqualTo("1\n");
        assertThat(consume("found", "--where", "value.total > 100", "--last", "1", "--format", "{offset}"))
                .isEqualTo("0\n");
        assertThat(run("consume", "found", "--where", "value.total = 1"))
                .returns(2, Ran::status)
                .extracting(Ran::err)
                .asString()
                .contains("at column 13")
                .hasLineCount(1);
    }

    @Test
    void aGroupCommitsWhatTheBrokerHasLeftOut() {
        create("passed", 1);
        produce("passed", "a\nb\n");

        assertThat(consume("passed", "--search", "nothing", "-g", "searchers")).isEmpty();

        assertThat(ok(run("groups", "describe", "searchers", "--json"))
                        .json()
                        .get(0)
                        .at("/partitions/0/committedOffset")
                        .asLong())
                .isEqualTo(2);
    }

    @Test
    void aFieldStaysTextInATerminal() {
        produce("hostile", "{\"a\":\"\\u001b[31m\"}", "--create");

        assertThat(run("", PERSON, "consume", "hostile", "--format", "{value.a}\\t.")
                        .out())
                .isEqualTo("\\x1b[31m\t.\n");
    }

    @Test
    void numbersAreDecodedBesideTheirBytes() {
        produce("counts", """
{"key":"ab","value":{"base64":"AAAAAAAAAP8="}}
{"value":"odd"}
{"value":"odder"}
""", "--create", "--json", "-p", "0");

        Ran lines = run("consume", "counts", "--key", "--key-as", "hex", "--value-as", "number");
        Ran json = ok(run("consume", "counts", "--json", "--value-as", "NUMBER", "-n", "1"));

        assertThat(lines.out()).isEqualTo("6162\t255\nnull\todd\nnull\todder\n");
        assertThat(lines.err())
                .contains("the value at counts-0:1 does not have the length")
                .hasLineCount(1);
        assertThat(json.out()).contains("\"value\":{\"base64\":\"AAAAAAAAAP8=\"},\"valueAsJson\":255,");
        assertThat(ok(run("consume", "counts", "-n", "1")).out())
                .startsWith("\0\0\0\0\0\0\0"); // as if it named the id 0
        Ran copied = run(json.out(), Terminals.NONE, "produce", "counts", "--json");
        assertThat(copied.status()).isZero();
        assertThat(copied.err()).contains("edits of valueAsJson are lost").hasLineCount(1);
    }

    @Test
    void keysTombstonesAndWholeFilesAreWritten() throws IOException {
        Path file = Files.writeString(folder.resolve("whole.txt"), "x\r\ny\n");
        create("keyed", 1);

        produce("keyed", "a\nb", "--key", "ann");
        produce("keyed", "is not read", "--key", "ann", "--tombstone");
        produce("keyed", "bob\r\n\r\neve\r\n", "--tombstone");
        produce("keyed", "", "--whole", "-F", file.toString(), "--key", "file");

        assertThat(ok(run("consume", "keyed", "--json")).json())
                .map(record -> record.get("key").asText() + "=" + record.get("value"))
                .containsExactly("ann=\"a\"", "ann=\"b\"", "ann=null", "bob=null", "eve=null", "file=\"x\\r\\ny\\n\"");
        assertFails(
                run("produce", "keyed", "--tombstone", "--whole"), 2, "produce: --json, --key-separator, --whole and");
        assertFails(run("produce", "keyed", "--key", "a", "-k", ":"), 2, "produce: --key and --key-separator");
    }

    private static String consume(String topic, String... options) {
        return ok(run(Stream.concat(Stream.of("consume", topic), Stream.of(options))
                        .toArray(String[]::new)))
                .out();
    }
}

package io.minikafka.it.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.cli.terminal.Terminals;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loads, exports and counts files. In inputs and outputs, a backtick stands for a quote. */
@Tag("quick")
final class ImportExportTest extends CliTestBase {
    @Test
    void aWholeFileDecidesTheTypesAndAPipeStopsAtASurprise() throws IOException {
        String table = "zip,n\n" + "75011,1\n".repeat(1200) + "01067,2\n";

        ok(command("produce zips --create --csv --key-field zip -F " + file("zips.csv", table)));

        assertThat(out("consume zips --key"))
                .startsWith("75011\t{`zip`:`75011`,`n`:1}")
                .endsWith("01067\t{`zip`:`01067`,`n`:2}\n");
        assertThat(command("produce zips --csv -F " + file("bad.csv", table + "1\n"))
                        .err())
                .contains("line 1203 has 1 cell", "nothing was written");
        assertThat(pipe(table, "produce zips --csv").err())
                .contains("line 1202", "1,200 records before it were written", "--text zip");
        assertThat(out("consume zips --count")).isEqualTo("2401\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            avsc | {`type`:`record`,`name`:`R`,`fields`:[{`name`:`zip`,`type`:`string`},{`name`:`total`,`type`:`double`},\
            {`name`:`n`,`type`:[`null`,`int`]},{`name`:`tags`,`type`:{`type`:`array`,`items`:`int`}},\
            {`name`:`at`,`type`:{`type`:`long`,`logicalType`:`timestamp-millis`}}]} | 2026-02-01T09:00:00Z
            proto | syntax=`proto3`; import `google/protobuf/timestamp.proto`; message R { string zip=1; double total=2;\
            optional int32 n=3; repeated int32 tags=4; google.protobuf.Timestamp at=5; } | 2026-02-01T09:00:00Z
            json | {`type`:`object`,`properties`:{`zip`:{`$ref`:`#/definitions/z`},`total`:{`type`:`number`},\
            `n`:{`type`:`integer`},`tags`:{`type`:`array`}},`definitions`:{`z`:{`type`:`string`}}} | 1.2.2026 10:00
            """)
    @Tag("slow")
    void aSchemaDecidesTheTypes(String topic, String schema, String time) throws IOException {
        ok(command("schemas add " + topic + "-value " + file("r." + topic, schema)));
        String produce = "produce " + topic + " --create --csv --schema --date-order dmy --time-zone Europe/Paris";

        Ran ran = pipe("zip;total;n;tags;at\n75011;1,5;;[1,2];1.2.2026 10:00\n1;much;;[];1.2.2026\n", produce);

        assertFails(
                ran,
                2,
                "produce: line 3 has \"much\" in the column total; allowed by the schema: numbers; 1 record before");
        assertThat(out("consume " + topic + " --csv --columns value.zip,value.total,value.tags,value.at"))
                .endsWith("\n`75011`,1.5,`[1,2]`,`" + time + "`\n");
    }

    @Test
    @Tag("overload")
    @Timeout(180)
    void aLoadUnderAQuotaMayTakeLongerThanTheTimeout() throws IOException {
        ok(command("quotas set --client-id slow producer_byte_rate=200000"));
        String lines = file("lines.txt", ("x".repeat(99) + "\n").repeat(70_000));

        ok(command("produce throttled --create --set client.id=slow -F " + lines));

        assertThat(out("consume throttled --count")).isEqualTo("70000\n");
    }

    @Test
    void plainJsonGivesValuesKeysAndTimestamps() throws IOException {
        ok(command("topics create plain -c retention.ms=-1"));
        String array = file(
                "a.json",
                "[\n{`c`: {`id`: 7},\n `at`: 1700000000},\n{`c`:{`id`:`x`},`at`:`2023-11-14 23:13:20+0100`}]");

        ok(command("produce plain --json-values --key-field c.id --timestamp-field at -F " + array));

        assertThat(out("consume plain --format {key}@{timestamp}")).isEqualTo("7@1700000000000\nx@1700000000000\n");
        assertThat(out("consume plain --json")).contains("`valueAsJson`:{`c`:{`id`:7},`at`:1700000000}");
        assertThat(command("produce plain -F " + array).err()).contains("--json-values");
        assertThat(pipe("id,city,zip\n", "produce plain").err()).contains("--csv");
    }

    @Test
    void anImportThatRetentionWouldDeleteNeedsConsent() throws IOException {
        String old = "{`timestamp`:1700000000,`value`:`paid`}\n";
        String path = file("old.jsonl", old);

        assertThat(command("produce archive --create --json -F " + path).err())
                .contains("the new topic gets retention.ms=-1");
        assertThat(pipe(old, "produce piped --create --json").status()).isZero();
        for (String topic : List.of("archive", "piped")) {
            assertThat(out("configs show " + topic)).containsPattern("(?m)^retention.ms +-1");
        }
        create("old", 1);
        Ran declined = run("n\n", PERSON, "produce", "old", "--json", "-F", path);

        assertThat(declined.status()).isEqualTo(5);
        assertThat(declined.err()).contains("looks like seconds", "7 days", "configs set old retention.ms=-1", "[y/N]");

        for (Ran script : List.of(command("produce old --json -F " + path), pipe(old + old, "produce old --json"))) {
            assertThat(script.status()).isEqualTo(2);
            assertThat(script.err()).contains("retention may delete", "--yes").hasLineCount(1);
        }
        assertThat(out("consume old --count")).isEqualTo("0\n");
        assertThat(pipe("new", "produce old").status()).isZero();
        assertThat(command("produce old --json --yes -F " + path).status()).isZero();
        Ran limited = command("configs set old retention.ms=-1 retention.bytes=2 --yes");
        assertThat(limited.status()).isZero();
        assertThat(limited.err()).startsWith("warning: topic old: the new retention.bytes can delete records\n");
        assertThat(command("produce old --json -F " + path).err())
                .contains("looks like seconds")
                .hasLineCount(1);
        assertThat(run("n\n", PERSON, "produce", "old", "-F", path).status()).isZero();
        ok(command("configs set old segment.bytes=1MiB"));
        String large = file("large.txt", ("x".repeat(1000) + "\n").repeat(1100));
        assertThat(run("n\n", PERSON, "produce", "old", "-F", large).status()).isEqualTo(5);
    }

    @Test
    void thePipeWarnsOfWhatItChanges() {
        create("source", 2);
        StringSerializer text = new StringSerializer();
        try (var producer = new MiniKafkaProducer<>(
                Map.of("bootstrap.servers", address(), "transactional.id", "aborting"), text, text)) {
            producer.initTransactions();
            for (Runnable end : List.<Runnable>of(producer::abortTransaction, producer::commitTransaction)) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("source", 1, "k", "{\"n\": 1}"))
                        .join();
                end.run();
            }
        }

        await().atMost(Duration.ofMinutes(1))
                .until(() -> command("consume source --count").out().equals("1\n"));
        Ran export = command("consume source --json");
        assertThat(export.out()).hasLineCount(1);
        assertThat(pipe(export.out(), "produce target --create --json").err())
                .contains("do not keep the partitions", "topics copy")
                .hasLineCount(1);
        assertThat(pipe(export.out().replace(":1}", ":2}"), "produce target --json -p 0")
                        .err())
                .contains("edits of valueAsJson are lost", "--yes")
                .hasLineCount(1);
    }

    @Test
    void theCheckOfAFileFindsALostEditBeforeAnythingIsWritten(@TempDir Path folder) throws IOException {
        String lines = "{`value`:`[1]`,`valueAsJson`:[1]}\n{`value`:`[2]`,`valueAsJson`:[3]}\n";
        Path file = Files.writeString(folder.resolve("edited.jsonl"), lines.replace('`', '"'));
        String produce = "produce edited --create --json --file " + file;

        assertThat(command(produce).err()).contains("line 2", "edits of valueAsJson are lost", "nothing was written");
        assertThat(command(produce + " --yes").err()).containsOnlyOnce("edits of valueAsJson are lost");

        assertThat(out("consume edited").lines()).containsExactlyInAnyOrder("[1]", "[2]");
    }

    @Test
    void csvHasBareNumbersAndNoFormulas() {
        ok(pipe("{`=a`:-32.5,`b`:` =1+\\`1`}\n{`b`:`01067`}\n{`=a`:true,`b`:`@x`}\n{`c`:1}", "produce sheet --create"));

        assertThat(out("consume sheet --csv -n 3")).isEqualTo("`'=a`,`b`\n-32.5,`' =1+``1`\n,`01067`\ntrue,`'@x`\n");
        assertThat(out("consume sheet --csv -n 1 --spreadsheet --separator ; --decimal , --columns offset,value.=a"))
                .isEqualTo("\uFEFF`offset`;`'=a`\n0;-32,5\n");
    }

    @Test
    void theFirstThousandValuesGiveTheColumns() {
        ok(pipe("{`a`:1}\n" + "{`b`:2}\n".repeat(998) + "{`c`:3,`a`:4}\n{`late`:5}", "produce optional --create"));

        assertThat(out("consume optional --csv -n 1000"))
                .startsWith("`a`,`b`,`c`\n1,,\n,2,\n")
                .endsWith("4,,3\n");
        assertThat(out("consume optional --csv -n 2 -g sampling")).isEqualTo("`a`,`b`\n1,\n,2\n");
        assertFails(command("consume optional --csv"), 1, "consume: the value at optional-0:1000 has the field late");
    }

    @Test
    void allOptionsNameAFieldAsAConditionDoes() {
        String value = "{\"unit price\":2,\"Sepal.Length\":5.1,\"a,b\":{\"c\\\"}]\":[7]}}";
        produce("names", value, "--create", "--key-field", "[\"Sepal.Length\"]");
        String nested = "value['a,b'][\"c\\\"}]\"][0]";

        assertThat(ok(run(
                                "consume",
                                "names",
                                "--csv",
                                "--where",
                                nested + " == 7",
                                "--columns",
                                "key,value[\"unit price\"],value['Sepal.Length']," + nested))
                        .out())
                .startsWith("\"key\",\"unit price\",\"Sepal.Length\",")
                .endsWith("\n5.1,2,5.1,7\n");
        assertThat(ok(run("consume", "names", "--count-by", "value[\"unit price\"]"))
                        .out())
                .isEqualTo("COUNT  UNIT PRICE\n    1  2\n");
        assertThat(ok(run("consume", "names", "--format", "{\"n\":{" + nested + "},\"p\":{value.unit price}}"))
                        .out())
                .isEqualTo("{\"n\":7,\"p\":2}\n");
        assertThat(run("consume", "names", "--count-by", "headers[\"trace-id\"]")
                        .err())
                .contains("no record has headers[\"trace-id\"]");
    }

    @Test
    void timestampsInSecondsAreReportedEvenIfRetentionKeepsThem() throws IOException {
        createWithoutRetention("seconds", 1);
        String records = "{`timestamp`:5,`value`:`a`}\n" + "{`timestamp`:1700000000,`value`:`b`}\n".repeat(2);

        for (Ran ran : List.of(
                pipe(records, "produce seconds --json"),
                command("produce seconds --json -F " + file("s.jsonl", records)))) {
            assertThat(ran.status()).isZero();
            assertThat(ran.err())
                    .contains("line 2 ", "1700000000 looks like seconds")
                    .hasLineCount(1);
        }
    }

    @Test
    void recordsAreCountedByAField() {
        ok(pipe("{`country`:`DE`}\n{`country`:`FR`}\n{`country`:`FR`}\n{}", "produce shop --create"));

        assertThat(out("consume shop --from 1h --count-by value.country"))
                .isEqualTo("COUNT  COUNTRY\n    2  FR\n    1  DE\n    1  null\n");
        assertThat(out("consume shop --count-by partition --json")).isEqualTo("{`value`:0,`count`:4}\n");
        assertThat(command("consume shop --format {value.contry}").err()).contains("did you mean country?");
    }

    @Test
    @Tag("slow")
    void tooManyValuesGiveNoPartialCount() {
        ok(pipe("x\n".repeat(100_001), "produce many --create"));

        Ran ran = command("consume many --count-by offset");

        assertFails(ran, 1, "consume: offset has too many different values");
        assertThat(ran.out()).isEmpty();
    }

    @Test
    void aSearchReadsOrdinaryTimesAndCountsTheOthers() throws IOException {
        ok(pipe(
                "{`at`:`2027-01-01 10:15:00`}\n{`at`:`2027-01-01T10:15:00+0000`}\n{`at`:1798798500}\n{`at`:`soon`}\n{}",
                "produce times --create"));

        Ran ran = command("consume times --count --where value.at>=timestamp('2027-01-01')");

        assertThat(ran.out()).isEqualTo("3\n");
        assertThat(ran.err()).contains("left out 1 record with a value that could not be compared");
        URI stream =
                URI.create("http://" + address() + "/topics/times/stream?from=1h&follow=false&where=value.at==now()");
        try (InputStream events = stream.toURL().openStream()) {
            assertThat(new String(events.readAllBytes(), UTF_8)).contains("\"incomparable\":1");
        }
    }

    @Test
    void aDelayIsConvertedOrRefused() {
        ok(pipe("a", "produce jobs --create -H x-delay=1h"));
        Ran withoutQueue = pipe("a", "produce notes --create -H x-delay=soon");
        assertThat(withoutQueue.status()).isZero();
        assertThat(withoutQueue.err()).contains("a queue cannot read");
        ok(command("queues create workers jobs"));
        assertThat(pipe("", "produce jobs -H x-delay=").status()).isZero();
        assertFails(pipe("b", "produce jobs -H x-delay=soon"), 2, "produce: --header: x-delay is 'soon'");

        assertThat(out("consume jobs --headers")).isEqualTo("x-delay=3600000\ta\n");
    }

    private static String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text.replace('`', '"')).toString();
    }

    private static Ran pipe(String input, String words) {
        return run(input.replace('`', '"'), Terminals.NONE, words.split(" ", -1));
    }

    private static Ran command(String words) {
        return pipe("", words);
    }

    private static String out(String words) {
        return ok(command(words)).out().replace('"', '`');
    }
}

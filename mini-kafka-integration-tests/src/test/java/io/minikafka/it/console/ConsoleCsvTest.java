package io.minikafka.it.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.Program;
import io.minikafka.cli.demo.JavaProgram;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.Terminals;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rule for the cells of CSV exists in JavaScript and in Java. */
@Tag("browser")
final class ConsoleCsvTest extends ConsoleTestBase {
    private static final String TEXTS = "32.50|-1|-2.5|1e5|1.5e3|123456789012345|1234567890123456|true|null|[1]|01067|"
            + "=1+1| =1|＝1|+1|-1+1|@a|'a|'+1|'-5|1-2|MARCH1|2027-01-01|2027-01-01T10:15:00Z|Zoë, 東京||"
            + "x".repeat(32_001);

    @ParameterizedTest
    @CsvSource({"plain,--csv", "comma,--csv --spreadsheet"})
    void aDownloadHasTheCellsOfConsume(String kind, String options) throws IOException {
        List<String> values = Stream.concat(
                        Stream.of(TEXTS.split("\\|", -1)).flatMap(text -> Stream.of(text, "{\"a\":\"" + text + "\"}")),
                        Stream.of("-32.50", "1e5", "1234567890123456", "true", "null", "[1]")
                                .map(json -> "{\"a\":" + json + "}"))
                .toList();
        rpc.createWith(kind, values);
        rpc.produce(kind, 0, "[{'value':'v','headers':[{'key':'a','value':'b'},{'key':'c','value':null}]}]");
        open("topics/" + kind + "?from=earliest&columns=a");
        browser.find("td.value");
        browser.click("#download");
        browser.choose("dialog [name=kind]", kind);

        String file = browser.download("dialog button[type=submit]", folder);

        String printed =
                run("consume " + kind + " " + options + " --columns key,value.a,value,headers -b 127.0.0.1:" + port());
        assertThat(file.charAt(0))
                .as("a byte-order mark in both, or in neither")
                .isEqualTo(printed.charAt(0));
        assertThat(file.lines().skip(1).map(row -> row.split(",", 4)[3]))
                .hasSize(values.size() + 1)
                .containsExactlyElementsOf(printed.lines().skip(1).toList());
    }

    private static String run(String command) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Interrupts interrupts = new Interrupts();
        Streams streams = new Streams(
                InputStream.nullInputStream(), new Output(printed, false), System.err, Terminals.NONE, interrupts);
        int status = new Program(streams, new JavaProgram(Path.of("java"), "mini-kafka-cli.jar"))
                .run(command.split(" ", -1));
        interrupts.ended(status);
        assertThat(status).isZero();
        return printed.toString(UTF_8);
    }
}

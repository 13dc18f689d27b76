package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.terminal.Terminals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cells as exporters write them, in the field of an Avro schema. */
final class TableFormsTest extends CliTestBase {
    private static final AtomicInteger TOPICS = new AtomicInteger();

    private final String topic = "table" + TOPICS.incrementAndGet();

    private Ran write(String type, String cell) throws IOException {
        String schema = "{'type':'record','name':'Row','fields':[{'name':'id','type':'string'},{'name':'x','type':"
                + type + "}]}";
        Path file = Files.writeString(folder.resolve(topic + ".avsc"), schema.replace('\'', '"'));
        create(topic, 1);
        ok(run("schemas", "add", topic + "-value", file.toString()));
        return run("id,x\nA," + cell + "\n", Terminals.NONE, "produce", topic, "--csv", "--schema");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ['null','int']                       | 3.0         | 3
            'long'                               | -12.00      | -12
            'int'                                | 1\u00a0500  | 1500
            'double'                             | 3.0         | 3.0
            {'type':'int','logicalType':'date'}  | 2026/03/14  | "2026-03-14"
            """)
    void anOrdinaryFormIsRead(String type, String cell, String value) throws IOException {
        Ran written = write(type, cell);

        assertThat(written.status()).as(written.err()).isZero();
        assertThat(run("consume", topic, "--from", "earliest", "-n", "1").out())
                .isEqualTo("{\"id\":\"A\",\"x\":" + value + "}\n");
    }

    @ParameterizedTest
    @CsvSource({"3.5", "3.000", "9007199254740993.0"})
    void aNumberThatMayNotBeThisIntegerIsRefused(String cell) throws IOException {
        Ran written = write("'long'", cell);

        assertThat(written.status()).isNotZero();
        assertThat(written.err()).contains("line 2");
    }
}

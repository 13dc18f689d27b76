package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.terminal.Terminals;
import org.junit.jupiter.api.Test;

/** The commands work with files that protoc would refuse. */
final class ImportedProtoFilesTest extends CliTestBase {
    private static final String KINDS = "syntax = 'proto3'; enum Kind { CASH = 1; CARD = 2; }";
    private static final String BILL = "syntax = 'proto3'; import 'kinds.proto'; import 'gogo.proto';"
            + " message Bill { Kind kind = 1 [(gogo.nullable) = false]; google.protobuf.Duration due = 2; }";

    @Test
    void theyAreImportedUsedAndExported() {
        String line =
                "{\"subject\":\"%s\",\"version\":1,\"id\":%d,\"schemaType\":\"PROTOBUF\",\"schema\":\"%s\",\"references\":[%s]}\n";
        String reference = "{\"name\":\"kinds.proto\",\"subject\":\"kinds\",\"version\":1}";
        String export = line.formatted("kinds", 901, KINDS, "") + line.formatted("dues-value", 902, BILL, reference);
        String bill = "{\"kind\":\"CARD\",\"due\":\"5s\"}\n";

        Ran imported = run(export, Terminals.NONE, "schemas", "import", "-");
        assertThat(imported.status()).isZero();
        assertThat(imported.err()).contains("kinds:1", "dues-value:1").hasLineCount(2);
        create("dues", 1);
        produce("dues", bill, "--schema");

        assertThat(ok(run("consume", "dues")).out()).isEqualTo(bill);
        String exported = ok(run("schemas", "export")).out();
        assertThat(exported).contains(KINDS, BILL);
        assertThat(ok(run(exported, Terminals.NONE, "schemas", "import", "-")).out())
                .startsWith("0 versions imported");
    }
}

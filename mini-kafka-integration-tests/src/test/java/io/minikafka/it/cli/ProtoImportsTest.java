package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code schemas add} finds the imports of a {@code .proto} file. */
final class ProtoImportsTest extends CliTestBase {
    private static String proto(String name, String declarations) throws IOException {
        Path file = folder.resolve("protos").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "syntax = 'proto3';\r\n" + declarations).toString();
    }

    private static Ran add(String subject, String file, String... options) {
        String[] args = new String[options.length + 6];
        System.arraycopy(new String[] {"schemas", "add", subject, file, "-I", folder + "/protos"}, 0, args, 0, 6);
        System.arraycopy(options, 0, args, 6, options.length);
        return run(args);
    }

    private static String registry() {
        return ok(run("schemas", "export")).out();
    }

    @Test
    void importsComeFromDirectoriesAndThenFromTheRegistry() throws IOException {
        proto("shop/money.proto", "message Money { int32 cents = 1; }");
        proto("shop/line.proto", "import public /* its price */ 'shop/money.proto'; message Line { Money price = 1; }");
        String bill = proto("bill.proto", """
                // import "gone.proto";
                import "shop/line.proto"; import "shop/money.proto"; import "google/protobuf/timestamp.proto";
                option java_package = "import 'x.proto'; // ";
                message Bill { Line line = 1; Money sum = 2; }
                """);
        String before = registry();

        assertThat(run("schemas", "add", "bills-value", bill).err()).contains("shop/line.proto", "-I DIRECTORY");
        assertThat(ok(add("bills-value", bill, "--check")).out())
                .contains("the import shop/money.proto would be added from ", "is compatible");
        assertThat(registry()).isEqualTo(before);

        assertThat(ok(add("bills-value", bill)).out()).matches("""
                        the import shop/money.proto is version 1 of shop/money.proto, added from .*
                        the import shop/line.proto is version 1 .*
                        the schema is version 1 .*
                        """);
        assertThat(ok(add("bills-value", bill)).out()).doesNotContain("added").contains("the schema is version 1");
        produce("bills", "{\"line\":{\"price\":{\"cents\":5}}}", "--create", "--schema");

        proto("shop/money.proto", "message Money { int32 cents = 1; string currency = 2; }");
        assertThat(ok(add("bills-value", bill)).out())
                .contains("version 2 of shop/line.proto", "version 2 of bills-value");
        JsonNode copy =
                ok(run("schemas", "add", "copies-value", bill, "--json")).json().get(0);
        assertThat(copy.get("version").asInt()).isEqualTo(1);
        assertThat(copy.at("/imports/0").toString())
                .isEqualTo(
                        "{\"name\":\"shop/line.proto\",\"subject\":\"shop/line.proto\",\"new\":false,\"version\":2}");
        assertThat(ok(add("old-value", bill, "--reference", "shop/money.proto=shop/money.proto:1"))
                        .out())
                .contains("version 1 of shop/line.proto")
                .doesNotContain("money");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void filesWithAByteOrderMarkAndCrlfAreTheSameSchemasAsPlainOnes(String charset) throws IOException {
        String price = charset + "/price.proto";
        String item = charset + "/item.proto";
        String cart = proto("cart.proto", "import '" + item + "'; message Cart { Item item = 1; }");
        List<String> files = List.of(
                proto(price, "// in \u20ac\r\nmessage Price { int32 cents = 1; }\r\n"),
                proto(item, "// its price\r\nimport\r\n'" + price + "';\r\nmessage Item { Price price = 1; }\r\n"));
        for (String file : files) {
            Files.writeString(Path.of(file), "\uFEFF" + Files.readString(Path.of(file)), Charset.forName(charset));
        }

        assertThat(ok(add(charset + "-value", cart)).out()).contains("version 1 of " + price, "version 1 of " + item);
        assertThat(ok(run("schemas", "show", price)).out()).contains("\u20ac").doesNotContain("\uFEFF", "\r");
        produce(charset, "{\"item\":{\"price\":{\"cents\":5}}}", "--create", "--schema");

        String before = registry();
        for (String file : files) {
            String saved = Files.readString(Path.of(file), Charset.forName(charset));
            Files.writeString(Path.of(file), saved.substring(1).replace("\r", ""));
        }
        assertThat(ok(add(charset + "-value", cart)).out()).doesNotContain("added");
        assertThat(registry()).isEqualTo(before);
    }

    @Test
    void nothingIsAddedIfOneFileWouldBeRefused() throws IOException {
        proto("unit.proto", "message Unit { int32 n = 1; }");
        ok(add("sums-value", proto("sum.proto", "import 'unit.proto'; message Sum { Unit u = 1; int32 n = 2; }")));
        String before = registry();
        proto("extra.proto", "message Extra {}");
        String both = "import 'extra.proto'; import 'unit.proto'; message Sum { Unit u = 1; %s n = 2; }";

        assertThat(add("sums-value", proto("sum.proto", both.formatted("string")), "--check"))
                .returns(1, Ran::status)
                .extracting(Ran::out)
                .asString()
                .contains("it cannot read version 1");
        assertFails(
                add("sums-value", proto("sum.proto", both.formatted("string"))), 1, "schemas add: the schema is not");
        assertThat(add("sums-value", proto("sum.proto", both.formatted("Unknown")))
                        .err())
                .contains("sum.proto is no valid", "Unknown");
        String valid = proto("sum.proto", both.formatted("int32"));
        proto("unit.proto", "message Unit { string n = 1; }");
        assertThat(add("sums-value", valid).err()).contains("the import unit.proto: it cannot read version 1");
        proto("unit.proto", "message {");
        assertThat(add("sums-value", valid).err()).contains("the import unit.proto: ", "line 2");

        assertThat(registry()).isEqualTo(before);
    }

    @Test
    void cyclesLongChainsAndNamesOutsideTheDirectoriesAreRefused() throws IOException {
        proto("b.proto", "import 'a.proto';");
        String outside = proto("../outside.proto", "");
        proto("orders-value", "");
        for (int i = 0; i < 33; i++) {
            proto(i + ".proto", "import '" + (i + 1) + ".proto';");
        }
        String before = registry();

        assertThat(add("s", proto("a.proto", "import 'b.proto';")).err()).contains("b.proto -> a.proto -> b.proto");
        assertThat(add("s", proto("a.proto", "import '0.proto';")).err()).contains("32 deep");
        for (String name : new String[] {"../outside.proto", outside.replace('\\', '/'), "orders-value"}) {
            assertThat(add("s", proto("a.proto", "import '" + name + "';")).err())
                    .contains("only for a relative path that ends in .proto");
        }
        assertFails(add("s", outside, "-I", outside), 2, "schemas add: --proto-path: ");
        assertFails(add("s", outside, "--type", "avro"), 2, "schemas add: --proto-path is for Protobuf");

        assertThat(registry()).isEqualTo(before);
    }
}

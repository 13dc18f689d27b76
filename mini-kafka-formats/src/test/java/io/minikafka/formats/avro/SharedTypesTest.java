package io.minikafka.formats.avro;

import static io.minikafka.formats.Samples.FORMATS;
import static io.minikafka.formats.Samples.avro;
import static io.minikafka.formats.Samples.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A union of A and B, which use two versions of Addr. The bytes are those of Confluent's serializer 8.3.1. */
final class SharedTypesTest {
    private static final String CITY = "{'name':'city','type':'string'}";
    private static final String ZIP = "{'name':'zip','type':'string','default':''}";

    private static String record(String name, String fields) {
        return json("{'type':'record','name':'" + name + "','fields':[" + fields + "]}");
    }

    private static ParsedSchema user(String name, String fieldsOfAddr) {
        return FORMATS.parse(
                SchemaType.AVRO,
                record(name, "{'name':'a','type':'Addr'},{'name':'n','type':'int'}"),
                Map.of("Addr", avro(record("Addr", fieldsOfAddr))));
    }

    private static ParsedSchema union(String firstName, ParsedSchema first, String secondName, ParsedSchema second) {
        Map<String, ParsedSchema> references = new LinkedHashMap<>(Map.of(firstName, first));
        references.put(secondName, second);
        return FORMATS.parse(SchemaType.AVRO, json("['A','B']"), references);
    }

    private static void assertCodes(ParsedSchema schema, String value, String hex) {
        assertThat(schema.encode(json(value), "")).asHexString().isEqualToIgnoringCase(hex);
        assertThat(schema.decode(ByteBuffer.wrap(HexFormat.of().parseHex(hex)))).isEqualTo(json(value));
    }

    @Test
    void theVersionOfTheFirstReferenceAppliesToAll() {
        ParsedSchema a = user("A", CITY);
        ParsedSchema b = user("B", CITY + "," + ZIP);
        ParsedSchema olderFirst = union("A", a, "B", b);
        ParsedSchema newerFirst = union("B", b, "A", a);
        String withZip = "{'@type':'B','a':{'city':'X','zip':'Z'},'n':7}";

        assertCodes(olderFirst, "{'a':{'city':'X'},'n':7}", "0002580e");
        assertCodes(olderFirst, "{'@type':'B','a':{'city':'X'},'n':7}", "0202580e");
        assertCodes(newerFirst, withZip, "020258025a0e");
        assertThatThrownBy(() -> olderFirst.encode(json(withZip), "")).hasMessageContaining("zip");
        assertThat(olderFirst.fingerprint(false)).isNotEqualTo(newerFirst.fingerprint(false));
        assertThat(newerFirst.violations()).isEmpty();
        assertThat(olderFirst.usesSeveralVersions()).isTrue();
        assertThat(union("A", a, "B", user("B", CITY)).usesSeveralVersions()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'name':'x','type':'int'} | {'name':'x','type':'int'},{'name':'y','type':'int'}             | could not read it (at /y
            {'name':'x','type':'int'} | {'name':'y','type':'int','default':0},{'name':'x','type':'int'} | its field y (int) as the field x (int)
            {'name':'x','type':'int'} | {'name':'x','type':'long'}                                      | its field x (long) as the field x (int)
            {'name':'x','type':'int'} | {'name':'x','type':'int'},{'name':'y','type':'int','default':0} | would lose its field y
            {'name':'x','type':'int'} | {'name':'x','type':'int','doc':'only a comment'}                |
            {'name':'x','type':['null','int']} | {'name':'x','type':'int'}                              | could not read it
            {'name':'x','type':'int'} | {'name':'y','type':['null','int'],'aliases':['x']}              |
            """)
    void aVersionThatWouldHarmConsumersIsAViolation(String first, String other, String harm) {
        ParsedSchema union = union("A", user("A", first), "B", user("B", other));

        if (harm == null) {
            assertThat(union.violations()).isEmpty();
        } else {
            assertThat(union.violations()).singleElement().asString().contains("several versions of Addr", harm);
        }
    }

    @Test
    void twoDefinitionsInsideTheReferencesAreRefusedAsByConfluentsClients() {
        ParsedSchema a = avro(record("A", "{'name':'a','type':" + record("Addr", CITY) + "}"));
        ParsedSchema b = avro(record("B", "{'name':'a','type':" + record("Addr", ZIP) + "}"));

        assertThatThrownBy(() -> union("A", a, "B", b))
                .hasMessageContainingAll("Addr", "define this type in one subject");
    }
}

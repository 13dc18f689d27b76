package io.minikafka.formats.json;

import static io.minikafka.formats.Samples.forSeeds;
import static io.minikafka.formats.Samples.json;
import static io.minikafka.formats.Samples.jsonSchema;
import static io.minikafka.formats.Samples.oneOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A third event type in a oneOf. In a schema, @ stands for the choices; in a choice, % stands for a, b or c. */
final class NewChoiceTest {
    private static final String DEFINITIONS =
            "'definitions':{'event':{'type':'object','required':['kind']},'a':{'const':'a'},'b':{'const':'b'},'c':{'const':'c'}}";

    private static ParsedSchema union(String keywords, String... choices) {
        return jsonSchema("{" + DEFINITIONS + "," + keywords.replace("@", String.join(",", choices)) + "}");
    }

    private static List<String> whyNot(String keywords, String old, String added) {
        String a = old.replace("%", "a");
        String b = old.replace("%", "b");
        String c = (added == null ? old : added).replace("%", "c");
        return union(keywords, a, b, c).whyNotReads(union(keywords, a, b));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'oneOf':[@] | {'required':['kind'],'properties':{'kind':{'enum':['%1','%2']},'%':{'type':'string'}}} |
            'oneOf':[@] | {'properties':{'kind':{'const':'%'},'%':{'type':'string'}}} | {'required':['kind'],'properties':{'kind':{'const':'c'}}}
            'oneOf':[@] | {'required':['kind'],'properties':{'kind':{'const':'%'}}}   | {'properties':{'kind':{'const':'c'}}}
            'oneOf':[@] | {'allOf':[{'$ref':'#/definitions/event'},{'properties':{'kind':{'$ref':'#/definitions/%'},'%':{'type':'string'}}}]} |
            'required':['kind'],'oneOf':[@]                      | {'properties':{'kind':{'const':'%'},'%':{'type':'string'}}} |
            'allOf':[{'$ref':'#/definitions/event'},{'oneOf':[@]}] | {'properties':{'kind':{'const':'%'},'%':{'type':'string'}}} |
            'oneOf':[@] | {'required':['meta'],'properties':{'meta':{'type':'object','required':['kind'],'properties':{'kind':{'const':'%'}}}}} |
            'oneOf':[@] | {'required':['kind'],'properties':{'kind':{'anyOf':[{'const':'%1'},{'const':'%2'}]}}} |
            'oneOf':[@] | {'type':'object','properties':{'kind':{'const':'%'}}} |
            'oneOf':[@] | {'type':'object','properties':{'%':{'type':'string'}}} | {'type':'array'}
            'oneOf':[@] | {'type':'object','properties':{'id':{'type':'integer'},'%':{'type':'string'}},'additionalProperties':false} |
            'oneOf':[@] | {'type':'object','required':['%']} | {'properties':{'c':{}},'additionalProperties':false}
            """)
    void itIsAcceptedIfNoValidRecordMatchesIt(String keywords, String old, String added) {
        assertThat(whyNot(keywords, old, added)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'object','required':['%']} |
            {'type':'object','properties':{'%':{'type':'string'}}} |
            {'type':'object','properties':{'kind':{'const':'%'},'%':{'type':'string'}}} |
            {'type':'object','required':['%']} | {'type':'object','required':['kind'],'properties':{'kind':{'const':'c'}}}
            {'type':'object','required':['%'],'properties':{'%':{'default':1}}} | {'type':'object'}
            """)
    void otherwiseTheRefusalNamesARemedyThatWorks(String old, String added) {
        assertThat(whyNot("'oneOf':[@]", old, added).get(0))
                .contains("several choices", "3]", "use anyOf")
                .endsWith("do not allow");

        String a = old.replace("%", "a");
        String b = old.replace("%", "b");
        assertThat(union("'anyOf':[@]", a, b, (added == null ? old : added).replace("%", "c"))
                        .whyNotReads(union("'oneOf':[@]", a, b)))
                .isEmpty();
    }

    @Test
    void aNestedOneOfDoesNotHideAnOverlap() {
        String text = "{'type':'string'}";
        String onlyNull = "{'oneOf':[{'type':'string'},{'type':['string','null']}]}";
        ParsedSchema before = union("'oneOf':[@]", text, onlyNull);
        ParsedSchema after = union("'oneOf':[@]", text, onlyNull, "{'type':'string','pattern':'a'}");

        assertThat(accepts(before, json("'a'"))).isTrue();
        assertThat(accepts(after, json("'a'"))).isFalse();
        assertThat(after.whyNotReads(before)).anyMatch(reason -> reason.contains("several choices"));
    }

    @Test
    @Tag("slow")
    void anAcceptedChoiceMakesNoRecordInvalid() {
        List<String> records = new ArrayList<>(List.of("1", "null"));
        List<String> values = List.of("", "1", "2", "'x'");
        values.forEach(p -> values.forEach(q -> List.of("", "1")
                .forEach(r -> records.add(json(Stream.of("'p':" + p, "'q':" + q, "'r':" + r)
                        .filter(member -> !member.endsWith(":"))
                        .collect(Collectors.joining(",", "{", "}")))))));
        AtomicInteger accepted = new AtomicInteger();
        forSeeds(400, random -> {
            String keywords = oneOf(
                    random,
                    "'oneOf':[@]",
                    "'required':['p'],'oneOf':[@]",
                    "'allOf':[{'required':['q']},{'oneOf':[@]}]");
            String a = choice(random);
            String b = choice(random);
            ParsedSchema before = union(keywords, a, b);
            ParsedSchema after = random.nextBoolean()
                    ? union(keywords, a, b, choice(random))
                    : union(keywords, choice(random), b, a);
            if (after.whyNotReads(before).isEmpty()) {
                accepted.incrementAndGet();
                assertThat(records)
                        .as("%s after %s", after.text(), before.text())
                        .allMatch(record -> !accepts(before, record) || accepts(after, record));
            }
        });
        if (Seeds.areDefault()) {
            assertThat(accepted).hasValueGreaterThanOrEqualTo(100);
        }
    }

    private static String choice(Random random) {
        if (random.nextInt(5) == 0) {
            String keyword = oneOf(random, "allOf", "anyOf", "oneOf");
            return "{'" + keyword + "':[" + choice(random) + "," + choice(random) + "]}";
        }
        String[] values = {
            "{'const':1}", "{'const':2}", "{'enum':[1,'x']}", "{'type':'integer'}", "{'type':'string'}", "false"
        };
        return "{" + oneOf(random, "", "'type':'object',")
                + oneOf(random, "", "", "'required':['p'],", "'required':['q'],")
                + oneOf(random, "", "'additionalProperties':false,", "'additionalProperties':{'type':'integer'},")
                + "'properties':{'p':" + oneOf(random, values)
                + oneOf(random, "", ",'q':" + oneOf(random, values)) + "}}";
    }

    private static boolean accepts(ParsedSchema schema, String record) {
        try {
            return schema.encode(record, "").length > 0;
        } catch (FormatException e) {
            return false;
        }
    }
}

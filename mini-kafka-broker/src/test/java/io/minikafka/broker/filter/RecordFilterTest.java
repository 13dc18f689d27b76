package io.minikafka.broker.filter;

import static io.minikafka.broker.filter.Records.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.filter.RecordFilter.Verdict;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.filter.Search;
import io.minikafka.testing.Seeds;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class RecordFilterTest {
    private static final String ORDER = """
            {"customer":{"name":"Ann","city":"K\\u00d6LN"},"total":150.50,"id":9007199254740993,"count":"12","paid":true,
             "note":null,"a b":1,"at":"2026-01-31T13:00:00+01:00","tags":["new","Gift"],
             "items":[{"sku":"a","price":5,"parts":[1,2]},{"sku":"b","price":20,"parts":[20]}]}""";

    private static final String TRUE = """
            value.customer.name == "ann" && value.total > 100
            value.customer.city == 'köln' && value.customer.city.contains("Öl") && value.customer.city == "k\\u00f6ln"
            value.total == 150.5 && value.total <= 1.505e2 && value.total >= 150.5 && -1 < value.total
            value.id == 9007199254740993 && value.id != 9007199254740992 && value.id < 99999999999999999999
            value.count > 9 && value.count < "9" && headers.tries == 3
            value.paid && value.paid == true && value.paid == "true" && !value.note && !value.total
            value.note == null && value.nothing == null && value.nothing.at.all != 1 && value.total != null
            has(value.note) && !has(value.nothing) && has(headers.empty) && has(key)
            value["a b"] == 1 && value.items[1].sku == "b" && value.items[2] == null && value.tags.name == null
            "gift" in value.tags && "NAME" in value.customer && "tries" in headers && value.items[0].price in [4, 5]
            size(value.items) == 2 && size(value.customer) == 2 && size(value) == 10 && size(key) == 7
            value.items.exists(i, i.price > 10 && i.parts.exists(p, p == i.price))
            !value.items.exists(i, i.sku == "a" && i.price > 10) && value.tags.exists(value, value == "new")
            key == "order-7" && key.startsWith("ORD") && key.endsWith("-7") && value.contains('"sku":"b"')
            headers["trace-id"] == "last" && headers.empty == null
            offset == 42 && partition == 3 && timestamp == 1769860800000
            timestamp == timestamp("2026-01-31T12:00:00Z") && timestamp < "2026-02-01T00:00:00Z" && value.at == timestamp
            timestamp == "2026-01-31 13:00:00+0100" && timestamp == "2026-01-31T13:00+01:00[Europe/Paris]" && timestamp < "2026-01-31T24:00:00Z"
            timestamp("2026-01-31 12:00") in [1769860800] && 1769860800000000 == timestamp("2026/01/31 12:00") && 1769860800.5 > timestamp("2026-01-31 12:00")
            timestamp > 9999999999 && 9999999999 < timestamp && timestamp == timestamp("2026-01-31") + duration("12h")
            now() - duration("2h") < timestamp("1h") && timestamp("1h") < now() && now() < now() + duration("1d")
            timestamp > "2026-01-31" && timestamp < timestamp("2026-02-01") && timestamp in ["2026-01-31T12:00"]
            value.at == timestamp("2026-01-31T14:00+02:00") && "2026-01-31" == timestamp("2026-01-31T00:00:00Z")
            true || false && false
            !((true || false) && false)
            """;

    private static final String WRONG = """
            value.total = 1 | "=" at column 13, after "value.total "; allowed: ==, !=
            total > 1 | "total" at column 1; allowed: key, value, headers
            value.total > | nothing at column 14
            key == ann | "ann" at column 8, after "key == "; allowed: key, value, headers, timestamp, offset, partition, has(), size(), a text in quotes, a number, true, false, null, now(). Write value.NAME for a field
            key == "ann | a text without an end at column 8
            key == "a\\d" | an unknown escape at column 10
            (key == 1 | nothing at column 10, after "(key == 1"; allowed: )
            key == 1 and key == 2 | "and" at column 10
            "failed" | nothing at column 9
            value.0 | "0" at column 7, after "value."; allowed: the name of a field
            value[-1] | "-1" at column 7
            key.matches("a") | the function "matches" at column 5, after "key."; allowed: contains
            timestamp > timestamp("today") | a text that is no time at column 23
            timestamp > now() - duration("soon") | a text that is no duration at column 30
            timestamp > "31.1.2026" | a text that is no time at column 13
            "2026-02-30" == timestamp | a text that is no time at column 1
            timestamp in [1, "2h"] | a text that is no time at column 18
            value.a.exists(i, true) && i | "i" at column 28
            """;

    private static Verdict where(String condition, String value) {
        return Records.test(new Search("", condition, false), bytes("Order-7"), bytes(value));
    }

    private static Verdict search(String text, boolean matchCase, String value) {
        return Records.test(new Search(text, "", matchCase), null, bytes(value));
    }

    @Test
    void conditionsReadAllPartsOfARecord() {
        TRUE.lines().forEach(condition -> {
            assertThat(where(condition, ORDER)).as(condition).isEqualTo(Verdict.MATCH);
            assertThat(where("!(" + condition + ")", ORDER)).as(condition).isEqualTo(Verdict.NO_MATCH);
        });
    }

    @Test
    void aValueThatIsNoJsonObjectIsATextWithoutFields() {
        assertThat(where("value == 'hello' && value.a == null", "Hello")).isEqualTo(Verdict.MATCH);
        assertThat(where("value == 'hello'", "\"Hello\"")).isEqualTo(Verdict.MATCH);
        assertThat(where("value > 9 && value == '12'", "12")).isEqualTo(Verdict.MATCH);
        assertThat(where("value == null && !has(value)", null)).isEqualTo(Verdict.MATCH);
        assertThat(where("value == ''", "")).isEqualTo(Verdict.MATCH);
        for (String broken : List.of("{\"a\":1", "{\"a\":1} x", "{\"a\":1}{}", "{\"a\":1e99999999999}")) {
            assertThat(where("has(value.a)", broken)).as(broken).isEqualTo(Verdict.NO_MATCH);
        }
    }

    @Test
    void caseCountsOnlyIfAsked() {
        for (String text : List.of("ANN", "köln", "LAST", "Trace-")) {
            assertThat(search(text, false, ORDER)).as(text).isEqualTo(Verdict.MATCH);
            assertThat(search(text, true, ORDER)).as(text).isEqualTo(Verdict.NO_MATCH);
        }
        assertThat(search("KÖLN", true, ORDER)).isEqualTo(Verdict.MATCH);
        assertThat(search("οδος", false, "ΟΔΟΣ")).isEqualTo(Verdict.MATCH);
        for (String condition : List.of("key == 'a'", "key.contains('a')", "key.startsWith('a')", "key in ['a']")) {
            Search exact = new Search("", condition, true);
            assertThat(Records.test(exact, bytes("A"), null)).as(condition).isEqualTo(Verdict.NO_MATCH);
            assertThat(Records.test(exact, bytes("a"), null)).as(condition).isEqualTo(Verdict.MATCH);
        }
    }

    @Test
    void aSearchFindsWhatJsonSpellsAsEscapes() {
        String json = "{\"a\":\"shop.example\\/cart tea\\u0026milk \\u5c71\\/\\\"x\\\" C:\\\\u0041\"}";

        for (String text : List.of("SHOP.example/cart", "tea&milk", "山/\"x\"", "tea\\u0026milk", "C:\\u0041")) {
            assertThat(search(text, false, json)).as(text).isEqualTo(Verdict.MATCH);
        }
        assertThat(search("C:\\A", true, json))
                .as("an escaped backslash begins no escape")
                .isEqualTo(Verdict.NO_MATCH);
    }

    @Test
    void anErrorPointsAtItsPlace() {
        WRONG.lines()
                .map(line -> line.split(" \\| ", -1))
                .forEach(parts -> assertThatThrownBy(() -> where(parts[0], ORDER))
                        .isInstanceOf(BrokerException.class)
                        .hasMessageStartingWith("where has " + parts[1]));
    }

    @Test
    void aSearchHasABoundedSize() {
        assertThat(where("true&&".repeat(332) + "true    ", ORDER)).isEqualTo(Verdict.MATCH);
        assertThatThrownBy(() -> where("x".repeat(2001), ORDER)).hasMessage("where has 2001 characters; allowed: 2000");
        assertThatThrownBy(() -> search("x".repeat(1001), false, ORDER))
                .hasMessage("search has 1001 characters; allowed: 1000");
        for (String level : List.of("(", "!", "size(", "key.exists(i,")) {
            assertThatThrownBy(() -> where(level.repeat(40), ORDER)).hasMessageContaining("allowed: 32 inside");
        }
    }

    @Test
    void aRecordThatIsTooMuchWorkIsSkipped() {
        String thousand = "[" + "0,".repeat(999) + "0]";

        assertThat(where("value.exists(a, a == 1)", thousand)).isEqualTo(Verdict.NO_MATCH);
        assertThat(where("value.exists(a, value.exists(b, value.exists(c, false)))", thousand))
                .isEqualTo(Verdict.SKIPPED);
        assertThat(where("size(value) > 0", "[" + "0,".repeat(100_000) + "0]")).isEqualTo(Verdict.SKIPPED);
        assertThat(where("value.a == 1", "{\"b\":[" + "0,".repeat(100_000) + "0],\"a\":1}"))
                .isEqualTo(Verdict.MATCH);
        assertThat(where("value.a == 1", "[".repeat(129) + "]".repeat(129))).isEqualTo(Verdict.SKIPPED);
    }

    /** A condition, and whether it holds. */
    private record Known(String text, boolean holds) {}

    @Test
    void randomConditionsMeanWhatJavaComputes() {
        long seed = Seeds.one();
        Random random = new Random(seed);
        for (int i = 0; i < 2000; i++) {
            int[] n = random.ints(4, -2, 3).toArray();
            String value = "{\"x\":{\"a\":9},\"a\":%d,\"b\":{\"x\":[{}],\"c\":\"%d\"},\"d\":[%d.0,{\"a\":%d}]}"
                    .formatted(n[0], n[1], n[2], n[3]);
            Known known = condition(random, n, 3);

            assertThat(where(known.text, value))
                    .as("%s of %s, seed %d", known.text, value, seed)
                    .isEqualTo(known.holds ? Verdict.MATCH : Verdict.NO_MATCH);
        }
    }

    private static Known condition(Random random, int[] fields, int depth) {
        if (depth == 0) {
            int field = random.nextInt(4);
            int other = random.nextInt(5) - 2;
            int one = fields[field];
            String path = List.of("value.a", "value.b['c']", "value.d[0]", "value.d[1].a")
                    .get(field);
            int operator = random.nextInt(6);
            boolean[] holds = {one == other, one != other, one < other, one <= other, one > other, one >= other};
            return new Known(
                    path + List.of("==", "!=", " < ", "<=", ">", "\n>=").get(operator) + other, holds[operator]);
        }
        Known a = condition(random, fields, random.nextInt(depth));
        Known b = condition(random, fields, depth - 1);
        Known c = condition(random, fields, 0);
        return switch (random.nextInt(3)) {
            case 0 -> new Known("!(" + a.text + ")", !a.holds);
            case 1 -> new Known("(" + a.text + "||" + b.text + "&&" + c.text + ")", a.holds || (b.holds && c.holds));
            default -> new Known("(" + a.text + "&&" + b.text + "||" + c.text + ")", (a.holds && b.holds) || c.holds);
        };
    }

    @Test
    void damagedConditionsAndValuesAreRefusedOrAnswered() {
        long seed = Seeds.one();
        Random random = new Random(seed);
        List<String> conditions = TRUE.lines().toList();
        byte[] marks = bytes("\"'\\()[]{}.,!=-e9 \nü\u2003\0");
        for (int i = 0; i < 3000; i++) {
            byte[] input = bytes(conditions.get(random.nextInt(conditions.size())) + "\0" + ORDER);
            for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                input[random.nextInt(input.length)] = marks[random.nextInt(marks.length)];
            }

            assertThatCode(() -> FilterFuzz.fuzzerTestOneInput(input))
                    .as("seed %d", seed)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void aValueThatCannotBeComparedIsToldApartFromAMissingOne() {
        for (String condition : List.of("value.customer > 1", "value.customer <= 1", "key > 1", "key < now()")) {
            assertThat(where(condition, ORDER)).as(condition).isEqualTo(Verdict.INCOMPARABLE);
            assertThat(where("!(" + condition + ")", ORDER)).as(condition).isEqualTo(Verdict.MATCH);
        }
        assertThat(where("value.nothing < 1", ORDER)).isEqualTo(Verdict.NO_MATCH);
    }
}

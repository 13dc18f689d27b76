package io.minikafka.formats.json;

import static io.minikafka.formats.Samples.FORMATS;
import static io.minikafka.formats.Samples.oneOf;
import static io.minikafka.formats.Samples.unlessRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import io.minikafka.common.formats.EcmaPattern;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.formats.Steps;
import io.minikafka.testing.Seeds;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A pattern means what it means in JavaScript. */
final class JavaScriptPatternsTest {
    private static final String[] CHARACTERS = {
        "a", "a", "b", "A", "1", "_", "-", " ", "\n", "\r", "\t", "\013", "\0", "\b", "[", "]", "&", "^", "{", "é",
        "\u0085", "\u00a0", "\u2028", "\ufeff", "\u0301", "٣", "😀", "É", "ı", "İ", "i", "ſ", "\u212a", "ß", "ẞ"
    };
    private static final String[] ESCAPES =
            ("\\s \\S \\d \\D \\w \\W \\v \\n \\0 \\cj \\cI \\x61 \\u0061 \\u{1F600} \\uD83D\\uDE00 \\] \\["
                            + " \\^ \\p{L} \\P{Letter} \\p{Decimal_Number} \\p{gc=Mark} \\p{Script=Latin} \\p{Alpha} \\p{White_Space} \\p{ASCII} \\p{Lu} \\P{Ll} \\xe9")
                    .split(" ", -1);
    /** Without the flag u, JavaScript also reads single braces and brackets. That is asked only where code points and case do not matter. */
    private static final String ORACLE = """
            const read = (pattern, flags) => { try { return new RegExp(pattern, flags); } catch { return null; } };
            console.log(JSON.stringify(JSON.parse(require('fs').readFileSync(0, 'utf8')).map(([pattern, text]) => {
              const plain = !/\\\\[pPu0-9k]|\\(\\?i|[^\\0-\\uffff]/u.test(pattern + text);
              const regex = read(pattern, 'uy') ?? (plain ? read(pattern, 'y') : null);
              // V8 also starts inside a surrogate pair, although the standard does not.
              const starts = [...text].reduce((all, one) => [...all, all.at(-1) + one.length], [0]);
              return regex && starts.some(at => { regex.lastIndex = at; return regex.test(text); });
            })));
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "^[^]+$ 'a\nb' ''",
                "^[^[\\]]+$ abc a[c",
                "^/users/{id}$ /users/{id} /users/7",
                "^[^\\0]*$ abc 'a\0c'",
                "^[\\u{1F600}-\\u{1F64F}]$ 😀 a",
                "^\\S+\\s\\S+$ a\u00a0b ab",
                "^(?<the_quote>\")?\\w+\\k<the_quote>$ word \"word",
                "^(\\w)+\\1$ abb ab",
                "^caf\\b café cafe",
                "(?m:^b$) 'a\nb\nc' 'a\u0085b'",
                "^(?i:é)$ É e",
                "^(?i:[a-z]+)$ Kſ ı",
                "^(?s:.).$ '\na' 'a\n'",
                "^(?:(?<y>a)|(?<y>b))\\k<y>$ bb b",
                // What only Java reads, as stored schemas may have it:
                "^(é)(?i:\\1)$ éÉ ée",
                "(?m)^b$ 'a\nb\nc' 'a\nbc'",
                "((?m)a$)\\nb$ 'a\nb' 'a\nb\n'",
                "(?i)^é(?-i:a)b$ éaB ÉaB",
                "(?d)^a.b$ 'a\rb' 'a\nb'",
                "(?i)^abc$ ABC abd",
                "^(?i:a\\pL)$ Aé A1",
                "(?s)^a.b$ 'a\nb' ab",
                "\\A\\p{Alnum}++\\h\\z 'a1 ' a1",
                "^[[a](]+ a( b",
                "^\\p{Decimal_Digit_Number}\\p{IsLatin} 1a a1"
            })
    void aPatternAcceptsOneTextAndRefusesAnother(String pattern, String good, String bad) {
        ParsedSchema schema = FORMATS.parse(
                SchemaType.JSON,
                JsonNodeFactory.instance.objectNode().put("pattern", pattern).toString(),
                Map.of());

        assertThat(schema.encode(new TextNode(good).toString(), "")).isNotEmpty();
        assertThat(unlessRefused(() -> schema.encode(new TextNode(bad).toString(), "")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "^(?:(a)|b)+\\1$, 1",
        "^(?:(a)?b)*\\1$, 1",
        "^(?:(?<y>a)|(?<y>b)){2}\\k<y>$, 1",
        "(?<=(a|ba))\\1, 1",
        "(?!(a)b)\\1, 1",
        "(?<=\\1(a))b, 1",
        "^(?:(?=(a))b|a)\\1$, 1",
        "^(a*)*\\1$, 1",
        "^(i)(?i:\\1)$, 1",
        "^(?:(?<!x)|a){2}b, 1",
        "'^(?:(?:^|a)b?){10,}$', 1",
        "^(?:a|b?){2}$, 0",
        "'^(?:\\b|a){1,2}$', 0",
        "^(?:(25[0-5]|1?\\d?\\d)\\.?\\b){4}$, 0",
        "^(?=(?:.*\\d){2})(?:\\w+(?:;|$)){3}, 0",
        "^(?:(\\w)\\1)+$, 0",
        "^(a|b)+(c)?\\1\\2$, 0",
        "^(?:(a)|b)+$, 0"
    })
    void onlyAStoredSchemaMayHaveAPatternThatJavaScriptReadsDifferently(String pattern, int violations) {
        String quoted = new TextNode(pattern).toString();
        for (String schema : List.of("{\"items\":{\"pattern\":%s}}", "{\"patternProperties\":{%s:true}}")) {
            assertThat(FORMATS.parse(SchemaType.JSON, schema.replace("%s", quoted), Map.of())
                            .violations())
                    .hasSize(violations);
        }
    }

    @Test
    void aPatternCannotGrowWithoutBoundsInTranslation() {
        assertThatThrownBy(() -> EcmaPattern.toJava("\\b".repeat(5_000))).hasMessageContaining("thousands of");
        assertThatThrownBy(() -> EcmaPattern.toJava("(?i:" + "\\p{Lu}".repeat(100) + ")"))
                .hasMessageContaining("thousands of");
    }

    @Test
    void generatedPatternsFindWhatNodeFinds() throws Exception {
        long seed = Seeds.one();
        Random random = new Random(seed);
        List<List<String>> cases = new ArrayList<>();
        for (int i = Seeds.rounds(5_000); i > 0; i--) {
            String pattern = random.nextInt(8) == 0
                    ? "^" + oneOf(random, "", "\\1") + "(?<a_1>" + pattern(random, 0) + ")"
                            + oneOf(random, "", "?", "*", "{2}")
                            + pattern(random, 0).replace("|", "") + oneOf(random, "\\1", "\\k<a_1>") + "$"
                    : random.nextInt(3) == 0 ? flags(random) + pattern(random, 1) + ")" : pattern(random, 2);
            if (EcmaPattern.difference(pattern).isEmpty()) {
                cases.add(List.of(pattern, some(random, 4, CHARACTERS)));
            }
        }
        assertThat(cases).hasSizeGreaterThan(Seeds.rounds(5_000) * 4 / 5);
        ObjectMapper json = new ObjectMapper();
        // With its quick check, V8 misses the empty match of (?![^]*?1^)b| and the like.
        Process node = new ProcessBuilder("node", "--no-regexp-quick-check", "-e", ORACLE)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (OutputStream in = node.getOutputStream()) {
            json.writeValue(in, cases);
        }
        JsonNode expected = json.readTree(node.getInputStream());

        List<String> different = new ArrayList<>();
        for (int i = 0; i < cases.size(); i++) {
            if (!expected.get(i).isNull() && !expected.get(i).asText().equals(found(cases.get(i)))) {
                different.add(json.writeValueAsString(cases.get(i)) + " is " + found(cases.get(i)));
            }
        }
        assertThat(expected.valueStream().filter(JsonNode::booleanValue).count())
                .isGreaterThan(cases.size() / 5);
        assertThat(different).as("seed %d", seed).isEmpty();
    }

    private static String found(List<String> patternAndText) {
        try {
            CountedPattern pattern = new CountedPattern(EcmaPattern.toJava(patternAndText.get(0)));
            return String.valueOf(pattern.isFoundIn(patternAndText.get(1), new Steps()));
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
    }

    private static String pattern(Random random, int depth) {
        StringBuilder regex = new StringBuilder();
        for (int i = random.nextInt(3); i >= 0; i--) {
            String repeat = oneOf(random, "", "", "", "*", "+", "?", "*?", "{2}", "{0,2}", "{1,}");
            regex.append(
                    switch (random.nextInt(depth > 0 ? 8 : 5)) {
                        case 0 -> oneOf(random, "^", "$", "\\b", "\\B");
                        case 5 -> oneOf(random, "(", "(?:", flags(random)) + pattern(random, depth - 1) + ")" + repeat;
                        case 6 -> oneOf(random, "(?=", "(?!") + pattern(random, depth - 1) + ")";
                        case 7 -> oneOf(random, "(?<=", "(?<!") + oneOf(random, "", "^") + atom(random) + ")";
                        default -> atom(random) + repeat;
                    });
            regex.append(oneOf(random, "", "", "", "|"));
        }
        return regex.toString();
    }

    private static String flags(Random random) {
        return "(?" + oneOf(random, "i", "i", "m", "s", "ims", "-i", "m-s", "s-im") + ":";
    }

    private static String atom(Random random) {
        String[] members = {
            "a", "b", "-", "-", "[", "&&", "^", "$", "(", "\\b", "😀", oneOf(random, ESCAPES), oneOf(random, ESCAPES)
        };
        return switch (random.nextInt(3)) {
            case 0 -> oneOf(random, ESCAPES);
            case 1 -> oneOf(random, "[", "[^") + some(random, 4, members) + "]";
            default -> oneOf(random, "a", "a", "b", "é", "I", "s", "ß", ".", ".", "😀", "{", "}", "]", "{a}", "{,1}");
        };
    }

    private static String some(Random random, int most, String[] parts) {
        return Stream.generate(() -> oneOf(random, parts))
                .limit(random.nextInt(most + 1))
                .collect(Collectors.joining());
    }
}

package io.minikafka.formats.json;

import static io.minikafka.formats.Samples.forSeeds;
import static io.minikafka.formats.Samples.jsonSchema;
import static io.minikafka.formats.Samples.oneOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.formats.BreadthFirstSearch;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.Steps;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BreadthFirstSearchTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "^(.|\\n)*$",
                "^(.|\\n){1,100000}$",
                "^(?!\\s*$)(.|\\n)+?$",
                "^((?!\\r)(.|\\s))*$",
                "^(\\w+\\s?)*$",
                "^\\b([^]|x)*\\B$",
                "^([a-z]|[A-Z]|[0-9]|-|_|\\.| |\\n)*$"
            })
    void aLongTextPassesAPatternThatRepeatsAGroup(String pattern) {
        ParsedSchema schema = jsonSchema("{'pattern':'" + pattern.replace("\\", "\\\\") + "'}");
        for (int length : new int[] {3_000, 100_000}) {
            String text = "some text\\n".repeat(length / 10);

            assertThat(schema.encode("\"" + text + "\"", "")).isNotEmpty();
        }
    }

    @Test
    void aLongTextThatDoesNotMatchIsRefusedForThat() {
        ParsedSchema schema = jsonSchema("{'pattern':'^(.|\\\\n)*$'}");

        assertThatThrownBy(() -> schema.encode("\"" + "x".repeat(100_000) + "\\r\"", ""))
                .hasMessageContaining("does not match");
    }

    @ParameterizedTest
    @ValueSource(strings = {"(a)\\1", "(?<=a)b", "(?i)a", "(?>a)", "a*+"})
    void whatItCannotSearchIsRefused(String regex) {
        assertThatThrownBy(() -> BreadthFirstSearch.finds(regex, "a", new Steps()))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("is too long for a pattern with");
    }

    @ParameterizedTest
    @ValueSource(strings = {"((){2000000000}){2000000000}", "((?=){2000000000})", "^((?=.*y).)*x"})
    void itsWorkTakesSteps(String regex) {
        assertThatThrownBy(() -> BreadthFirstSearch.finds(regex, "a".repeat(10_000) + "y", new Steps(50_000)))
                .hasMessageContaining("steps");
    }

    @Test
    void itFindsWhatJavaFinds() {
        forSeeds(5_000, random -> {
            String regex = oneOf(random, "", "^") + pattern(random, 2) + oneOf(random, "", "\\z");
            StringBuilder text = new StringBuilder();
            for (int i = random.nextInt(6); i > 0; i--) {
                text.append(oneOf(random, "a", "a", "b", "]", " ", "\n", "\r", "é"));
            }

            assertThat(BreadthFirstSearch.finds(regex, text.toString(), new Steps()))
                    .as("%s in '%s'", regex, text)
                    .isEqualTo(Pattern.compile(regex).matcher(text).find());
        });
    }

    @Test
    void aSurrogatePairIsOneCharacter() {
        assertThat(BreadthFirstSearch.finds("^.\\uD83D\\uDE00😀{2}$", "😀".repeat(4), new Steps()))
                .isTrue();
        assertThat(BreadthFirstSearch.finds("[^😀]", "😀", new Steps())).isFalse();
    }

    private static String pattern(Random random, int depth) {
        StringBuilder regex = new StringBuilder();
        for (int i = random.nextInt(3); i >= 0; i--) {
            if (depth > 0 && random.nextInt(3) == 0) {
                regex.append(oneOf(random, "(", "(?:", "(?=", "(?!"))
                        .append(pattern(random, depth - 1))
                        .append(')');
                regex.append(oneOf(random, "", "*", "+", "?", "*?", "{0,2}"));
            } else {
                regex.append(oneOf(
                        random,
                        "a",
                        "b",
                        ".",
                        "\\s",
                        "\\n",
                        "[^a]",
                        "[]|(]",
                        "[a-z&&[^b]]",
                        "\\p{L}",
                        "\\x61",
                        "\\b",
                        "^",
                        "$"));
                regex.append(oneOf(random, "", "", "", "*", "+", "?", "{2}", "{1,2}", "{2,}"));
            }
            regex.append(oneOf(random, "", "", "", "|"));
        }
        return regex.toString();
    }
}

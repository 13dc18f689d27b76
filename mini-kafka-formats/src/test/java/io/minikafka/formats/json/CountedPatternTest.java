package io.minikafka.formats.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.Steps;
import io.minikafka.testing.Seeds;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class CountedPatternTest {
    private static final List<String> PARTS = List.of(
            "a", "b", ".", "|", "(", "(", ")", ")", "(?:", "(?=", "(?!", "(?i)", "*", "+", "?", "{2}", "{0,1}", "^",
            "$", "\\b", "[", "]", "[^", "[ab]", "[|(]", "\\(", "\\|", "\\p{L}", "\\x61", "\\d");

    static Stream<String> endless() {
        return Stream.of(
                "(|)".repeat(60) + "(?!)",
                "()?".repeat(60) + "(?!)",
                "^?".repeat(60) + "(?!)",
                "[]|]?" + "{0,1}".repeat(60) + "(?!)",
                "((){2000000000}){2000000000}",
                "^{2000000000}",
                "(?i){2000000000}");
    }

    @ParameterizedTest
    @MethodSource("endless")
    void aPatternThatReadsNothingTakesStepsToo(String regex) {
        assertThatThrownBy(() -> new CountedPattern(regex).isFoundIn("", new Steps()))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("steps");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\\Q[\\E(|)", "[\\Q]\\E]", "(?ix)#[\n(|)"})
    void whatCouldHideABranchIsRefused(String regex) {
        assertThatThrownBy(() -> new CountedPattern(regex))
                .isInstanceOf(PatternSyntaxException.class)
                .hasMessageContaining("not part of JSON Schema");
    }

    @Test
    void itFindsWhatJavaFinds() {
        long seed = Seeds.one();
        Random random = new Random(seed);
        for (int i = 0; i < 20_000; i++) {
            String regex = join(random, PARTS, 7);
            Pattern plain;
            try {
                plain = Pattern.compile(regex);
            } catch (PatternSyntaxException e) {
                assertThatThrownBy(() -> new CountedPattern(regex)).isInstanceOf(PatternSyntaxException.class);
                continue;
            }
            String text = join(random, List.of("a", "b", "A", "1", "|", "(", "=", " "), 5);
            assertThat(new CountedPattern(regex).isFoundIn(text, new Steps()))
                    .as("%s in '%s', seed %d", regex, text, seed)
                    .isEqualTo(plain.matcher(text).find());
        }
    }

    private static String join(Random random, List<String> parts, int most) {
        return random.ints(random.nextInt(most + 1), 0, parts.size())
                .mapToObj(parts::get)
                .collect(Collectors.joining());
    }
}

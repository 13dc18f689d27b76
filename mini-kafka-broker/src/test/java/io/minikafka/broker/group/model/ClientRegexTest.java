package io.minikafka.broker.group.model;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.minikafka.common.error.BrokerException;
import io.minikafka.testing.Seeds;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class ClientRegexTest {
    static Stream<Arguments> accepted() {
        return Stream.of(
                arguments(
                        "tenant-[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\\..*",
                        "tenant-123e4567-e89b-12d3-a456-426614159000.orders"),
                arguments("a\\.[a-z0-9]{1,64}\\.[a-z0-9]{1,64}", "a.b.c"),
                arguments("([a-z]{1,63}\\.){1,4}[\\w.-]{1,249}", "a.b.c"),
                arguments(alternatives(300, "(^shop\\.inventory\\.table_%d$)"), "shop.inventory.table_299"),
                arguments(alternatives(1000, "(^shop\\.inventory\\.table_%d$)"), "shop.inventory.table_999"),
                // The deepest recursions that the limits allow, in RE2/J's parser, compiler and matcher:
                arguments(".".repeat(1190) + "a|" + ".".repeat(1190) + "bc|x", "x"),
                arguments("a.".repeat(595) + "a|" + "a.".repeat(595) + "bc|x", "x"),
                arguments("(".repeat(590) + "x" + ")".repeat(590), "x"),
                arguments("x{0,1000}", "x"),
                arguments("[a-z]{1,1000}", "x"),
                arguments("x?".repeat(595), "x"),
                arguments("(?:\\b{0,590}){0,2}x", "x"),
                arguments(alternatives(1180, "(%d)") + "|x", "x"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("accepted")
    void successiveRepeatsAndLongListsMatchWithinTheUsualStack(String regex, String topic) throws Exception {
        FutureTask<Boolean> matches =
                new FutureTask<>(() -> ClientRegex.compile(regex).matches(topic));

        new Thread(null, matches, "regex", 1000 << 10).start();

        assertThat(matches.get()).isTrue();
    }

    static Stream<String> exploding() {
        return Stream.of(
                "((((a{99}){99}){99}){99}){99}",
                "((a?){30}){30}",
                "a{1000}(?i){1000}",
                "(a{1000})\\Q\\E{1000}",
                "(a{1000}\\Q(\\E){1000}",
                "(a{1000}[(]){1000}",
                "(a{1000}[](]){1000}",
                "(a{1000}[\\d-[:alpha:](]){1000}",
                "[!-[:alpha:](a{1000}){1000}]",
                "(".repeat(16_000) + ")".repeat(16_000),
                alternatives(190, "(.*.{249}%d)"),
                "a".repeat(32_768));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("exploding")
    void whatExplodesIsRefusedWithTheLimit(String regex) {
        assertThatThrownBy(() -> ClientRegex.compile(regex))
                .isInstanceOf(BrokerException.class)
                .hasMessageContaining("allowed");
    }

    @Test
    void noSyntaxHidesANestedRepeat() {
        List<String> parts = List.of(
                "(",
                ")",
                "[",
                "]",
                "[^",
                "-",
                "!",
                "[:alpha:]",
                "\\d",
                "\\pL",
                "\\x21",
                "\\041",
                "\\",
                "\\Q",
                "\\E",
                "(?i)",
                "(?:",
                "|",
                "{",
                "}",
                "?",
                "a");
        long seed = Seeds.one();
        Random random = new Random(seed);
        for (int i = 0; i < 3_000; i++) {
            String[] noise = new String[3];
            for (int at = 0; at < noise.length; at++) {
                noise[at] = random.ints(random.nextInt(4), 0, parts.size())
                        .mapToObj(parts::get)
                        .collect(joining());
            }
            String regex = noise[0] + "(a{400}" + noise[1] + "){400}" + noise[2];
            try {
                assertThat(ClientRegex.compile(regex).programSize())
                        .as("%s, seed %d", regex, seed)
                        .isLessThan(100_000);
            } catch (BrokerException e) {
                assertThat(e).hasMessageMatching(".*(too large|no regular expression).*");
            }
        }
    }

    private static String alternatives(int count, String format) {
        return IntStream.range(0, count).mapToObj(format::formatted).collect(joining("|"));
    }
}

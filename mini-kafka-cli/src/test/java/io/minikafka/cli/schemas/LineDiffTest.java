package io.minikafka.cli.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class LineDiffTest {
    @Test
    void aChangeHasThreeLinesAroundIt() {
        assertThat(LineDiff.of(lines("abcdefghijklmnopq"), lines("abcdeXghijklmnoq")))
                .containsExactly(
                        "...", " c", " d", " e", "-f", "+X", " g", " h", " i", "...", " m", " n", " o", "-p", " q");
        assertThat(LineDiff.of(lines("abc"), lines("abc"))).isEmpty();
    }

    @Test
    void bothTextsCanBeReadFromTheDifference() {
        long seed = Seeds.one();
        Random random = new Random(seed);
        for (int round = 0; round < 500; round++) {
            List<String> before = random.ints(random.nextInt(4), 0, 3)
                    .mapToObj(Integer::toString)
                    .toList();
            List<String> after = random.ints(random.nextInt(4), 0, 3)
                    .mapToObj(Integer::toString)
                    .toList();

            List<String> diff = LineDiff.of(before, after);

            assertThat(without("+", diff)).as("seed " + seed).isEqualTo(before.equals(after) ? List.of() : before);
            assertThat(without("-", diff)).as("seed " + seed).isEqualTo(before.equals(after) ? List.of() : after);
        }
    }

    @Test
    void hugeTextsReplaceEachOther() {
        assertThat(LineDiff.of(lines("ab".repeat(20_000)), lines("ba".repeat(20_000))))
                .hasSize(80_000);
    }

    private static List<String> without(String sign, List<String> diff) {
        return diff.stream()
                .filter(line -> !line.startsWith(sign))
                .map(line -> line.substring(1))
                .toList();
    }

    private static List<String> lines(String letters) {
        return letters.chars().mapToObj(Character::toString).toList();
    }
}

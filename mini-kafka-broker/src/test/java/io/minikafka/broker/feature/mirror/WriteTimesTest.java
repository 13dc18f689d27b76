package io.minikafka.broker.feature.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class WriteTimesTest {
    @Test
    void theLongestPauseIsThatOfAllPartitionsTogetherInTheirLast64Seconds() {
        Random random = new Random(Seeds.one());
        for (int run = 0; run < 5_000; run++) {
            WriteTimes[] partitions = {WriteTimes.NONE, WriteTimes.NONE};
            TreeSet<Integer> seconds = new TreeSet<>();
            for (int i = random.nextInt(8); i >= 0; i--) {
                int timeMs = 1_000_000 + random.nextInt(100_000);
                partitions[i % 2] = partitions[i % 2].with(timeMs);
                seconds.add(timeMs / 1000);
            }
            int expected = seconds.tailSet(seconds.last() - 63).stream()
                    .filter(second -> second < seconds.last())
                    .mapToInt(second -> seconds.higher(second) - second)
                    .max()
                    .orElse(0);

            assertThat(partitions[0].with(partitions[1]).longestPauseSeconds())
                    .as("%s", seconds)
                    .isEqualTo(expected);
        }
    }

    @Test
    void aWriteIsExpectedUntilTheSilenceIsClearlyLongerThanThePauses() {
        WriteTimes everyFourSeconds = WriteTimes.NONE.with(92_000).with(96_000).with(100_000);

        assertThat(everyFourSeconds.expectedForMs(105_000, 0)).isEqualTo(3_000);
        assertThat(everyFourSeconds.expectedForMs(108_000, 0)).isZero();
        assertThat(everyFourSeconds.expectedForMs(0, 7_000))
                .as("by a clock that is wrong")
                .isZero();
        assertThat(WriteTimes.NONE.with(100_000).expectedForMs(100_000, 0)).isZero();
    }
}

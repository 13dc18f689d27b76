package io.minikafka.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RedrivePositionTest {
    private static final int OFFSETS = 40;

    private static RedrivePosition position(long offset, String metadata) {
        return RedrivePosition.parse(offset, metadata).orElseThrow();
    }

    private static OffsetRanges ranges(long... offsets) {
        OffsetRanges ranges = new OffsetRanges();
        for (long offset : offsets) {
            ranges.add(offset);
        }
        return ranges;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mine",
                "settled",
                "settled:,",
                "settled:7,",
                "settled:7,7",
                "settled:9,7",
                "settled:9-7",
                "settled:-7",
                "settled: 7",
                "settled:99999999999999999999"
            })
    void otherMetadataIsRefused(String metadata) {
        assertThat(RedrivePosition.parse(0, metadata)).isEmpty();
    }

    @Test
    void theNewestOutcomesAreKeptAndSettleNothing() {
        RedrivePosition position = position(1000, "");
        for (long offset = 0; offset < 1000; offset += 2) {
            position = position.withOutcomes(position, ranges(offset), ranges(offset + 1), 100);
        }

        RedrivePosition stored = position(1000, position.metadata());
        assertThat(stored.metadata()).hasSizeLessThanOrEqualTo(100);
        assertThat(stored.retried().stream()).containsExactly(996L, 998L);
        assertThat(stored.discarded().stream()).containsExactly(997L, 999L);
        assertThat(stored.settled().size()).isEqualTo(1000);
        assertThat(RedrivePosition.listsOffsets(stored.metadata())).isFalse();
        assertThat(stored.before(998).discarded().stream()).containsExactly(997L);
    }

    @Test
    void rangesSpanOtherRecordsAndTheOffsetMovesToTheFirstWaitingLetter() {
        assertThat(position(-1, "")).isEqualTo(RedrivePosition.START).hasToString("0 settled:");
        assertThat(position(0, "settled:12").settle(ranges(1, 7, 15), ranges(3, 9), 20))
                .hasToString("3 settled:7,12-15");
        assertThat(position(3, "settled:7,12-15").settle(ranges(3, 9), ranges(), 20))
                .hasToString("20 settled:");
    }

    @Test
    void theUpperLimitLeavesOutWhatIsListed() {
        assertThat(position(3, "settled:7,12-15").mostWaiting(0, 14)).isEqualTo(8);
        assertThat(position(3, "settled:7,12-15").mostWaiting(0, 2)).isZero();
    }

    @Test
    void exactlyTheChosenLettersAreSettledAtEachStep() {
        long seed = Seeds.one();
        Random random = new Random(seed);
        for (int round = 0; round < 200; round++) {
            TreeSet<Long> own = new TreeSet<>();
            random.longs(OFFSETS / 2, 0, OFFSETS).forEach(own::add);
            TreeSet<Long> settled = new TreeSet<>();
            RedrivePosition position = RedrivePosition.START;
            for (int command = 0; command < 6; command++) {
                long end = random.nextInt(OFFSETS + 1);
                OffsetRanges chosen = new OffsetRanges();
                OffsetRanges kept = new OffsetRanges();
                own.headSet(end).stream()
                        .filter(letter -> !settled.contains(letter))
                        .forEach(letter -> (random.nextInt(3) == 0 ? chosen : kept).add(letter));
                RedrivePosition goal = position.settle(chosen, kept, end);
                for (long done : chosen.stream().toArray()) {
                    settled.add(done);
                    assertThat(own.stream().filter(position.towards(goal, done + 1)::isSettled))
                            .as("seed %d", seed)
                            .containsExactlyElementsOf(settled);
                }
                position = position(goal.offset(), goal.metadata());
                assertThat(own.stream().filter(position::isSettled))
                        .as("seed %d", seed)
                        .containsExactlyElementsOf(settled);
            }
        }
    }
}

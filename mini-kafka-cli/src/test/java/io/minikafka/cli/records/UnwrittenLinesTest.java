package io.minikafka.cli.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class UnwrittenLinesTest {
    @Test
    void unreadLinesExtendTheLastGap() {
        assertThat(new UnwrittenLines("line", 6, 5, 4).text(6, true)).isEqualTo("all from line 4 on");
        assertThat(new UnwrittenLines("line", 2).text(6, true)).isEqualTo("2 and all from line 7 on");
        assertThat(new UnwrittenLines("line", 9, 3, 7, 5, 6, 10).text(10, true))
                .isEqualTo("3, 5 to 7 and all from line 9 on");
    }

    @Test
    void nothingFollowsTheLastLine() {
        assertThat(new UnwrittenLines("line", 2).text(2, false)).isEqualTo("2");
        assertThat(new UnwrittenLines("line", 1, 2, 3, 5, 6).text(6, false)).isEqualTo("1 to 3 and 5 to 6");
    }

    @Test
    void manyGapsAreCounted() {
        long[] odd = LongStream.range(0, 5000).map(n -> 2 * n + 1).toArray();

        assertThat(new UnwrittenLines("line", odd).text(10_000, true))
                .isEqualTo("1, 3, 5, 7, 9, 4,995 more up to line 9999 and all from line 10001 on");
    }
}

package io.minikafka.broker.feature.flow.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.api.DescribeThroughput;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class SumsTest {
    private static DescribeThroughput.Result part(long... times) {
        return new DescribeThroughput.Result(
                1,
                LongStream.of(times)
                        .mapToObj(time -> new DescribeThroughput.Point(time, 10, 0, 0, 0))
                        .toList(),
                List.of());
    }

    @Test
    void aStepThatOneBrokerLacksIsNotShownAsADrop() {
        DescribeThroughput.Result sum =
                Sums.ofThroughput(new Sums.Parts<>(List.of(part(1, 2, 3, 4), part(2, 3)), List.of()));

        assertThat(sum.points)
                .extracting(point -> point.timeMs + ": " + point.writtenPerMinute)
                .containsExactly("2: 20", "3: 20");
    }
}

package io.minikafka.broker.feature.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.api.DescribeThroughput;
import io.minikafka.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ThroughputTest {
    private static final long HOUR_MS = 3_600_000;

    private final Rate.Window window = new Rate.Window();
    private final Throughput throughput = new Throughput();
    private long nowMs = 1_800_000_000_000L;

    private record Sample(long timeMs, long elapsedMs, long written, long lag) {}

    private void advance(long ms) {
        nowMs += ms;
        window.advance(nowMs);
        throughput.advance(window, topic -> true);
    }

    private DescribeThroughput.Result ofTopic(String topic, int hours) {
        return throughput.describe(
                new DescribeThroughput.Request(Optional.of(topic), Optional.empty(), hours), true, List.of());
    }

    @Test
    void threeDaysWithPausesAndQuietTimesEqualTheAveragesOfAllSamples() {
        Random random = new Random(Seeds.one());
        List<Sample> samples = new ArrayList<>();
        boolean isQuiet = false;

        for (int i = 1; i <= 50_000; i++) {
            advance(random.nextInt(5_000) == 0 ? random.nextLong(30 * HOUR_MS) : 5_000);
            isQuiet ^= random.nextInt(2_000) == 0;
            long written = isQuiet || window.elapsedMs() == 0 ? 0 : random.nextInt(1_000);
            Sample sample = new Sample(nowMs, window.elapsedMs(), written, isQuiet ? 0 : random.nextInt(20));
            throughput.addTraffic("orders", sample.written, 0, 0);
            throughput.addProgress("billing", "orders", 0, 0, sample.lag);
            samples.add(sample);
            if (i % 1_000 == 0) {
                assertAverages(samples, 1, 60_000);
                assertAverages(samples, 24, 600_000);
            }
        }
    }

    private void assertAverages(List<Sample> samples, int hours, long stepMs) {
        TreeMap<Long, long[]> sums = new TreeMap<>();
        for (Sample sample : samples) {
            long step = sample.timeMs / stepMs;
            if (sample.elapsedMs > 0 && step > (nowMs - hours * HOUR_MS) / stepMs) {
                long[] sum = sums.computeIfAbsent(step * stepMs, first -> new long[3]);
                sum[0] += sample.elapsedMs;
                sum[1] += sample.written * 60_000;
                sum[2] += sample.lag * sample.elapsedMs;
            }
        }
        List<String> expected = new ArrayList<>();
        sums.forEach((timeMs, sum) -> expected.add(
                timeMs + " " + Math.round((double) sum[1] / sum[0]) + " " + Math.round((double) sum[2] / sum[0])));

        assertThat(ofTopic("orders", hours).points)
                .map(point -> point.timeMs + " " + point.writtenPerMinute + " " + point.lag)
                .isEqualTo(expected);
    }

    @Test
    void aTopicBeyondTheLimitIsReportedAndGetsRoomAfterAQuietDay() {
        advance(0);
        advance(5_000);
        for (int i = 0; i <= Trends.MAX_NAMES; i++) {
            throughput.addTraffic("topic" + i, 1, 0, 0);
        }
        String last = "topic" + Trends.MAX_NAMES;

        assertThat(ofTopic("topic0", 1).missing).isEmpty();
        assertThat(ofTopic(last, 1).missing).singleElement().asString().contains("has none of " + last);

        advance(25 * HOUR_MS);
        advance(5_000);
        throughput.addTraffic(last, 1, 0, 0);

        assertThat(ofTopic(last, 1).points).singleElement().matches(point -> point.writtenPerMinute == 12);
    }

    @Test
    void aTopicThatGetsItsHistoryLateSaysSoWhileTheGapIsShown() {
        advance(0);
        advance(5_000);
        for (int i = 0; i < Trends.MAX_NAMES; i++) {
            throughput.addTraffic("topic" + i, 1, 0, 0);
        }
        throughput.addTraffic("late", 1, 0, 0);
        advance(2 * HOUR_MS);
        throughput.advance(window, topic -> !topic.equals("topic0"));
        throughput.addTraffic("late", 1, 0, 0);

        assertThat(ofTopic("late", 24).missing)
                .singleElement()
                .asString()
                .contains("may lack the earlier values of late");
        assertThat(ofTopic("late", 1).missing).isEmpty();
        assertThat(ofTopic("topic1", 24).missing).isEmpty();
    }

    @Test
    void aLagThatIsPartlyUnknownIsOmitted() {
        advance(0);
        advance(5_000);
        throughput.addProgress("billing", "orders", 0, 0, 7);
        throughput.addProgress("audit", "orders", 0, 0, -1);

        assertThat(ofTopic("orders", 1).points).singleElement().matches(point -> point.lag == -1);
    }
}

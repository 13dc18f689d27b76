package io.minikafka.broker.feature.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.metadata.MirrorHistory;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.metrics.Meters;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.mirror.MirrorState;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class MirrorMetricsTest {
    @Test
    void thePartitionsOfATopicAreAddedUpAndAnUnknownLagIsLeftOut() {
        MirrorImage mirror = new MirrorImage(
                "m",
                "",
                Map.of(),
                "",
                "",
                -1,
                0,
                "",
                false,
                MirrorState.PAUSED,
                false,
                false,
                false,
                1,
                1,
                MirrorHistory.EMPTY);
        List<CopyStatus> status = List.of(
                status("a", 0, 13, 1500, ""),
                status("a", 1, 14, 500, "a bad CRC"),
                status("b", 0, CopyStatus.UNKNOWN, 0, ""));
        MirrorMetrics metrics =
                new MirrorMetrics(() -> Map.of("m", mirror), () -> CompletableFuture.completedFuture(status));

        try (Meters meters = new Meters()) {
            metrics.addTo(meters);
            metrics.ready().join();

            assertThat(meters.text().replace('"', '\''))
                    .contains(
                            "minikafka_mirror_state{mirror='m',state='paused'} 1.0",
                            "minikafka_mirror_state{mirror='m',state='running'} 0.0",
                            "minikafka_mirror_lag_records{mirror='m',topic='a'} 7.0",
                            "minikafka_mirror_lag_seconds{mirror='m',topic='a'} 1.5",
                            "minikafka_mirror_failing_partitions{mirror='m',topic='a'} 1.0",
                            "minikafka_mirror_copied_bytes_total{mirror='m',topic='a'} 200.0",
                            "minikafka_mirror_errors_total{mirror='m',topic='a'} 4.0")
                    .doesNotContain("minikafka_mirror_lag_records{mirror='m',topic='b'}");
        }
    }

    private static CopyStatus status(String topic, int partition, long sourceEnd, long lagMs, String error) {
        return new CopyStatus(
                "m",
                new TopicPartition(topic, partition),
                0,
                10,
                10,
                10,
                0,
                sourceEnd,
                lagMs,
                1,
                1,
                WriteTimes.NONE,
                0,
                100,
                2,
                error,
                false);
    }
}

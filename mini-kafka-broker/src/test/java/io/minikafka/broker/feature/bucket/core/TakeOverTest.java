package io.minikafka.broker.feature.bucket.core;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class TakeOverTest {
    private final Bucket bucket = new Bucket("sim://bucket", new MemoryStore(new TreeMap<>()));

    @Test
    void aSlowRestoreNoticesATakeOverBehindLaterRestorePoints() {
        put(1, 1, 0);
        put(2, 1, 1);
        put(3, 3, 0);
        put(4, 3, 0);

        TakeOver.requireNoneAfter(bucket, 2);
        assertThatThrownBy(() -> TakeOver.requireNoneAfter(bucket, 1)).hasMessageContaining("with restore point 2");
    }

    private void put(long number, long full, long restores) {
        PointHead head =
                new PointHead(new PointId(number, number), number - 1, number, full, restores, false, Map.of());
        bucket.put(new RestorePoint(head, Optional.of("{}"), List.of(), List.of(), List.of()));
    }
}

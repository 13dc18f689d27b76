package io.minikafka.broker.http.stream;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class StreamHeapTest {
    private static final int MB = 1 << 20;

    private final StreamHeap heap = new StreamHeap(100 * MB);

    @Test
    void streamsTogetherHoldNoMoreThanTheirPartOfTheHeap() {
        heap.take(60 * MB);
        assertThatThrownBy(() -> heap.take(60 * MB)).hasMessageContaining("allowed: 104857600 bytes");
        heap.take(40 * MB);
        heap.take(MB); // of usual size
        heap.free(61 * MB);

        assertThatCode(() -> heap.take(60 * MB)).doesNotThrowAnyException();
    }

    @Test
    void aSingleBatchMayHaveAnySize() {
        assertThatCode(() -> heap.take(1000 * MB)).doesNotThrowAnyException();
    }
}

package io.minikafka.broker.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.log.segment.TimestampOffset;
import io.minikafka.broker.records.OffsetSearch.Sought;
import io.minikafka.broker.request.YieldException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How often a request decompresses a batch to find offsets in it, and for how long at once. */
final class OffsetSearchTest {
    private long nowNanos;
    private final OffsetSearch search = new OffsetSearch("test", () -> nowNanos);
    private int searches;

    private Optional<TimestampOffset> find(long timestampMs) {
        return search.find(new Sought(null, Optional.of(timestampMs)), () -> {
            searches++;
            nowNanos += 20_000_000;
            if (timestampMs < 0) {
                throw new BrokerException(ErrorCode.CORRUPT_MESSAGE, "test");
            }
            return Optional.of(new TimestampOffset(timestampMs, 7));
        });
    }

    @Test
    void theSameIsSearchedOnceWhetherOrNotItIsFound() {
        for (int i = 0; i < 3; i++) {
            search.beginSlice(true);
            assertThat(find(1)).contains(new TimestampOffset(1, 7));
        }
        for (int i = 0; i < 3; i++) {
            search.beginSlice(true);
            assertThatThrownBy(() -> find(-1)).isInstanceOf(BrokerException.class);
        }

        assertThat(searches).isEqualTo(2);
    }

    @Test
    void othersHaveTheirTurnAfterALongSearch() {
        find(1);
        assertThatThrownBy(() -> find(2)).isInstanceOf(YieldException.class).hasMessage("the time slice is over");
        search.beginSlice(true);
        find(1);
        find(2);

        assertThat(searches).isEqualTo(2);
    }
}

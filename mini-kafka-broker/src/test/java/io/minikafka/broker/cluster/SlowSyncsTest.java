package io.minikafka.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.common.api.NodeRole;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 1 of three compares its fsyncs. */
final class SlowSyncsTest {
    private static final List<BrokerImage> BROKERS = Stream.of(1, 2, 3)
            .map(id -> new BrokerImage(
                    id, "folder", 1, "host", 1, "", 1, BrokerImage.State.ACTIVE, false, List.of(), NodeRole.COMBINED))
            .toList();

    private static final long LASTING_MS = 15_000;

    private final SlowSyncs syncs = new SlowSyncs(1, 10_000);

    @ParameterizedTest
    @CsvSource({"50, 10, 0, true", "49, 0, 0, false", "200, 41, 2, false", "200, 200, 200, false"})
    void aDiskIsSlowIfItIsFarSlowerThanMostOthers(long own, long second, long third, boolean isSlow) {
        syncs.compare(own, Map.of(2, second, 3, third), BROKERS, 0);
        syncs.compare(own, Map.of(2, second, 3, third), BROKERS, LASTING_MS);

        assertThat(syncs.own().isPresent()).isEqualTo(isSlow);
    }

    @Test
    void aBrokerThatTellsNothingIsNotTakenForFast() {
        syncs.compare(200, Map.of(2, 1L), BROKERS, 0);
        syncs.compare(200, Map.of(2, 1L), BROKERS, LASTING_MS);

        assertThat(syncs.own()).isEmpty();
    }

    @Test
    void aDiskThatIsSlowAgainHasToBeFastForLonger() {
        long nowMs = 0;
        for (long holdMs : List.of(10_000L, 20_000L)) {
            compare(200, nowMs);
            nowMs += LASTING_MS;
            compare(200, nowMs);
            compare(1, nowMs);
            nowMs += holdMs;

            assertThat(compare(1, nowMs - 1)).isTrue();
            assertThat(compare(1, nowMs)).isFalse();
        }
    }

    @Test
    void nobodyIsBlamedIfTheOtherDisksFollowALittleLater() {
        assertThat(compare(200, 0)).isFalse();
        assertThat(compare(200, LASTING_MS - 1)).isFalse();

        syncs.compare(200, Map.of(2, 200L, 3, 200L), BROKERS, LASTING_MS);

        assertThat(syncs.own()).isEmpty();
    }

    @Test
    void twoShortDifferencesDoNotAddUp() {
        compare(200, 0);
        compare(1, 1_000);

        assertThat(compare(200, LASTING_MS)).isFalse();
        assertThat(compare(200, 2 * LASTING_MS)).isTrue();
    }

    private boolean compare(long syncMs, long nowMs) {
        if (syncs.needsComparison(syncMs)) {
            syncs.compare(syncMs, Map.of(2, 1L, 3, 1L), BROKERS, nowMs);
        }
        return syncs.own().isPresent();
    }
}

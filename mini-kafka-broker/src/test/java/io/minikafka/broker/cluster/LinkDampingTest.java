package io.minikafka.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LinkDampingTest {
    private static final long SETTLE_MS = 5_000;
    private static final long ROUND_MS = 500;

    private final LinkDamping damping = new LinkDamping(SETTLE_MS);
    private long nowMs;

    /** Returns how long it takes until the standing follows the links. */
    private long until(boolean isMisfit) {
        long startMs = nowMs;
        while (damping.update(isMisfit, () -> false, nowMs) != isMisfit) {
            nowMs += ROUND_MS;
        }
        return nowMs - startMs;
    }

    @Test
    void faultsThatEndEarlyMakeNobodyStepAside() {
        for (; nowMs < 100 * SETTLE_MS; nowMs += ROUND_MS) {
            assertThat(damping.update(nowMs % SETTLE_MS != 0, () -> false, nowMs))
                    .isFalse();
        }
    }

    @Test
    void aNodeWaitsTwiceAsLongAfterEachFaultUntilItHasHadNoneForAWhile() {
        List<Long> holds = new ArrayList<>();
        for (int fault = 0; fault < 6; fault++) {
            assertThat(until(true)).isEqualTo(SETTLE_MS);
            holds.add(until(false) / 1000);
        }
        nowMs += LinkDamping.FORGET_MS;
        until(true);

        assertThat(holds).containsExactly(10L, 20L, 40L, 80L, 160L, 160L);
        assertThat(until(false)).isEqualTo(LinkDamping.FIRST_HOLD_MS);
    }

    @Test
    void aNodeThatIsNeededReturnsAsSoonAsItFits() {
        until(true);

        assertThat(damping.update(true, () -> true, nowMs)).isTrue();
        assertThat(damping.update(false, () -> true, nowMs)).isFalse();
    }
}

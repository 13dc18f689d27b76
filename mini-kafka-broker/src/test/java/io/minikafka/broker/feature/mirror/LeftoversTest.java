package io.minikafka.broker.feature.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.metadata.TestMirrors;
import io.minikafka.common.rpc.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class LeftoversTest {
    @Test
    void aShortenedListHasTenMessagesOfEachKindAndTheFullListHasAll() {
        SyncProblems problems = new SyncProblems();
        Map<String, Long> lags = new TreeMap<>();
        for (int i = 0; i < 120; i++) {
            problems.obstacle("obstacle " + i, "");
            problems.delays.add("delay " + i);
            problems.groupWaits.add("wait " + i);
            problems.mayRepeat("q" + i, 1);
            lags.put("a" + i, -1L);
            lags.put("t" + i, 1L);
        }

        Leftovers left = Leftovers.of(
                TestMirrors.mirror("move", Map.of(), 1),
                List.of(),
                lags,
                List.of(),
                JsonObject.EMPTY.with("facts", problems.facts()));

        assertThat(left.preview()).hasSize(101);
        for (String kind : List.of("obstacle ", "delay ", "wait ", "queue ", "topic a", "topic t")) {
            assertThat(left.preview()).filteredOn(one -> one.startsWith(kind)).hasSizeGreaterThanOrEqualTo(10);
            assertThat(left.messages()).filteredOn(one -> one.startsWith(kind)).hasSize(120);
        }
    }
}

package io.minikafka.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class TakeoverTest {
    private static final int FIRST_CERTAIN_EVENT = 60;

    private final Takeover takeover = new Takeover("broker 1", List.of(0, 1), FIRST_CERTAIN_EVENT, 0);

    @Test
    void isCompleteOnceWhenOthersOwnAllOfIt() {
        assertThat(takeover.taken(List.of(0, 2), 5)).isFalse();
        assertThat(takeover).hasToString("NOBODY took over what broker 1 owned");

        assertThat(takeover.taken(List.of(1), 7)).isTrue();
        assertThat(takeover.taken(List.of(1), 9)).isFalse();
        assertThat(takeover).hasToString("7 ms after the kill, no event was left to come");
    }

    @Test
    void anEventFromBeforeTheKillCountsOnlyOnceThereIsANewLeader() {
        takeover.processed(0, FIRST_CERTAIN_EVENT - 2, 3);
        takeover.taken(List.of(0, 1), 4);
        takeover.processed(0, FIRST_CERTAIN_EVENT - 1, 5);

        assertThat(takeover).hasToString("4 ms after the kill, first event after 5 ms");
    }

    @Test
    void theFirstLaterEventOfTheVictimsPartitionsCountsBeforeTheDemoHasSeenTheNewLeader() {
        takeover.processed(2, FIRST_CERTAIN_EVENT + 1, 2);
        takeover.processed(0, FIRST_CERTAIN_EVENT, 3);
        takeover.processed(1, FIRST_CERTAIN_EVENT + 2, 4);
        takeover.taken(List.of(0, 1), 5);

        assertThat(takeover).hasToString("5 ms after the kill, first event after 3 ms");
    }
}

package io.minikafka.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class LeaderTakeoverTest {
    private static final int FIRST_HELD_EVENT = 60;

    private final LeaderTakeover takeover = new LeaderTakeover(1, Set.of(0), FIRST_HELD_EVENT, 0);

    @Test
    void anEventFromBeforeTheKillCountsOnlyOnceThereIsANewLeader() {
        takeover.add(got(0, FIRST_HELD_EVENT - 2), 3);
        takeover.led(List.of(2, 2), 4);
        takeover.add(got(0, FIRST_HELD_EVENT - 1), 5);

        assertThat(takeover.untilFirstEvent()).hasValue(Duration.ofNanos(5));
    }

    @Test
    void anEventThatWasSentAfterTheKillCountsBeforeTheDemoHasSeenTheNewLeader() {
        takeover.add(got(1, FIRST_HELD_EVENT + 1), 2);
        takeover.add(got(0, FIRST_HELD_EVENT), 3);
        takeover.led(List.of(2, 2), 4);

        assertThat(takeover.untilFirstEvent()).hasValue(Duration.ofNanos(3));
    }

    private static ConsumerReport got(int partition, int event) {
        return new ConsumerReport.Got("consumer-1", partition, event, event, 0);
    }
}

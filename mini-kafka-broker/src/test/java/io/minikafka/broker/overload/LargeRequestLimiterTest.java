package io.minikafka.broker.overload;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LargeRequestLimiterTest {
    private final LargeRequestLimiter reads = new LargeRequestLimiter(100);

    private LargeRequestLimiter.Read begin(long bytes, boolean isSlow) {
        return reads.begin(ClientKey.of("10.0.0.1"), bytes, isSlow);
    }

    @Test
    void smallRequestsComeFirstButNotForEver() {
        LargeRequestLimiter.Read begun = begin(100, false);
        LargeRequestLimiter.Read large = begin(70, false);
        for (int i = 0; i < 3; i++) {
            LargeRequestLimiter.Read small = begin(60, false);
            reads.end(begun);
            assertThat(small.begun()).isDone();
            assertThat(large.begun()).isNotDone();
            begun = small;
        }
        LargeRequestLimiter.Read small = begin(60, false);
        reads.end(begun);

        assertThat(small.begun()).isNotDone();
        assertThat(large.begun()).isDone();
    }

    @Test
    void slowClientsLeaveHalfOfTheRoomForOthers() {
        LargeRequestLimiter.Read slow = begin(40, true);
        assertThat(slow.begun()).isDone();
        LargeRequestLimiter.Read next = begin(40, true);
        assertThat(next.begun()).isNotDone();

        LargeRequestLimiter.Read quick = begin(60, false);
        assertThat(quick.begun()).isDone();

        reads.end(quick);
        assertThat(next.begun()).isNotDone();
        reads.end(slow);
        assertThat(next.begun()).isDone();
    }

    /** A new client counts as slow until it has got an answer. */
    @Test
    void newClientsGetTheirTurnHoweverManyQuickRequestsWait() {
        LargeRequestLimiter.Read begun = begin(60, false);
        LargeRequestLimiter.Read next = begin(60, false);
        LargeRequestLimiter.Read ofNewClient = begin(50, true);

        for (int i = 0; i < 4; i++) {
            LargeRequestLimiter.Read ended = begun;
            begun = next;
            next = begin(60, false);
            reads.end(ended);
        }

        assertThat(ofNewClient.begun()).isDone();
    }
}

package io.minikafka.broker.overload;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LargeRequestLimiterTest {
    private final LargeRequestLimiter limiter = new LargeRequestLimiter(100);

    private LargeRequestLimiter.Permit begin(long bytes, boolean isSlow) {
        return limiter.acquire(ClientKey.of("10.0.0.1"), bytes, isSlow);
    }

    @Test
    void smallRequestsComeFirstButNotForEver() {
        LargeRequestLimiter.Permit begun = begin(100, false);
        LargeRequestLimiter.Permit large = begin(70, false);
        for (int i = 0; i < 3; i++) {
            LargeRequestLimiter.Permit small = begin(60, false);
            limiter.release(begun);
            assertThat(small.granted()).isDone();
            assertThat(large.granted()).isNotDone();
            begun = small;
        }
        LargeRequestLimiter.Permit small = begin(60, false);
        limiter.release(begun);

        assertThat(small.granted()).isNotDone();
        assertThat(large.granted()).isDone();
    }

    @Test
    void slowClientsLeaveHalfOfTheRoomForOthers() {
        LargeRequestLimiter.Permit slow = begin(40, true);
        assertThat(slow.granted()).isDone();
        LargeRequestLimiter.Permit next = begin(40, true);
        assertThat(next.granted()).isNotDone();

        LargeRequestLimiter.Permit quick = begin(60, false);
        assertThat(quick.granted()).isDone();

        limiter.release(quick);
        assertThat(next.granted()).isNotDone();
        limiter.release(slow);
        assertThat(next.granted()).isDone();
    }

    /** A new client counts as slow until it has got an answer. */
    @Test
    void newClientsGetTheirTurnHoweverManyQuickRequestsWait() {
        LargeRequestLimiter.Permit begun = begin(60, false);
        LargeRequestLimiter.Permit next = begin(60, false);
        LargeRequestLimiter.Permit ofNewClient = begin(50, true);

        for (int i = 0; i < 4; i++) {
            LargeRequestLimiter.Permit ended = begun;
            begun = next;
            next = begin(60, false);
            limiter.release(ended);
        }

        assertThat(ofNewClient.granted()).isDone();
    }
}

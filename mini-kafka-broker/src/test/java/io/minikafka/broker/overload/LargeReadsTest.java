package io.minikafka.broker.overload;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LargeReadsTest {
    private final LargeReads reads = new LargeReads(100);

    private LargeReads.Read begin(long bytes, boolean isSlow) {
        return reads.begin("10.0.0.1", bytes, isSlow);
    }

    @Test
    void smallRequestsComeFirstButNotForEver() {
        LargeReads.Read begun = begin(100, false);
        LargeReads.Read large = begin(70, false);
        for (int i = 0; i < 3; i++) {
            LargeReads.Read small = begin(60, false);
            reads.end(begun);
            assertThat(small.begun()).isDone();
            assertThat(large.begun()).isNotDone();
            begun = small;
        }
        LargeReads.Read small = begin(60, false);
        reads.end(begun);

        assertThat(small.begun()).isNotDone();
        assertThat(large.begun()).isDone();
    }

    @Test
    void slowClientsLeaveHalfOfTheRoomForOthers() {
        LargeReads.Read slow = begin(40, true);
        assertThat(slow.begun()).isDone();
        LargeReads.Read next = begin(40, true);
        assertThat(next.begun()).isNotDone();

        LargeReads.Read quick = begin(60, false);
        assertThat(quick.begun()).isDone();

        reads.end(quick);
        assertThat(next.begun()).isNotDone();
        reads.end(slow);
        assertThat(next.begun()).isDone();
    }

    /** A new client counts as slow until it has got an answer. */
    @Test
    void newClientsGetTheirTurnHoweverManyQuickRequestsWait() {
        LargeReads.Read begun = begin(60, false);
        LargeReads.Read next = begin(60, false);
        LargeReads.Read ofNewClient = begin(50, true);

        for (int i = 0; i < 4; i++) {
            LargeReads.Read ended = begun;
            begun = next;
            next = begin(60, false);
            reads.end(ended);
        }

        assertThat(ofNewClient.begun()).isDone();
    }
}

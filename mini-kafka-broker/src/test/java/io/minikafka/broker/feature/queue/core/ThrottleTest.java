package io.minikafka.broker.feature.queue.core;

import static io.minikafka.broker.feature.queue.core.AcknowledgeType.ACCEPT;
import static io.minikafka.broker.feature.queue.core.AcknowledgeType.RELEASE;
import static io.minikafka.broker.feature.queue.core.TestQueue.HOLDER;
import static io.minikafka.broker.feature.queue.core.TestQueue.LOCK_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.feature.queue.core.Acquired.Range;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The sizes of deliveries on the way to the delivery limit. */
final class ThrottleTest {
    private static final Claim MEMBER = new Claim(HOLDER, 500, true, Claim.Others.NONE, true);

    private TestQueue queue;

    private static QueueSettings settings(int deliveryLimit, boolean deadLetters) {
        return new QueueSettings(LOCK_MS, deliveryLimit, List.of(), false, false, deadLetters, true, 2_000, 10_000);
    }

    /** Releases so many deliveries, and returns their sizes. */
    private List<Integer> release(int deliveries, Claim claim) {
        List<Integer> sizes = new ArrayList<>();
        while (sizes.size() < deliveries) {
            Acquired got = queue.acquire(claim);
            got.ranges().forEach(range -> queue.say(range.first(), range.last(), RELEASE));
            queue.settle();
            sizes.add(got.records());
        }
        return sizes;
    }

    @Test
    void eachDeliveryInTheSecondHalfHasHalfTheSizeAndTheLastComesAlone() {
        queue = new TestQueue(settings(10, true), 200);

        assertThat(release(10, MEMBER)).containsExactly(200, 200, 200, 200, 200, 100, 50, 25, 12, 1);
    }

    @Test
    void theOtherHalfFollowsWithoutNewRecordsAndThenTheFullSizeReturns() {
        queue = new TestQueue(settings(5, true), 90);
        release(3, MEMBER);
        queue.end = 400;

        assertThat(queue.acquire(MEMBER).ranges()).containsExactly(new Range(0, 44, 4));
        assertThat(queue.acquire(5).ranges()).containsExactly(new Range(45, 49, 4));
        assertThat(queue.acquire(MEMBER).ranges()).containsExactly(new Range(50, 89, 4));
        assertThat(queue.acquire(MEMBER).ranges()).containsExactly(new Range(90, 399, 1));
    }

    @Test
    void finishedRecordsDoNotDecideTheSizeForLaterOnes() {
        queue = new TestQueue(settings(5, true), 100);
        release(2, MEMBER);
        queue.acquire(MEMBER);
        queue.say(0, 99, ACCEPT);
        queue.settle();
        queue.end = 110;

        assertThat(release(4, MEMBER)).containsExactly(10, 10, 10, 5);
    }

    @Test
    void aNewLeaderHalvesWhatTheWorkerAsksFor() {
        queue = new TestQueue(settings(5, true), 400);
        release(3, MEMBER);

        queue.load(settings(5, true));

        assertThat(release(1, MEMBER)).containsExactly(250);
    }

    @Test
    void aHighLimitEndsInSingleRecords() {
        queue = new TestQueue(settings(100, true), 2);

        assertThat(release(100, MEMBER).subList(50, 100)).containsOnly(1);
    }

    @Test
    void withTheLimit2TheLastDeliveryComesAloneToo() {
        queue = new TestQueue(settings(2, false), 10);
        assertThat(release(2, MEMBER)).containsExactly(10, 1);

        queue = new TestQueue(settings(2, true), 10);
        assertThat(release(2, MEMBER)).containsExactly(10, 1);
    }
}

package io.minikafka.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.connection.Session;
import io.minikafka.common.mirror.MirrorDescription;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class CatchUpTest {
    private long nowMs;
    private final CatchUp catchUp = new CatchUp(1, () -> TimeUnit.MILLISECONDS.toNanos(nowMs));

    @Test
    void aTopicWithoutLagHasCaughtUp() {
        assertThat(isOverAt(0, mirror("RUNNING", topic("STARTING", -1, -1)))).isFalse();
        assertThat(isOverAt(100, mirror("RUNNING", topic("COPYING", 0, 0)))).isTrue();
    }

    @Test
    void aSmallLagCountsOnlyIfItLasts() {
        assertThat(isOverAt(9_000, mirror("RUNNING", topic("STARTING", -1, -1))))
                .isFalse();
        assertThat(isOverAt(9_500, mirror("RUNNING", topic("COPYING", 900_000, 400))))
                .isFalse();
        assertThat(isOverAt(11_500, mirror("RUNNING", topic("COPYING", 500_000, 2_400))))
                .isFalse();
        assertThat(isOverAt(13_000, mirror("RUNNING", topic("COPYING", 30, 5)))).isFalse();
        assertThat(isOverAt(13_500, mirror("RUNNING", topic("COPYING", 40, 5)))).isTrue();
    }

    @Test
    void aTopicThatDoesNotComeOrHasStoppedEndsTheWaitAsAFailure() {
        MirrorDescription without = mirror("RUNNING", "");
        MirrorDescription stopped = mirror("RUNNING", topic("STOPPED", 7, 9_000));

        assertThat(isOverAt(14_000, without)).isFalse();
        assertThat(isOverAt(15_000, without)).isTrue();
        assertThat(isOverAt(15_000, stopped)).isTrue();
        assertThat(catchUp.hasAllTopics(without)).isFalse();
        assertThat(catchUp.hasAllTopics(stopped)).isFalse();
    }

    @Test
    void nobodyWaitsForAPausedMirror() {
        assertThat(isOverAt(0, mirror("PAUSED", ""))).isTrue();
    }

    @Test
    void groupsAreAwaitedForALimitedTime() {
        String json = "{\"name\":\"m\",\"source\":\"s:1\",\"state\":\"RUNNING\",\"groupCount\":1,\"topics\":["
                + topic("COPYING", 0, 0) + "]}";
        MirrorDescription waiting = new MirrorDescription(Session.object(json));

        assertThat(isOverAt(100, waiting)).isFalse();
        assertThat(isOverAt(200, new MirrorDescription(Session.object(json).with("offsetsCopiedMs", 7L))))
                .isTrue();
        assertThat(isOverAt(15_000, waiting)).isTrue();
        assertThat(CatchUp.hasGroups(waiting)).isFalse();
    }

    private boolean isOverAt(long timeMs, MirrorDescription mirror) {
        nowMs = timeMs;
        return catchUp.isOver(mirror);
    }

    private static MirrorDescription mirror(String state, String topics) {
        return new MirrorDescription(
                Session.object("{\"name\":\"m\",\"source\":\"s:1\",\"groupCount\":0,\"state\":\"%s\",\"topics\":[%s]}"
                        .formatted(state, topics)));
    }

    private static String topic(String state, long lagRecords, long lagMs) {
        return "{\"name\":\"t\",\"partitions\":1,\"state\":\"%s\",\"lagRecords\":%s,\"lagMs\":%s}"
                .formatted(state, lagRecords, lagMs);
    }
}

package io.minikafka.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two logs take turns in leading, and often the new leader has not all records of the old one. The follower fetches and
 * truncates by leader epochs. In the end both are equal.
 */
@Tag("slow")
final class FollowingLogsTest {
    private static final LogConfig CONFIG = new LogConfig(8192, 500_000, 300, 1 << 20, TimestampType.CREATE_TIME)
            .with(new RetentionConfig(RetentionConfig.UNLIMITED, 60_000));

    @TempDir
    private Path data;

    private Random random;
    private TestLog leader;
    private TestLog follower;
    private int leaderEpoch;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void endEqualByteForByte(long seed) throws IOException {
        System.out.println("seed " + seed);
        random = new Random(seed);
        try (TestLog one = TestLog.opened(data.resolve("one"), CONFIG);
                TestLog two = TestLog.opened(data.resolve("two"), CONFIG)) {
            leader = one;
            follower = two;
            for (int i = 0; i < 3000; i++) {
                step();
                if (i % 300 == 0) {
                    FollowedLog.catchUp(leader.log, follower, 1 + random.nextInt(20_000));
                    requireEqual();
                }
            }
        }
    }

    private void step() throws IOException {
        int dice = random.nextInt(100);
        if (dice < 25) {
            leader.log.append(Batches.batch(random.nextInt(1000), "v".repeat(random.nextInt(300)), "w"), leaderEpoch);
        } else if (dice < 50) {
            new RandomTransactions(random).next(leader.log, leader.clock.millis(), "t".repeat(random.nextInt(300)));
        } else if (dice < 90) {
            FollowedLog.fetch(leader.log, follower, 1 + random.nextInt(2000));
        } else if (dice < 94) {
            lead(follower);
        } else if (dice < 96) {
            follower.reopenAfterCrash();
            leader.reopenAfterCrash();
            beginEpoch();
        } else if (dice < 98) {
            (random.nextBoolean() ? leader : follower).log.flush();
        } else {
            leader.log.applyRetention(leader.log.transactions().lastStableOffset(leader.log.logEndOffset()));
        }
    }

    private void lead(TestLog next) {
        follower = leader;
        leader = next;
        beginEpoch();
    }

    private void beginEpoch() {
        leaderEpoch++;
        leader.log.replica().lead(leaderEpoch);
    }

    private void requireEqual() {
        long start = Math.max(leader.log.logStartOffset(), follower.log.logStartOffset());
        assertThat(FollowedLog.bytes(follower.log, start)).isEqualTo(FollowedLog.bytes(leader.log, start));
        assertThat(CommittedView.read(follower.log, start, 3000))
                .isEqualTo(CommittedView.read(leader.log, start, 3000));
        assertThat(follower.log.transactions().open())
                .isEqualTo(leader.log.transactions().open());
        for (long offset = start; offset < leader.log.logEndOffset(); offset++) {
            assertThat(follower.log.epochs().at(offset))
                    .isEqualTo(leader.log.epochs().at(offset));
        }
    }
}

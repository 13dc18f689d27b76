package io.minikafka.broker.feature.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.feature.mirror.OffsetRules.Decision;
import io.minikafka.broker.feature.mirror.OffsetRules.Verdict;
import io.minikafka.broker.group.MirroredGroups.State;
import io.minikafka.broker.group.model.GroupOffset;
import io.minikafka.broker.group.model.OffsetOrigin;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The log here has the offsets 5 to 200, of which those up to 150 are committed. */
final class OffsetRulesTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final CopyStatus LOG =
            new CopyStatus("move", ORDERS, 5, 200, 150, 150, 5, 300, 0, 0, 0, WriteTimes.NONE, 0, 0, 0, "", false);

    private static State group(Long offset, OffsetOrigin origin, boolean isInUse) {
        return new State(
                true,
                false,
                isInUse,
                false,
                offset == null ? Map.of() : Map.of(ORDERS, new GroupOffset(offset, "", origin)));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a new group,                          , SOURCE,  false, 100, 100, WRITE,   100",
        "nothing has changed,               100, SOURCE,  false, 100, 100, KEEP,    100",
        "a rewind,                          100, SOURCE,  false,  10,  10, WRITE,    10",
        "a rewind does not wait for records, 100, SOURCE,  false,  10,    , WRITE,    10",
        "progress waits for records,         50, SOURCE,  false, 100,    , KEEP,     50",
        "up to what is covered,              50, SOURCE,  false, 100,  70, WRITE,    70",
        "a new group that has to wait,         , SOURCE,  false, 100,    , WRITE,     5",
        "not beyond the high watermark,      50, SOURCE,  false, 300, 300, WRITE,   150",
        "a late high watermark,             180, SOURCE,  false, 180, 180, KEEP,    180",
        "not before the start,                 , SOURCE,  false,   1,   1, WRITE,     5",
        "further here,                      100, LOCAL,   false,  10,  10, AHEAD,     0",
        "lowered here,                       10, LOCAL,   false, 100, 100, BEHIND,    0",
        "the same on both sides,            100, LOCAL,   false, 100, 100, KEEP,      0",
        "members here,                       10, SOURCE,  true,  100, 100, BEHIND,    0",
        "members here without a commit,        , SOURCE,  true,  100, 100, BEHIND,    0",
        "an earlier release has copied it,  100, UNKNOWN, false, 100, 100, WRITE,   100",
        "and the source has gone on,         50, UNKNOWN, false, 100, 100, WRITE,   100",
        "and the source has gone back,      100, UNKNOWN, false,  10,  10, UNCLEAR,   0"
    })
    void anOffsetThatTheSourceHas(
            String name,
            Long ours,
            OffsetOrigin origin,
            boolean isInUse,
            long theirs,
            Long covered,
            Verdict verdict,
            long offset) {
        Decision decision = OffsetRules.follow(
                new OffsetAndMetadata(theirs),
                Optional.ofNullable(covered).map(OffsetAndMetadata::new),
                LOG,
                group(ours, origin, isInUse));

        assertThat(decision.verdict()).isEqualTo(verdict);
        assertThat(decision.offset().offset()).isEqualTo(offset);
    }

    @Test
    void aListOfSettledDeadLettersIsCopiedWhenTheRecordsOfItsTimeAreHere() {
        OffsetAndMetadata theirs = new OffsetAndMetadata(100, "settled:120,250");
        State ours = group(100L, OffsetOrigin.SOURCE, false);

        Decision early = OffsetRules.follow(theirs, Optional.of(new OffsetAndMetadata(100)), LOG, ours);
        Decision covered = OffsetRules.follow(theirs, Optional.of(theirs), LOG, ours);
        Decision local = OffsetRules.follow(theirs, Optional.of(theirs), LOG, group(100L, OffsetOrigin.LOCAL, false));

        assertThat(early).isEqualTo(new Decision(Verdict.KEEP, new OffsetAndMetadata(100), false));
        assertThat(covered).isEqualTo(new Decision(Verdict.WRITE, theirs, true));
        assertThat(local.verdict()).isEqualTo(Verdict.BEHIND);
    }

    @ParameterizedTest
    @CsvSource({"SOURCE, false, REMOVE", "SOURCE, true, KEEP", "LOCAL, false, KEEP", "UNKNOWN, false, UNCLEAR"})
    void anOffsetThatTheSourceLacks(OffsetOrigin origin, boolean isInUse, Verdict verdict) {
        assertThat(OffsetRules.onlyHere(LOG, group(100L, origin, isInUse))).isEqualTo(verdict);
    }

    @Test
    void aGroupThatHasMovedHereKeepsItsCopiedOffsetsWhenTheSourceDeletesIt() {
        Map<TopicPartition, GroupOffset> offsets = Map.of(
                ORDERS,
                new GroupOffset(100, "", OffsetOrigin.SOURCE),
                new TopicPartition("orders", 1),
                new GroupOffset(7, "", OffsetOrigin.LOCAL));

        assertThat(OffsetRules.onlyHere(LOG, new State(true, false, false, true, offsets)))
                .isEqualTo(Verdict.KEEP);
    }
}

package io.minikafka.broker.feature.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.group.MirroredGroups.State;
import io.minikafka.broker.group.model.GroupOffset;
import io.minikafka.broker.group.model.OffsetOrigin;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.testing.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * A source with producers and a group, leaders that copy and fail, an operator who changes his mind, and two mirror controllers that
 * crash between any two steps.
 */
final class PromoteSimulationTest {
    @Test
    void nothingIsLostAndNoGroupIsAheadOfTheRecords() {
        Seeds.range(500).forEach(seed -> new World(seed).run());
    }

    @Test
    void aPromotionSaysWhatItWaitsFor() {
        Log log = new Log(0);
        log.isChecked = true;
        PromoteRules first = PromoteRules.START.next(sync(log, 5, 0));
        assertThat(first.waitingFor()).isEqualTo("records of orders are not copied yet");
        log.end = 6;
        log.highWatermark = 6;

        PromoteRules second = first.next(sync(log, 6, 2_000));

        assertThat(second.waitingFor()).startsWith("the source still gets records in orders");
        assertThat(second.next(sync(log, 6, 2_999)).waitingFor()).startsWith("a second without");
        assertThat(second.next(sync(log, 6, 3_000)).waitingFor()).isEmpty();
    }

    @Test
    void aPromotionWaitsForAnOpenTransactionAndForASlowProducer() {
        Log log = new Log(0);
        log.isChecked = true;
        log.end = 6;
        log.highWatermark = 6;
        log.openFrom = 5;
        log.writes = WriteTimes.NONE.with(1_000).with(5_000);
        PromoteRules rules = PromoteRules.START.next(sync(log, 6, 6_000));

        assertThat(rules.next(sync(log, 6, 60_000)).waitingFor())
                .startsWith("a transaction is open at the source in orders-0");
        log.openFrom = Long.MAX_VALUE;
        assertThat(rules.next(sync(log, 6, 10_000)).waitingFor()).contains("pauses of up to 4 s", "3 s more");
        assertThat(rules.next(sync(log, 6, 13_000)).waitingFor()).isEmpty();
    }

    private static PromoteRules.SyncResult sync(Log log, long sourceEnd, long nowMs) {
        return new PromoteRules.SyncResult(
                Map.of(log.id, log.status()), List.of(), List.of(), Map.of(log.id, sourceEnd), nowMs, nowMs, nowMs);
    }

    /** One partition on both sides, with the offsets of the group. */
    private static final class Log {
        final TopicPartition id;
        long sourceEnd;
        long writtenMs = -PromoteRules.QUIET_MS;
        long sourceOffset;
        long end;
        long highWatermark;
        boolean isChecked;
        boolean isSealed;
        long openFrom = Long.MAX_VALUE;
        WriteTimes writes = WriteTimes.NONE;
        GroupOffset offset; // null while the group has none here
        /** For each offset that the group has had at the source: the ends of all partitions when it first had it. */
        final TreeMap<Long, List<Long>> endsAtCommit = new TreeMap<>();

        Log(int partition) {
            id = new TopicPartition("orders", partition);
        }

        CopyStatus status() {
            long known = isChecked ? end : CopyStatus.UNKNOWN;
            return new CopyStatus(
                    "move",
                    id,
                    0,
                    end,
                    highWatermark,
                    Math.min(openFrom, highWatermark),
                    0,
                    known,
                    0,
                    0,
                    0,
                    writes,
                    0,
                    0,
                    0,
                    "",
                    isSealed);
        }
    }

    private static final class World {
        final Random random;
        final List<Log> logs = List.of(new Log(0), new Log(1));
        final List<Controller> controllers = new ArrayList<>(List.of(new Controller(), new Controller()));
        MirrorState state = MirrorState.RUNNING;
        int version;
        long nowMs;
        boolean isInTransaction;

        World(long seed) {
            random = new Random(seed);
        }

        void run() {
            int writeOneIn = 1 + random.nextInt(40);
            for (int step = 0; step < 600; step++) {
                disturb(logs.get(random.nextInt(2)), writeOneIn);
                work();
            }
            isInTransaction = false;
            change(state == MirrorState.RUNNING ? MirrorState.PROMOTING : state);
            for (int step = 0; step < 5_000 && state != MirrorState.PROMOTED; step++) {
                work();
            }
            assertThat(state).isEqualTo(MirrorState.PROMOTED);
        }

        void change(MirrorState next) {
            version += next == state ? 0 : 1;
            state = next;
        }

        void disturb(Log log, int writeOneIn) {
            if (random.nextInt(writeOneIn) == 0) {
                log.sourceEnd += 1 + random.nextInt(5);
                log.writtenMs = nowMs;
            }
            switch (random.nextInt(60)) {
                case 0, 1, 2, 3 -> {
                    log.sourceOffset = random.nextLong(log.sourceOffset, log.sourceEnd + 1);
                    log.endsAtCommit.putIfAbsent(
                            log.sourceOffset,
                            logs.stream().map(each -> each.sourceEnd).toList());
                }
                case 4 -> isInTransaction = !isInTransaction;
                case 5 -> controllers.set(random.nextInt(2), new Controller());
                case 6 -> { // a new leader
                    log.end = random.nextLong(log.highWatermark, log.end + 1);
                    log.isChecked = false;
                    log.isSealed = false;
                }
                case 7, 8 -> change(state.hasEnded() ? state : MirrorState.PROMOTING);
                case 9 -> change(state.hasEnded() ? state : MirrorState.RUNNING);
                case 10 -> log.sourceOffset = log.endsAtCommit.isEmpty() ? 0 : log.endsAtCommit.firstKey(); // a rewind
                default -> {}
            }
        }

        void work() {
            nowMs += random.nextInt(100);
            Log log = logs.get(random.nextInt(2));
            switch (random.nextInt(5)) {
                case 0 -> {
                    log.isChecked |= state.copies();
                    log.end = state.copies() ? Math.min(log.sourceEnd, log.end + random.nextInt(30)) : log.end;
                    log.isSealed = state == MirrorState.SEALING && log.highWatermark == log.end;
                }
                case 1 -> log.highWatermark = log.end;
                default -> controllers.get(random.nextInt(2)).step();
            }
            if (log.offset != null && log.offset.offset() > 0) {
                assertThat(log.endsAtCommit.tailMap(log.offset.offset()).values())
                        .as("the output of all input before the group's offset is here")
                        .anyMatch(ends ->
                                logs.get(0).highWatermark >= ends.get(0) && logs.get(1).highWatermark >= ends.get(1));
            }
        }

        /** The steps of a round of {@link MirrorController}. */
        private final class Controller {
            final GroupProgress progress = new GroupProgress();
            final Map<TopicPartition, CopyStatus> reports = new HashMap<>();
            Map<TopicPartition, OffsetAndMetadata> theirs;
            SyncProblems problems;
            PromoteRules rules = PromoteRules.START;
            int seenVersion = -1;
            int next;
            boolean wasStable;

            void step() {
                if (next == 0 && seenVersion != version) {
                    seenVersion = version;
                    rules = PromoteRules.START;
                }
                switch (next) {
                    case 0 -> gather();
                    case 1 -> {
                        wasStable = !isInTransaction;
                        theirs = logs.stream()
                                .collect(Collectors.toMap(
                                        log -> log.id, log -> new OffsetAndMetadata(log.sourceOffset)));
                    }
                    case 2 -> copyOffsets();
                    default -> decide();
                }
                next = (next + 1) % 4;
            }

            void gather() {
                reports.clear();
                logs.stream().filter(log -> random.nextInt(10) > 0).forEach(log -> reports.put(log.id, log.status()));
                if (state == MirrorState.SEALING
                        && PromoteRules.unsealed(
                                        logs.stream().map(log -> log.id).toList(), reports)
                                .isEmpty()) {
                    assertThat(logs).allMatch(log -> log.isSealed);
                    change(MirrorState.PROMOTED);
                }
            }

            Map<TopicPartition, Long> ends() {
                return logs.stream().collect(Collectors.toMap(log -> log.id, log -> log.sourceEnd));
            }

            void copyOffsets() {
                problems = new SyncProblems();
                Source.Group group = new Source.Group(
                        Source.Group.Type.CONSUMER, false, theirs, Map.of(), false, Set.of(), false, true);
                GroupSnapshot now = new GroupSnapshot(
                        new Source.Groups(Map.of("g", group), List.of(), Set.of(), true), ends(), nowMs);
                Optional<GroupSnapshot> covered = progress.covered(now, reports, problems);
                for (Log log : logs) {
                    if (reports.containsKey(log.id)
                            && controllers.get(0) == this) { // the coordinator refuses the other one
                        State ours = new State(
                                true, false, false, false, log.offset == null ? Map.of() : Map.of(log.id, log.offset));
                        OffsetRules.Decision decision = OffsetRules.follow(
                                theirs.get(log.id),
                                covered.flatMap(then -> then.offsetOf("g", log.id)),
                                reports.get(log.id),
                                ours);
                        log.offset = new GroupOffset(decision.offset().offset(), "", OffsetOrigin.SOURCE);
                        if (decision.isComplete()) {
                            continue;
                        }
                    }
                    problems.groupWaits.add("the group");
                }
            }

            void decide() {
                List<String> holdUps = wasStable ? List.of() : List.of("a transaction");
                rules = rules.next(new PromoteRules.SyncResult(
                        reports, holdUps, problems.groupWaits, ends(), nowMs, nowMs, nowMs));
                if (rules.waitingFor().isEmpty() && state == MirrorState.PROMOTING && seenVersion == version) {
                    assertThat(wasStable).isTrue();
                    for (Log log : logs) {
                        assertThat(nowMs - log.writtenMs).isGreaterThanOrEqualTo(PromoteRules.QUIET_MS);
                        assertThat(log.highWatermark).isEqualTo(log.sourceEnd);
                        assertThat(log.offset.offset())
                                .isEqualTo(theirs.get(log.id).offset());
                    }
                    change(MirrorState.SEALING);
                }
            }
        }
    }
}

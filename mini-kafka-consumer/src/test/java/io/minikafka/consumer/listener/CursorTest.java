package io.minikafka.consumer.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.ownership.OwnedPartition;
import io.minikafka.testing.Seeds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The finished ranges that one owner of a partition commits, and the next one obeys. */
final class CursorTest {
    private static final int EPOCH = 3;
    private static final long TIME = 1_767_225_600_000L;

    private final OffsetAndMetadata commit =
            readUpTo(20, cursor(new OffsetAndMetadata(10))).toCommit(new long[] {12, 13, 17});

    @Test
    void theFormatOfTheMetadataIsStable() {
        assertThat(commit).isEqualTo(new OffsetAndMetadata(12, "listener/1 1767225600000,10:3 dgE 492b133f"));
        assertThat(finishedOf(cursor(commit))).containsExactly(14L, 15L, 16L, 18L, 19L);
    }

    @Test
    void withoutAnOvertakenRecordTheMetadataIsEmpty() {
        Cursor cursor = readUpTo(20, cursor(new OffsetAndMetadata(10)));

        assertThat(cursor.toCommit(new long[] {18, 19})).isEqualTo(new OffsetAndMetadata(18));
        assertThat(cursor.toCommit(new long[0])).isEqualTo(new OffsetAndMetadata(20));
    }

    @Test
    void rangesOfAnotherOffsetTopicPartitionOrGroupAreIgnored() {
        assertThat(List.of(
                        cursor(new OffsetAndMetadata(11, commit.metadata())),
                        cursor(commit, "other id", 0, "billing"),
                        cursor(commit, "id", 1, "billing"),
                        cursor(commit, "id", 0, "other group")))
                .allSatisfy(cursor -> assertThat(finishedOf(cursor)).isEmpty());
    }

    @Test
    void metadataOfAnotherVersionOrProgramOrWithAnyDamageIsIgnored() {
        List<String> foreign =
                new ArrayList<>(List.of("bgAKAAA=", "a b c d", commit.metadata().replace("/1", "/2")));
        for (int at = 0; at < commit.metadata().length(); at++) {
            char[] damaged = commit.metadata().toCharArray();
            damaged[at] = (char) (damaged[at] ^ 1);
            foreign.addAll(List.of(new String(damaged), commit.metadata().substring(0, at)));
        }

        assertThat(foreign)
                .allSatisfy(text -> assertThat(finishedOf(cursor(new OffsetAndMetadata(12, text))))
                        .isEmpty());
    }

    @Test
    void recordsThatReplaceLostOnesAreNotFinished() {
        for (long[] other : new long[][] {{EPOCH + 1, TIME}, {EPOCH - 1, TIME}, {EPOCH, TIME + 1}}) {
            Cursor cursor = readUpTo(15, cursor(commit));

            assertThat(cursor.isFinished(15, Optional.of((int) other[0]), other[1]))
                    .isFalse();
            assertThat(cursor.isFinished(16, Optional.of(EPOCH), TIME)).isFalse();
        }
    }

    @Test
    void aPositionThatMovesBackEndsTheRanges() {
        Cursor cursor = readUpTo(19, cursor(commit));

        cursor.moveTo(15);

        assertThat(cursor.toCommit(new long[] {12, 13, 17}))
                .extracting(next -> finishedOf(cursor(next)))
                .isEqualTo(List.of(14L));
    }

    @Test
    void ownersThatReadAsFarAsTheyHaveRoomNeitherSkipNorRepeat() {
        Random random = new Random(Seeds.one());
        Set<Long> finished = new HashSet<>();
        OffsetAndMetadata last = new OffsetAndMetadata(0);
        for (int owner = 0; owner < 30; owner++) {
            Cursor cursor = cursor(last);
            List<Long> buffer = new ArrayList<>();
            long position = last.offset();
            for (int poll = random.nextInt(8); poll > 0; poll--) {
                long end = position + Math.min(10_000 - buffer.size(), cursor.roomInRanges(sorted(buffer)));
                for (; position < end; position++) {
                    boolean skipped = cursor.isFinished(position, Optional.of((int) (position / 100_000)), TIME);
                    assertThat(skipped).isEqualTo(finished.contains(position));
                    if (!skipped) {
                        buffer.add(position);
                    }
                }
                cursor.moveTo(position);
                Collections.shuffle(buffer, random);
                List<Long> done = buffer.subList(0, random.nextInt(buffer.size() + 1));
                finished.addAll(done);
                done.clear();
            }
            last = cursor.toCommit(sorted(buffer));
            assertThat(last.metadata()).hasSizeLessThan(4096);
        }
    }

    @Test
    void rangesThatDoNotFitAreLeftOut() {
        long first = Long.MAX_VALUE / 2;
        Cursor cursor = cursor(new OffsetAndMetadata(first));
        LongStream.range(0, 50_000).forEach(i -> cursor.isFinished(first + i, Optional.of((int) i / 3000), TIME));
        cursor.moveTo(first + 50_000);

        OffsetAndMetadata cut = cursor.toCommit(
                LongStream.range(0, 25_000).map(i -> first + 2 * i).toArray());

        Cursor next = cursor(cut);
        assertThat(cut.metadata()).hasSizeBetween(3700, 4095);
        assertThat(LongStream.range(0, 50_000)
                        .filter(i -> next.isFinished(first + i, Optional.of((int) i / 3000), TIME)))
                .hasSizeBetween(10_000, 11_000)
                .allMatch(i -> i % 2 == 1);
    }

    private static long[] sorted(Collection<Long> offsets) {
        return offsets.stream().mapToLong(Long::longValue).sorted().toArray();
    }

    private static Cursor readUpTo(long end, Cursor cursor) {
        LongStream.range(startOf(cursor), end).forEach(offset -> cursor.isFinished(offset, Optional.of(EPOCH), TIME));
        cursor.moveTo(end);
        return cursor;
    }

    private static List<Long> finishedOf(Cursor cursor) {
        return LongStream.range(startOf(cursor), 30)
                .filter(offset -> cursor.isFinished(offset, Optional.of(EPOCH), TIME))
                .boxed()
                .toList();
    }

    private static long startOf(Cursor cursor) {
        return cursor.owned.committed().orElseThrow().offset();
    }

    private static Cursor cursor(OffsetAndMetadata commit) {
        return cursor(commit, "id", 0, "billing");
    }

    private static Cursor cursor(OffsetAndMetadata commit, String topicId, int partition, String group) {
        Cursor cursor = new Cursor(
                new Owned(new TopicPartition("orders", partition), Optional.of(topicId), Optional.of(commit)), group);
        cursor.moveTo(commit.offset());
        return cursor;
    }

    private record Owned(TopicPartition partition, Optional<String> topicId, Optional<OffsetAndMetadata> committed)
            implements OwnedPartition {
        @Override
        public Optional<Integer> leaderEpochAt(long offset) {
            return Optional.empty();
        }

        @Override
        public void limit(int records, int recordsInPoll) {}

        @Override
        public void countAsLag(LongSupplier unfinishedRecords) {}
    }
}

package io.minikafka.consumer.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.Headers;
import io.minikafka.common.record.TimestampType;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.testing.Seeds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The finished ranges that one owner of a partition commits, and the next one obeys. */
final class CursorTest {
    private static final long TIME = 1_767_225_600_000L;

    private final OffsetAndMetadata commit = new Owner(new OffsetAndMetadata(10))
            .readUpTo(20)
            .finish(offset -> offset != 12 && offset != 13 && offset != 17)
            .commit();

    @Test
    void theFormatOfTheMetadataIsStable() {
        assertThat(commit)
                .isEqualTo(new OffsetAndMetadata(12, "listener/1 20,f3df9117889fea28,1767225600000 dgE 8cd0853b"));
        assertThat(new Owner(commit).readUpTo(30).skipped).containsExactly(14L, 15L, 16L, 18L, 19L);
    }

    @Test
    void withoutAnOvertakenRecordTheMetadataIsEmpty() {
        Owner owner = new Owner(new OffsetAndMetadata(10)).readUpTo(20);

        assertThat(owner.finish(offset -> offset < 18).commit()).isEqualTo(new OffsetAndMetadata(18));
        assertThat(owner.finish(offset -> true).commit()).isEqualTo(new OffsetAndMetadata(20));
    }

    @Test
    void rangesOfAnotherOffsetTopicPartitionOrGroupAreIgnored() {
        assertThat(List.of(
                        new Owner(new OffsetAndMetadata(11, commit.metadata())),
                        new Owner(commit, "other id", 0, "billing", OptionalLong.empty()),
                        new Owner(commit, "id", 1, "billing", OptionalLong.empty()),
                        new Owner(commit, "id", 0, "other group", OptionalLong.empty())))
                .allSatisfy(owner -> assertThat(owner.readUpTo(30).skipped).isEmpty());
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
                .allSatisfy(text -> assertThat(new Owner(new OffsetAndMetadata(12, text)).readUpTo(30).skipped)
                        .isEmpty());
    }

    @Test
    void noCommitPassesASkippedRecordUntilTheLastFinishedOneIsRead() {
        Owner owner = new Owner(commit).readUpTo(19).finish(offset -> true);

        assertThat(owner.commit().offset()).isEqualTo(12);
        assertThat(new Owner(owner.commit()).readUpTo(20).buffer).isEmpty();
        assertThat(owner.readUpTo(20).commit()).isEqualTo(new OffsetAndMetadata(20));
        assertThat(owner.cursor.rewindIfRefuted()).isEmpty();
    }

    @Test
    void anyOtherRecordAmongThemMakesTheNextOwnerReadAllAgain() {
        for (long other = 12; other < 20; other++) {
            Owner owner = new Owner(commit).readUpTo(other);
            owner.read(TIME, 1);

            assertThat(owner.readUpTo(25).finish(offset -> true).commit()).isEqualTo(new OffsetAndMetadata(12));
            assertThat(owner.rewind().readUpTo(25).unfinished())
                    .containsExactly(LongStream.range(12, 25).toArray());
        }
    }

    @Test
    void aNewerRecordIsNoticedBeforeItOvertakesASkippedOne() {
        Owner owner = new Owner(commit).readUpTo(17);

        owner.read(TIME + 1, 0);

        assertThat(owner.unfinished()).containsExactly(12, 13);
        assertThat(owner.cursor.rewindIfRefuted()).hasValue(12);
    }

    @Test
    void aLogThatEndsBeforeTheLastFinishedRecordIsReadAgain() {
        assertThat(new Owner(commit, "id", 0, "billing", OptionalLong.of(19))
                        .readUpTo(16)
                        .cursor
                        .rewindIfRefuted())
                .hasValue(12);
        assertThat(new Owner(commit, "id", 0, "billing", OptionalLong.of(20))
                        .readUpTo(16)
                        .cursor
                        .rewindIfRefuted())
                .isEmpty();
    }

    @Test
    void aPositionThatMovesBackEndsTheRangesAndSkipsNothing() {
        Owner owner = new Owner(commit).readUpTo(19).finish(offset -> true);

        owner.position = 8;
        owner.readUpTo(15);

        assertThat(owner.commit()).isEqualTo(new OffsetAndMetadata(8));
        assertThat(owner.rewind().readUpTo(20).unfinished())
                .containsExactly(LongStream.range(8, 20).toArray());
    }

    @Test
    void ownersThatReadAsFarAsTheyHaveRoomNeitherSkipNorRepeat() {
        Random random = new Random(Seeds.one());
        Set<Long> finished = new HashSet<>();
        OffsetAndMetadata last = new OffsetAndMetadata(0);
        for (int round = 0; round < 30; round++) {
            Owner owner = new Owner(last);
            for (int poll = random.nextInt(8); poll > 0; poll--) {
                int room = Math.min(10_000 - owner.buffer.size(), owner.cursor.roomInRanges(owner.unfinished()));
                owner.readUpTo(owner.position + (random.nextBoolean() ? room : random.nextInt(room + 1)));
                assertThat(owner.cursor.rewindIfRefuted()).isEmpty();
                assertThat(finished.containsAll(owner.skipped)).isTrue();
                assertThat(LongStream.of(owner.unfinished()).filter(finished::contains))
                        .isEmpty();
                double share = random.nextDouble();
                owner.finish(offset -> random.nextDouble() < share && finished.add(offset));
            }
            last = owner.commit();
            assertThat(last.metadata()).hasSizeLessThan(4096);
            assertThat(LongStream.range(0, last.offset()).allMatch(finished::contains))
                    .isTrue();
        }
    }

    @Test
    void rangesThatDoNotFitAreLeftOut() {
        long first = Long.MAX_VALUE / 4 * 2;
        OffsetAndMetadata cut = new Owner(new OffsetAndMetadata(first))
                .readUpTo(first + 50_000)
                .finish(offset -> offset % 2 == 1)
                .commit();

        Owner next = new Owner(cut).readUpTo(first + 50_000);

        assertThat(cut.metadata()).hasSizeBetween(3700, 4095);
        assertThat(next.skipped).hasSizeBetween(10_000, 11_000).allMatch(offset -> offset % 2 == 1);
        assertThat(next.cursor.rewindIfRefuted()).isEmpty();
    }

    /** A listener that starts at a commit. */
    private static final class Owner {
        final Cursor cursor;
        final List<Task<?, ?>> buffer = new ArrayList<>();
        final List<Long> skipped = new ArrayList<>();
        long position;

        Owner(OffsetAndMetadata commit) {
            this(commit, "id", 0, "billing", OptionalLong.empty());
        }

        Owner(OffsetAndMetadata commit, String topicId, int partition, String group, OptionalLong end) {
            TopicPartition id = new TopicPartition("orders", partition);
            cursor = new Cursor(new FakePartition(id, Optional.of(topicId), Optional.of(commit), end), group);
            position = commit.offset();
            cursor.moveTo(position);
        }

        void read(long timestamp, long value) {
            var record = new ConsumerRecord<>(
                    "orders",
                    0,
                    position,
                    timestamp,
                    TimestampType.CREATE_TIME,
                    0,
                    0,
                    "",
                    "",
                    new Headers(),
                    Optional.empty());
            Task<?, ?> task = new Task<>(record, "", null, null);
            if (cursor.skips(task, Fingerprint.hash(position, timestamp, 0, value, 0))) {
                skipped.add(position);
            } else {
                buffer.add(task);
            }
            position++;
        }

        Owner readUpTo(long end) {
            while (position < end) {
                read(TIME, 0);
            }
            cursor.moveTo(position);
            return this;
        }

        Owner finish(LongPredicate offsets) {
            buffer.removeIf(task -> offsets.test(task.record.offset()));
            return this;
        }

        Owner rewind() {
            position = cursor.rewindIfRefuted().orElseThrow();
            return this;
        }

        long[] unfinished() {
            return buffer.stream().mapToLong(task -> task.record.offset()).toArray();
        }

        OffsetAndMetadata commit() {
            return cursor.toCommit(buffer);
        }
    }
}

package io.minikafka.broker.feature.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GroupSnapshotTest {
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);

    /** The source had 7 records here before the group was read, and 9 afterwards. */
    @ParameterizedTest
    @CsvSource({"0, 7", "1, 2"})
    void aShareGroupWithoutLagHasFinishedAllThatWasHereBefore(long lag, long start) {
        Source.Group group = new Source.Group(
                Source.Group.Type.SHARE,
                false,
                Map.of(JOBS, new OffsetAndMetadata(2)),
                Map.of(JOBS, lag),
                true,
                Set.of(),
                false,
                true);
        CopyStatus log = new CopyStatus("move", JOBS, 0, 7, 7, 7, 0, 7, 0, 0, 0, WriteTimes.NONE, 0, 0, 0, "", false);

        GroupSnapshot snapshot = GroupSnapshot.of(
                new Source.Groups(Map.of("mail", group), List.of(), Set.of(), true),
                Map.of(JOBS, log),
                Map.of(JOBS, 9L),
                0);

        assertThat(snapshot.offsetOf("mail", JOBS)).contains(new OffsetAndMetadata(start));
    }
}

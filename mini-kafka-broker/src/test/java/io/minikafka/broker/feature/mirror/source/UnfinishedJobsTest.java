package io.minikafka.broker.feature.mirror.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a lag of 5 from start offset 10 says about the records that the destination delivers. */
final class UnfinishedJobsTest {
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);

    @ParameterizedTest
    @CsvSource({"false,0,0,5", "false,10,0,5", "false,12,0,3", "false,12,12,5", "true,12,12,3", "false,20,0,0"})
    void lagThatMayPrecedeTheOffsetIsLeftOut(boolean includesDeleted, long offset, long sourceLogStart, long expected) {
        Source.Group group = new Source.Group(
                Source.Group.Type.SHARE,
                false,
                Map.of(JOBS, new OffsetAndMetadata(10)),
                Map.of(JOBS, 5L),
                includesDeleted,
                Set.of(),
                false,
                true);

        assertThat(group.minUnfinished(JOBS, offset, sourceLogStart)).isEqualTo(expected);
    }
}

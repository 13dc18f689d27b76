package io.minikafka.broker.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.group.store.GroupRecords;
import io.minikafka.broker.log.Keyed;
import io.minikafka.broker.log.TestLog;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StateLogBytesTest {
    private static final int GROUPS = 10;
    private static final int OFFSETS = 100;

    @Test
    void aGroupAndEachOfItsOffsetsCountOnceHoweverOftenItCommits(@TempDir Path data) {
        try (TestLog test = TestLog.opened(data, TestLog.SMALL)) {
            for (int commit = 0; commit < 3 * GROUPS; commit++) {
                String group = "a \"quoted\" " + commit % GROUPS;
                test.log.append(
                        Keyed.batch(
                                100,
                                IntStream.range(0, OFFSETS)
                                        .mapToObj(partition -> key(group, partition) + "=7")
                                        .toArray(String[]::new)),
                        0);
            }

            assertThat(StateLogBytes.of(List.of(test.folder.toFile()), 0)).isEqualTo(GROUPS * (300 + OFFSETS * 110));
        }
    }

    private static String key(String group, int partition) {
        return new String(
                GroupRecords.key("offset", group, out -> out.writeNumberField("partition", partition)),
                StandardCharsets.UTF_8);
    }
}

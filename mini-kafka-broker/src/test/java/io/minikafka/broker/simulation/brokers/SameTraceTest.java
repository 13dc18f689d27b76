package io.minikafka.broker.simulation.brokers;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
final class SameTraceTest {
    /** The second JVM runs the seeds in reverse order, because a seed must not depend on those before it either. */
    @Test
    void eachSeedHasTheSameTraceInTwoJvms(@TempDir Path folder) throws IOException, InterruptedException {
        Seeds seeds = Seeds.range(20);
        SimulationJvm jvm = new SimulationJvm(folder);

        List<String> first = jvm.run(seeds.stream());
        List<String> second =
                jvm.run(seeds.stream().boxed().sorted(Comparator.reverseOrder()).mapToLong(seed -> seed));

        Collections.reverse(second);
        assertThat(second).doesNotHaveDuplicates().containsExactlyElementsOf(first);
    }
}

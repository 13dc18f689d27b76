package io.minikafka.it.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A short run of {@link QueueSoak} in each setup; {@code soak.sh --queues} is a long one. */
@Timeout(400)
@Tag("soak")
final class QueueSoakTest {
    private static final int FAILURES = 3;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void eachJobEndsAcceptedOrDeadAlthoughBrokersAndWorkersFail(QueueSoak.Setup setup) throws Exception {
        long seed = Seeds.configured();
        System.out.println("queue, " + setup + ", with seed " + seed + " in " + folder);

        Findings findings = new QueueSoak(setup, folder, seed).run(Duration.ofMillis(500), done -> done < FAILURES);

        System.out.println(findings);
        assertThat(findings.firstErrors()).as("%s with seed %d", setup, seed).isEmpty();
    }
}

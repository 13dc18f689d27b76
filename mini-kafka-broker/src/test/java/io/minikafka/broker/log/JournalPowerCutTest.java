package io.minikafka.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Cuts the power before each file operation of each event of {@link PowerCutRun}. */
@Tag("slow")
final class JournalPowerCutTest {
    @ParameterizedTest
    @EnumSource
    void exactlyTheAcknowledgedRecordsSurvive(PowerCutRun.Event event, @TempDir Path temporary) {
        PowerCutRun run = new PowerCutRun(temporary, null);

        Seeds.range(1)
                .forEach(seed -> assertThat(run.cutEverywhere(event, seed)).isGreaterThan(5));
    }
}

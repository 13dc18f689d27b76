package io.minikafka.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;

final class RatisSettingsTest {
    /** Ratis measures a pause in nanoseconds, and compares it in this way. */
    @Test
    void aPauseOfTenYearsDoesNotCloseTheLog() {
        TimeDuration pause = TimeDuration.valueOf(TimeUnit.DAYS.toNanos(3650), TimeUnit.NANOSECONDS);

        assertThat(pause).isLessThan(RaftServerConfigKeys.closeThreshold(RatisSettings.in(Path.of("metadata"))));
    }
}

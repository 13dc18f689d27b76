package io.minikafka.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.doctor.Finding.Level;
import io.minikafka.common.api.DescribeBucket;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class BucketChecksTest {
    private static final String URL = "s3://acme/kafka";

    @Test
    void aHealthyBackupIsFresh() {
        assertThat(findings(URL, 10_000, List.of(), List.of()))
                .containsExactly(Finding.ok(
                        "bucket",
                        "the backup in s3://acme/kafka is fresh: saved up to 1970-01-01T00:00:10Z (4.0 s ago)"));
    }

    @Test
    void eachFaultFailsAndEachWarningWarns() {
        assertThat(findings(URL, 10_000, List.of("a", "b"), List.of("c")))
                .containsExactly(
                        Finding.fail("bucket", "a", ""),
                        Finding.fail("bucket", "b", ""),
                        Finding.warn("bucket", "c", ""));
    }

    @Test
    void aBackupWithoutAKnownRestorePointIsNotFresh() {
        assertThat(findings(URL, -1, List.of(), List.of()))
                .extracting(Finding::level)
                .containsExactly(Level.WARN);
    }

    @Test
    void aDriverWithoutABucketFails() {
        assertThat(findings("", -1, List.of(), List.of()))
                .extracting(Finding::level)
                .containsExactly(Level.FAIL);
    }

    private static List<Finding> findings(String url, long savedUpToMs, List<String> faults, List<String> warnings) {
        return BucketChecks.of(
                new DescribeBucket.Result(url, savedUpToMs, -1, 0, 0, List.of(), faults, warnings, -1, 0),
                Instant.ofEpochMilli(14_000));
    }
}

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
                .containsExactly(
                        Finding.ok(
                                "bucket",
                                "the backup in s3://acme/kafka is fresh: saved up to 1970-01-01T00:00:10Z (4.0 s ago); not yet verified by the broker"));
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

    @Test
    void theLastVerificationIsShownBesideAFault() {
        DescribeBucket.Result bucket =
                new DescribeBucket.Result(URL, 10_000, -1, 0, 0, List.of(), List.of("a"), List.of(), 10_000, 2);

        assertThat(BucketChecks.of(bucket, Instant.ofEpochMilli(14_000)))
                .containsExactly(
                        Finding.fail("bucket", "a", ""),
                        Finding.warn(
                                "bucket",
                                "the backup was verified at 1970-01-01T00:00:10Z (4.0 s ago): 2 objects were missing or damaged",
                                "mini-kafka bucket verify s3://acme/kafka shows whether it is whole now"));
    }

    private static List<Finding> findings(String url, long savedUpToMs, List<String> faults, List<String> warnings) {
        return BucketChecks.of(
                new DescribeBucket.Result(url, savedUpToMs, -1, 0, 0, List.of(), faults, warnings, -1, 0),
                Instant.ofEpochMilli(14_000));
    }
}

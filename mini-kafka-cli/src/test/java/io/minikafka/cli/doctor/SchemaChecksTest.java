package io.minikafka.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.api.DescribeSubjects;
import io.minikafka.common.schema.SchemaMode;
import io.minikafka.common.schema.SubjectSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SchemaChecksTest {
    private static final Instant JUMP = Instant.parse("2026-03-01T00:00:00Z");

    @Test
    void aJumpOfTheIdsAndAnUnfinishedImportAreExplained() {
        DescribeSubjects.Result described = new DescribeSubjects.Result(
                SubjectSettings.DEFAULTS,
                Map.of("orders-value", SubjectSettings.of(SchemaMode.IMPORT)),
                41,
                JUMP.toEpochMilli());

        List<Finding> findings = SchemaChecks.of(List.of(), described, JUMP.plus(Duration.ofDays(6)));

        assertThat(findings)
                .extracting(Finding::level)
                .containsExactly(Finding.Level.OK, Finding.Level.WARN, Finding.Level.WARN);
        assertThat(findings.get(1).found()).startsWith("the ids jumped after 41, because __schemas has lost records");
        assertThat(findings.get(2).found()).startsWith("orders-value is in the mode IMPORT");
        assertThat(SchemaChecks.of(List.of(), described, JUMP.plus(Duration.ofDays(8))))
                .hasSize(2);
    }
}

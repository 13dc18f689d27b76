package io.minikafka.cli.demo;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.demo.ReportFile.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReportFileTest {
    @TempDir
    private Path folder;

    private Path file;
    private final List<Report> seen = new ArrayList<>();

    @BeforeEach
    void createFile() throws IOException {
        file = Files.createFile(folder.resolve("reports"));
    }

    @Test
    void whatIsReportedIsReadAgain() throws IOException {
        List<Report> told = List.of(
                new Report("consumer-1", "owns", List.of()),
                new Report("consumer-1", "got", List.of(3, 812, 1071, Integer.MIN_VALUE)));

        for (Report report : told) {
            append("\n" + report);
        }
        new ReportFile(file).readNew(seen::add);

        assertThat(seen).isEqualTo(told);
    }

    @Test
    void aLineCountsOnceWhenItIsWhole() throws IOException {
        ReportFile reports = new ReportFile(file);
        append("consumer-1 owns");
        reports.readNew(seen::add);
        assertThat(seen).isEmpty();

        append(" 4 .\n");
        reports.readNew(seen::add);
        reports.readNew(seen::add);
        assertThat(seen).containsExactly(new Report("consumer-1", "owns", List.of(4)));
    }

    @Test
    void aLineWhoseWriterWasKilledInItIsPassedOver() throws IOException {
        append("\nconsumer-1 got 4 812 1071 1");
        append("\nconsumer-2 owns 1 .\n");

        new ReportFile(file).readNew(seen::add);

        assertThat(seen).containsExactly(new Report("consumer-2", "owns", List.of(1)));
    }

    private void append(String text) throws IOException {
        Files.writeString(file, text, APPEND);
    }
}

package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.storage.FolderFeature;
import io.minikafka.broker.storage.PreviousRelease;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The tables of docs/internals/file-formats.md have each new format of the data directory and of the metadata. */
final class FormatsDocTest {
    private static List<String> rows(String header) throws IOException {
        return Papers.read("docs/internals/file-formats.md")
                .lines()
                .dropWhile(line -> !line.startsWith("| " + header + " |"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .toList();
    }

    @Test
    void eachFeatureOfTheDataDirectoryHasARow() throws IOException {
        assertThat(rows("directory format"))
                .zipSatisfy(
                        List.of(FolderFeature.values()),
                        (row, feature) ->
                                assertThat(row).startsWith("| " + feature.format() + " | " + feature.description()));
    }

    @Test
    void eachFormatOfTheMetadataHasARow() throws IOException {
        assertThat(rows("metadata format").stream()
                        .map(row -> Integer.valueOf(row.split(" ", 3)[1]))
                        .distinct())
                .containsExactlyElementsOf(
                        IntStream.rangeClosed(PreviousRelease.METADATA_FORMAT + 1, MetadataFormat.NEWEST)
                                .boxed()
                                .toList());
    }
}

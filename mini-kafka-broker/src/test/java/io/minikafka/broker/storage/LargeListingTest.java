package io.minikafka.broker.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LargeListingTest {
    @Test
    void aLargeFolderIsListedLikeASmallOneWithoutKeepingItsPaths(@TempDir Path folder) throws IOException {
        List<Path> created = new ArrayList<>();
        for (int i = 0; i < LargeListing.MIN_NAMES; i++) {
            created.add(Files.createFile(folder.resolve(i + ".log")));
        }

        FolderListing listing = new FolderListing(FileSystem.local(), folder);

        assertThat(List.copyOf(listing.paths()))
                .isEqualTo(created.stream().sorted().toList());
        assertThat(listing.paths().containsAll(created)).isTrue();
        assertThat(listing.has("7.index")).isFalse();
        assertThat(listing.paths().contains(folder.resolveSibling("7.log"))).isFalse();
        assertThat(listing.paths().iterator().next())
                .isNotSameAs(listing.paths().iterator().next());
    }
}

package io.minikafka.broker.feature.bucket.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MissingHardLinksTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"Operation not supported", "Operation not permitted", "Incorrect function"})
    void aFileSystemWithoutHardLinksIsNamedAsTheCause(String reason) {
        assertThatThrownBy(() -> putFailingWith(reason))
                .isInstanceOf(StoreRefusedException.class)
                .hasMessageContaining("has no hard links");
        assertThat(folder.resolve(".incoming")).isEmptyDirectory();
    }

    @Test
    void anotherFailureOfALinkMayPass() {
        assertThatThrownBy(() -> putFailingWith("Input/output error"))
                .isNotInstanceOf(StoreRefusedException.class)
                .hasMessageContaining("Input/output error");
    }

    private void putFailingWith(String reason) throws IOException {
        new FolderStore(folder, (link, existing) -> {
                    throw new FileSystemException(link.toString(), existing.toString(), reason);
                })
                .putIfAbsent("key", new byte[1]);
    }
}

package io.minikafka.broker.metadata;

import static io.minikafka.broker.metadata.TestMirrors.LOGIN;
import static io.minikafka.broker.metadata.TestMirrors.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.mirror.MirrorState;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class SourceConfigsFileTest {
    private static final MetadataCommand FINISH = new MirrorCommand.Finish("move", 1, 9);

    @TempDir
    Path folder;

    private LocalMetadata store;
    private Path secrets;

    @BeforeEach
    void createMirror() throws IOException {
        secrets = folder.resolve("mirror-sources.json");
        store = started();
        store.submit(TestMirrors.createMirror("move")).join();
        store.submit(TestMirrors.createTopic("move", "orders", 1)).join();
    }

    private LocalMetadata started() throws IOException {
        LocalMetadata started =
                new LocalMetadata(FileSystem.local(), folder.resolve("topics.json"), ImmediateEventExecutor.INSTANCE);
        started.load();
        return started;
    }

    private void seal() {
        store.decide(image -> new MirrorCommand.ChangeState(
                        image.existingMirror("move"), MirrorState.SEALING, true, false, 5))
                .join();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX permissions")
    void theLoginIsInAFileOfItsOwnThatOnlyTheOwnerReads() throws IOException {
        assertThat(started().image()).isEqualTo(store.image());
        assertThat(store.image().existingMirror("move").sourceConfig()).isEqualTo(LOGIN);
        assertThat(folder.resolve("topics.json")).content().contains("move").doesNotContain(PASSWORD);
        assertThat(Files.getPosixFilePermissions(secrets)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void theLoginGoesWithThePromotionOrAtTheNextStart() throws IOException {
        byte[] before = Files.readAllBytes(secrets);
        seal();

        store.submit(FINISH).join();
        assertThat(secrets).doesNotExist();

        Files.write(secrets, before); // as after a crash between the two files
        assertThat(started().image()).isEqualTo(store.image());
        assertThat(secrets).doesNotExist();
    }

    @Test
    void aChangeThatCannotBeWrittenLeavesTheLogin() throws IOException {
        seal();
        Files.createDirectory(folder.resolve("topics.json.tmp"));

        assertThat(store.submit(FINISH)).isCompletedExceptionally();

        assertThat(started().image()).isEqualTo(store.image());
    }
}

package io.minikafka.common.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WatchedFileTest {
    private Path file;
    private WatchedFile watched;
    private long nowNanos;
    private int attempts;

    @BeforeEach
    void watch(@TempDir Path folder) throws Exception {
        file = folder.resolve("store");
        write("old");
        watched = WatchedFile.of(file, () -> nowNanos);
    }

    @Test
    void aChangedFileIsUsedAtOnceAndOnlyOnce() throws IOException {
        write("renewed");

        assertThat(attemptsAfter(0)).isEqualTo(1);
        assertThat(attemptsAfter(100)).isEqualTo(1);
    }

    @Test
    void aFileWithTheSameAttributesIsReadOnceASecond() throws IOException {
        write("new");

        assertThat(attemptsAfter(0)).isZero();
        assertThat(attemptsAfter(1)).isEqualTo(1);
    }

    @Test
    void refusedContentIsTriedAgainAfterAMinuteOrAChange() throws IOException {
        write("unusable");

        assertThat(attemptsAfter(0)).isEqualTo(1);
        assertThat(attemptsAfter(59)).isEqualTo(1);
        assertThat(attemptsAfter(1)).isEqualTo(2);
        write("corrected");
        assertThat(attemptsAfter(0)).isEqualTo(3);
    }

    private void write(String content) throws IOException {
        Files.setLastModifiedTime(Files.writeString(file, content), FileTime.fromMillis(0));
    }

    private int attemptsAfter(int seconds) {
        nowNanos += Duration.ofSeconds(seconds).toNanos();
        watched.renew(() -> {
            attempts++;
            if (Files.readString(file).equals("unusable")) {
                throw new IOException("it is unusable");
            }
        });
        return attempts;
    }
}

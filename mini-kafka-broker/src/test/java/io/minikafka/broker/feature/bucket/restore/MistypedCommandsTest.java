package io.minikafka.broker.feature.bucket.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MistypedCommandsTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, UTF_8);

    @TempDir
    Path folder;

    @Test
    void aRestoreWithABareUrlNamesTheSettingAndAsksForNoId() {
        String url = folder.toUri().toString();

        assertThat(RestoreCommand.run(new String[] {"--take-over", url}, out, out))
                .isEqualTo(2);
        assertThat(printed.toString(UTF_8))
                .contains("use --set bucket.url=" + url)
                .doesNotContain("broker.id");
    }

    @Test
    void aVerificationOfADirectoryNamesItsUrl() {
        assertThat(verify(2, folder.toString())).contains("give its URL: " + folder.toUri());
    }

    @Test
    void aVerificationSaysWhyItTakesNoBroker() {
        assertThat(verify(2, "-b", "127.0.0.1:1")).contains("asks no broker");
    }

    @Test
    void aBucketWithoutRestorePointsCastsDoubtOnItsUrl() {
        assertThat(verify(1, folder.toUri().toString())).contains("Check the URL");
    }

    private String verify(int status, String... words) {
        assertThat(VerifyCommand.run(words, out, out)).isEqualTo(status);
        return printed.toString(UTF_8);
    }
}

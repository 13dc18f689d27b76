package io.minikafka.broker.tool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AcceptLossTest {
    private static final String DAMAGE = "x".repeat(100);
    private static final String QUESTION = "Give up these records? [y/N] ";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private Path segment;

    @BeforeEach
    void aDamagedLog(@TempDir Path data) throws IOException {
        Files.createFile(data.resolve("meta.json"));
        Files.createFile(data.resolve("topics.json"));
        segment = Files.createDirectory(data.resolve("__schemas-0")).resolve("00000000000000000000.log");
        Files.writeString(segment, DAMAGE);
    }

    @Test
    void aDryRunShowsTheLossAndWritesNothing() {
        assertThat(run(typed(""), "--dry-run")).isZero();

        assertThat(out.toString(UTF_8))
                .contains("would keep 0 batches, and give up 100 damaged bytes", "Nothing was changed.");
        assertThat(err.size()).isZero();
        assertUnchanged();
    }

    @ParameterizedTest
    @ValueSource(strings = {"n\n", "\n", "", "yellow\n"})
    void anyAnswerButYesChangesNothing(String answer) {
        assertThat(run(typed(answer))).isEqualTo(ExitStatus.FAILED);

        assertThat(err.toString(UTF_8))
                .containsSubsequence("give up 100 damaged bytes", QUESTION, "nothing was changed");
        assertUnchanged();
    }

    @ParameterizedTest
    @ValueSource(strings = {"y\n", " YES \r\n"})
    void theAnswerYesGivesUpTheRecords(String answer) {
        assertThat(run(typed(answer))).isZero();

        assertThat(err.toString(UTF_8)).endsWith(QUESTION);
        assertThat(segment).isEmptyFile();
    }

    @ParameterizedTest
    @ValueSource(strings = {"-y", "--yes"})
    void withYesNothingIsAsked(String option) {
        assertThat(run(typed("n\n"), option)).isZero();

        assertThat(err.size()).isZero();
        assertThat(segment).isEmptyFile();
    }

    @Test
    void aScriptNeedsYes() {
        assertThat(run(Optional.empty())).isEqualTo(ExitStatus.FAILED);

        assertThat(err.toString(UTF_8)).contains("--yes");
        assertUnchanged();
    }

    @Test
    void rootGivesItsFilesToTheBrokersUserButNotWhatALinkPointsTo(@TempDir Path elsewhere) throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can give files away");
        Path secret = Files.createFile(elsewhere.resolve("secret"));
        Files.createSymbolicLink(segment.resolveSibling("file"), secret);
        Files.createSymbolicLink(segment.resolveSibling("folder"), elsewhere);
        Files.setAttribute(segment.getParent(), "unix:uid", 4711);

        assertThat(run(typed(""), "--yes")).isZero();

        assertThat(Files.getAttribute(segment, "unix:uid")).isEqualTo(4711);
        assertThat(Files.getAttribute(secret, "unix:uid")).isEqualTo(0);
        assertThat(Files.getAttribute(elsewhere, "unix:uid")).isEqualTo(0);
    }

    private void assertUnchanged() {
        assertThat(segment).hasContent(DAMAGE);
        assertThat(segment.getParent().toFile().list()).hasSize(1);
    }

    private static Optional<InputStream> typed(String answer) {
        return Optional.of(new ByteArrayInputStream(answer.getBytes(UTF_8)));
    }

    private int run(Optional<InputStream> terminal, String... options) {
        String[] args = Stream.concat(
                        Stream.of(options), Stream.of(segment.getParent().toString()))
                .toArray(String[]::new);
        return AcceptLoss.run(args, terminal, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
    }
}

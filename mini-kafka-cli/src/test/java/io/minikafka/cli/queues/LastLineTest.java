package io.minikafka.cli.queues;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

final class LastLineTest {
    @Test
    void takesTheLastLineThatIsNotBlankHoweverItEnds() throws IOException {
        assertThat(lastLineOf("")).isEmpty();
        assertThat(lastLineOf("first\nlast")).isEqualTo("last");
        assertThat(lastLineOf("first\r\n  größer \r\n \r\n\n")).isEqualTo("größer");
        assertThat(lastLineOf("10%\r20%\r")).isEqualTo("20%");
    }

    @Test
    void leavesNoColorsAndNoControlCharacters() throws IOException {
        assertThat(lastLineOf("\033[1;31mno\tspace\0\033[0m\n\033[0m")).isEqualTo("no space");
        assertThat(lastLineOf("a\u202eb\u009bc")).isEqualTo("a\\u202eb c");
    }

    @Test
    void cutsALongLineBetweenCharacters() throws IOException {
        assertThat(lastLineOf("€".repeat(10_000) + "\n")).isEqualTo("€".repeat(LastLine.MAX_BYTES / 3) + "...");
        assertThat(lastLineOf("x".repeat(10_000) + "\nshort\n")).isEqualTo("short");
    }

    /** Writes byte by byte, and checks that all bytes pass. */
    private static String lastLineOf(String text) throws IOException {
        ByteArrayOutputStream passed = new ByteArrayOutputStream();
        LastLine line = new LastLine(passed);
        for (byte next : text.getBytes(UTF_8)) {
            line.write(next);
        }
        assertThat(passed.toString(UTF_8)).isEqualTo(text);
        return line.text();
    }
}

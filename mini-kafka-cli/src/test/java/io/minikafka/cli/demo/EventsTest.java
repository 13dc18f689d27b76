package io.minikafka.cli.demo;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EventsTest {
    @TempDir
    private Path folder;

    @Test
    void theBuiltInLogHasItsLinesAndPackages() throws IOException {
        List<Events.Event> events = Events.builtIn().all();

        assertThat(events).hasSize(4891);
        assertThat(events.stream().map(Events.Event::key).distinct()).hasSize(631);
        assertThat(events.get(1).value()).startsWith("2025-06-24 14:36:25 upgrade libsystemd0:amd64");
        assertThat(events.get(1).key()).isEqualTo("libsystemd0");
    }

    @Test
    void emptyLinesAreLeftOutAndTheOthersKeepTheirNumbers() {
        assertThat(events("a 1\n\n  \nb 2\na 3").all())
                .containsExactly(
                        new Events.Event(1, "a", "a 1"),
                        new Events.Event(4, "b", "b 2"),
                        new Events.Event(5, "a", "a 3"));
    }

    @Test
    void aFileFromWindowsGivesTheSameEvents() throws Exception {
        Path file = Files.writeString(folder.resolve("saved"), "a 1\r\n\r\nb 2\r\n", StandardCharsets.UTF_16);

        assertThat(values(Events.read(file))).containsExactly("a 1", "b 2");
    }

    @Test
    void bytesThatAreNoTextAreRefused() throws IOException {
        Path file = Files.write(folder.resolve("latin"), "Köln 1\n".getBytes(ISO_8859_1));

        assertThatThrownBy(() -> Events.read(file))
                .hasMessageStartingWith(file.toString())
                .hasMessageContaining("UTF-8");
    }

    @Test
    void aLineIsTakenUpToItsLimitAndRefusedBeyondItWithBothNumbers() {
        String longest = "x".repeat(Events.MAX_LINE_BYTES);

        assertThat(events(longest).all()).hasSize(1);
        assertThatThrownBy(() -> events("first\n" + longest + "x"))
                .isInstanceOf(DemoException.class)
                .hasMessageStartingWith("line 2 of text has 1,000,001 bytes; the demo takes lines of up to 1,000,000");
    }

    @Test
    void tooManyLinesAreRefused() {
        assertThatThrownBy(() -> events("x\n".repeat(Events.MAX_COUNT + 1)))
                .isInstanceOf(DemoException.class)
                .hasMessageContaining("more than 1,000,000 lines");
    }

    @Test
    void whatIsNoTextFileIsRefusedInOneLine() throws IOException {
        Path empty = Files.createFile(folder.resolve("empty"));
        Path blank = Files.writeString(folder.resolve("blank"), "\n \n\n");

        assertThatThrownBy(() -> Events.read(folder)).hasMessage(folder + " is a folder; the demo takes a text file");
        assertThatThrownBy(() -> Events.read(folder.resolve("x"))).hasMessage(folder.resolve("x") + " does not exist");
        assertThatThrownBy(() -> Events.read(empty)).hasMessage(empty + " is empty");
        assertThatThrownBy(() -> Events.read(blank)).hasMessage(blank + " has only empty lines");
    }

    @Test
    void aHugeFileIsRefusedWithItsSize() throws IOException {
        Path huge = folder.resolve("huge");
        try (SeekableByteChannel channel = Files.newByteChannel(
                huge, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.SPARSE)) {
            channel.position(50L << 30).write(ByteBuffer.wrap(new byte[1]));
        }

        assertThatThrownBy(() -> Events.read(huge))
                .isInstanceOf(DemoException.class)
                .hasMessage(huge + " has 53,687,091,201 bytes; the demo takes files of up to 67,108,864 bytes");
    }

    private static Events events(String text) {
        return Events.of("text", "word", text);
    }

    private static List<String> values(Events events) {
        return events.all().stream().map(Events.Event::value).toList();
    }
}

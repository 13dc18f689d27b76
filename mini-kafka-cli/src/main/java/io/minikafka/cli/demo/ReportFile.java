package io.minikafka.cli.demo;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The file to which all clients append their reports. Unlike a pipe for each, it shows the order in which they happened. */
final class ReportFile {
    /** Other lines are from the virtual machine, or from a client that was killed before it had written the full stop. */
    private static final Pattern REPORT = Pattern.compile("(\\S+) ([a-z]+) ([-0-9 ]*) \\.");

    final Path path;
    private long position;

    /** Such as {@code consumer-1 owns 0 2 4 .} {@link DemoClient} says what the numbers mean. */
    record Report(String client, String what, List<Integer> numbers) {
        @Override
        public String toString() {
            return client + " " + what + " " + Console.spaced(numbers) + " .\n";
        }
    }

    ReportFile(Path path) {
        this.path = path;
    }

    /** Passes on the complete lines that were appended since the last call. */
    void readNew(Consumer<Report> onReport) throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            in.skipNBytes(position);
            String text = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            int complete = text.lastIndexOf('\n') + 1;
            position += complete;
            text.substring(0, complete)
                    .lines()
                    .map(REPORT::matcher)
                    .filter(Matcher::matches)
                    .forEach(line -> {
                        Stream<String> numbers =
                                Stream.of(line.group(3).split(" ", -1)).filter(word -> !word.isEmpty());
                        onReport.accept(new Report(
                                line.group(1),
                                line.group(2),
                                numbers.map(Integer::valueOf).toList()));
                    });
        }
    }
}

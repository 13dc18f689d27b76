package io.minikafka.compatibility.suite;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The tests of Kafka that do not pass here, as the file of the {@link Subject} lists them. */
record Expectations(List<Entry> entries) {
    static final String FILE = Subject.CURRENT.expectedFile;

    enum Kind {
        FAILS,
        MAY_FAIL,
        NOT_APPLICABLE
    }

    /**
     * One indented line.
     *
     * @param message a part of the message with which the tests fail; empty if they do not run
     */
    record Entry(TestId tests, Kind kind, String reason, String message) {
        Entry {
            if (message.isEmpty() != (kind == Kind.NOT_APPLICABLE)) {
                throw new IllegalArgumentException(FILE + " lists " + tests
                        + (message.isEmpty() ? " without \"=> MESSAGE\"" : " with a message, but it does not run"));
            }
        }

        boolean explains(Outcome outcome) {
            return switch (outcome.result()) {
                case PASSED -> kind == Kind.MAY_FAIL;
                case FAILED -> kind != Kind.NOT_APPLICABLE && outcome.detail().contains(message);
                case SKIPPED -> kind == Kind.NOT_APPLICABLE;
            };
        }
    }

    static Expectations load() {
        return parse(lines(FILE));
    }

    /** The lines of a resource of this package, without comments and blank lines. */
    static List<String> lines(String resource) {
        try (InputStream in = Expectations.class.getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Expectations parse(List<String> lines) {
        List<Entry> entries = new ArrayList<>();
        Kind kind = null;
        String reason = "";
        for (String line : lines) {
            if (line.matches("(fails|may fail|not applicable): \\S.*")) {
                kind = line.startsWith("fails")
                        ? Kind.FAILS
                        : line.startsWith("may") ? Kind.MAY_FAIL : Kind.NOT_APPLICABLE;
                reason = line.substring(line.indexOf(':') + 2);
            } else if (kind != null && line.startsWith(" ")) {
                String[] parts = line.split("=>", 2);
                TestId tests = TestId.parse(parts[0].strip());
                if (entries.stream().map(Entry::tests).anyMatch(t -> t.includes(tests) || tests.includes(t))) {
                    throw new IllegalArgumentException(FILE + " lists " + tests + " twice");
                }
                entries.add(new Entry(tests, kind, reason, parts.length == 2 ? parts[1].strip() : ""));
            } else {
                throw new IllegalArgumentException(
                        FILE + " has the line \"" + line
                                + "\"; allowed: \"fails: REASON\", \"may fail: REASON\" or \"not applicable: REASON\", and indented tests below it");
            }
        }
        return new Expectations(entries);
    }

    Optional<Entry> of(TestId test) {
        return entries.stream().filter(entry -> entry.tests.includes(test)).findFirst();
    }
}

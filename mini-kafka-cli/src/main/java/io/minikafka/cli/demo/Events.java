package io.minikafka.cli.demo;

import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The lines of a text that are not empty. {@code source} tells the user where they are from, and {@code keyName} what a key is. */
record Events(String source, String keyName, List<Event> all) {
    static final int MAX_COUNT = 1_000_000;
    static final int MAX_LINE_BYTES = 1_000_000; // requests and batches are limited to 1 MiB
    private static final int MAX_BYTES = 64 << 20;
    private static final int MAX_KEY_LENGTH = 100;
    private static final String BUILT_IN = "dpkg-events.log";
    private static final Pattern GAP = Pattern.compile("[\\s,;]+");
    private static final Pattern DPKG_PACKAGE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d "
            + "(?:install|upgrade|configure|trigproc|remove|purge|disappear|conffile|status \\S+) ([^\\s:]+)");

    /** Events with the same key stay in order. The line counts as in an editor: from 1, with empty lines. */
    record Event(int line, String key, String value) {}

    /** The log of a Debian machine that comes with this program. */
    static Events builtIn() throws IOException {
        try (InputStream in = Events.class.getResourceAsStream("/" + BUILT_IN)) {
            return of(BUILT_IN, "package", UserText.read(BUILT_IN, in));
        }
    }

    /** Reads any text file, or a pipe to its end. */
    static Events read(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new DemoException("%s is a folder; the demo takes a text file", file);
        }
        if (!Files.isReadable(file)) {
            throw new DemoException(
                    "%s %s", file, Files.exists(file) ? "cannot be read: permission denied" : "does not exist");
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                String size = Files.isRegularFile(file) ? "has " + Amount.count(Files.size(file), "byte") : "is larger";
                throw new DemoException("%s %s; the demo takes files of up to %,d bytes", file, size, MAX_BYTES);
            }
            return of(file.toString(), "word", UserText.decode(file.toString(), bytes));
        }
    }

    static Events of(String source, String keyName, String text) {
        List<Event> all = new ArrayList<>();
        Iterator<String> lines = text.lines().iterator();
        for (int number = 1; lines.hasNext(); number++) {
            String line = lines.next();
            int bytes = line.getBytes(StandardCharsets.UTF_8).length;
            if (bytes > MAX_LINE_BYTES) {
                String limit = Console.format(
                        "the demo takes lines of up to %,d, since a message holds 1 MiB", MAX_LINE_BYTES);
                throw new DemoException("line %,d of %s has %,d bytes; %s", number, source, bytes, limit);
            }
            if (!line.isBlank()) {
                all.add(new Event(number, key(line), line));
            }
            if (all.size() > MAX_COUNT) {
                throw new DemoException("%s has more than %,d lines; the demo takes no more", source, MAX_COUNT);
            }
        }
        if (all.isEmpty()) {
            throw new DemoException("%s %s", source, text.isEmpty() ? "is empty" : "has only empty lines");
        }
        return new Events(source, keyName, all);
    }

    /** The package in a line of dpkg's log. Otherwise the first word that is no date or counter, or else the first word. */
    static String key(String line) {
        Matcher dpkg = DPKG_PACKAGE.matcher(line);
        String key = dpkg.lookingAt()
                ? dpkg.group(1)
                : GAP.splitAsStream(line)
                        .filter(word -> !word.isEmpty())
                        .reduce((first, next) -> isNumeric(first) && !isNumeric(next) ? next : first)
                        .orElse("");
        return key.substring(0, Math.min(key.length(), MAX_KEY_LENGTH));
    }

    private static boolean isNumeric(String word) {
        return Character.isDigit(word.charAt(0));
    }
}

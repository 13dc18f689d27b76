package io.minikafka.benchmarks.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The Markdown of a generated page, and the resources that its text comes from. */
final class Page {
    private static final Pattern WRAPPED_LINE = Pattern.compile("(.{1,140})(?: |$)");

    private final StringBuilder text = new StringBuilder();

    static String resource(String name) throws IOException {
        try (InputStream in = Page.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    static Properties properties(String name) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(resource(name)));
        return properties;
    }

    static String table(List<String> titles, List<List<String>> rows) {
        return row(titles) + "|---".repeat(titles.size()) + "|\n"
                + rows.stream().map(Page::row).collect(Collectors.joining());
    }

    private static String row(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    /** Each line of the result ends with a line break. */
    static String wrap(String paragraph) {
        return WRAPPED_LINE.matcher(paragraph).replaceAll("$1\n");
    }

    void line(String line) {
        text.append(line).append('\n');
    }

    void paragraph(String paragraph) {
        line(wrap(paragraph));
    }

    void write(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text.toString().stripTrailing() + "\n");
    }
}

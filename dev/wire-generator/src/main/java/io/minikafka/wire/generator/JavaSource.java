package io.minikafka.wire.generator;

import java.util.List;

/** Java source text that grows line by line. Braces at the ends of lines decide the indentation. */
public final class JavaSource {
    private final StringBuilder text = new StringBuilder();
    private int depth;

    public void line(String line) {
        if (line.startsWith("}")) {
            depth--;
        }
        text.append("    ".repeat(depth)).append(line).append('\n');
        if (line.endsWith("{")) {
            depth++;
        }
    }

    /** Adds a member of a class, after an empty line. The heading may have several lines. */
    public void member(String heading, List<String> body) {
        emptyLine();
        (heading + " {").lines().forEach(this::line);
        body.forEach(this::line);
        line("}");
    }

    public void emptyLine() {
        text.append('\n');
    }

    @Override
    public String toString() {
        return text.toString();
    }
}

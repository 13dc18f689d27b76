package io.minikafka.cli.records;

import java.util.regex.Pattern;

/** The text between the parts of a line, as an option gives it. */
final class Separator {
    private static final Pattern TAB = Pattern.compile("(\\\\)?\\\\t");

    private Separator() {}

    /** A tab is hard to type in a shell, so {@code \t} stands for it, and {@code \\t} for those two characters. */
    static String of(String typed) {
        return TAB.matcher(typed).replaceAll(found -> found.group(1) == null ? "\t" : "\\\\t");
    }
}

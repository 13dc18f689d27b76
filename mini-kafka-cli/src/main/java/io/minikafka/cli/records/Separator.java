package io.minikafka.cli.records;

import io.minikafka.cli.failure.CliException;
import java.util.regex.Pattern;

/** The text between the parts of a line, as an option gives it. */
final class Separator {
    private static final Pattern TAB = Pattern.compile("(\\\\)?\\\\t");

    private Separator() {}

    /** A tab is hard to type in a shell, so {@code \t} stands for it, and {@code \\t} for those two characters. */
    static String of(String typed) {
        return TAB.matcher(typed).replaceAll(found -> found.group(1) == null ? "\t" : "\\\\t");
    }

    /** The same for the delimiter of CSV. */
    static char ofCells(String option, String typed) {
        String text = of(typed);
        if (!text.matches("[\t \\p{Punct}&&[^\"]]")) {
            throw CliException.usage(
                    option + " is '" + typed + "'",
                    "allowed for CSV: one punctuation mark such as ; or |, or \\t for a tab");
        }
        return text.charAt(0);
    }
}

package io.minikafka.cli.records;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The steps from a JSON value to one of its fields, as a condition of {@code --where} writes them: {@code .name}, {@code [0]} and
 * {@code ["any name"]}. Outside of a condition, a name after a dot may also have blanks and other signs.
 */
record FieldPath(List<Step> steps) {
    /** A text in either kind of quotes, with the escapes of a condition. */
    static final String QUOTED = "\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)*+'";

    /** A step in brackets. */
    static final String BRACKETS = "\\[\\s*+(?:" + QUOTED + "|\\d++)\\s*+]";

    private static final Pattern STEP = Pattern.compile("\\.[^.\\[\\]]++|" + BRACKETS);
    private static final Pattern ESCAPE = Pattern.compile("\\\\(u\\p{XDigit}{4}|.)");
    private static final Pattern INDEX = Pattern.compile("\\d++");
    private static final Pattern LIST_ITEM = Pattern.compile("(?:" + BRACKETS + "|[^,])++");

    /** @param isIndex whether it is a number without quotes, which chooses an element of an array */
    record Step(String name, boolean isIndex) {}

    /** Empty unless the text is one or more steps. */
    static Optional<FieldPath> parse(String text) {
        List<Step> steps = new ArrayList<>();
        Matcher next = STEP.matcher(text);
        for (int at = 0; at < text.length(); at = next.end()) {
            if (!next.region(at, text.length()).lookingAt()) {
                return Optional.empty();
            }
            steps.add(step(next.group()));
        }
        return steps.isEmpty() ? Optional.empty() : Optional.of(new FieldPath(steps));
    }

    /** Splits a list at the commas that are not part of a name in quotes. */
    static List<String> split(String list) {
        return LIST_ITEM.matcher(list).results().map(MatchResult::group).toList();
    }

    /** The step in brackets that has this name. */
    static String inBrackets(String name) {
        return "[\"" + name.replace("\\", "\\\\").replace("\"", "\\\"") + "\"]";
    }

    /** The names without the indexes of arrays. */
    List<String> names() {
        return steps.stream().filter(step -> !step.isIndex()).map(Step::name).toList();
    }

    private static Step step(String text) {
        boolean isDotted = text.startsWith(".");
        String name = isDotted
                ? text.substring(1)
                : text.substring(1, text.length() - 1).strip();
        boolean isIndex = INDEX.matcher(name).matches();
        return new Step(isDotted || isIndex ? name : unescaped(name.substring(1, name.length() - 1)), isIndex);
    }

    private static String unescaped(String text) {
        return ESCAPE.matcher(text).replaceAll(escape -> {
            String code = escape.group(1);
            return Matcher.quoteReplacement(
                    code.length() > 1
                            ? String.valueOf((char) HexFormat.fromHexDigits(code, 1, code.length()))
                            : code.replace('n', '\n').replace('r', '\r').replace('t', '\t'));
        });
    }
}

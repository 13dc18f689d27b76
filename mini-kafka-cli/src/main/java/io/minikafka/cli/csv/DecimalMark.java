package io.minikafka.cli.csv;

import io.minikafka.cli.failure.CliException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The two ways to write a number. A number has no leading zero, so postal codes are text. */
public enum DecimalMark {
    POINT('.', ','),
    COMMA(',', '.');

    final char sign;
    private final Pattern number;

    DecimalMark(char sign, char other) {
        this.sign = sign;
        String groups = "[1-9]\\d{0,2}(?<gap>[" + other + " '\u2019\u00a0\u202f])\\d{3}(?:\\k<gap>\\d{3})*";
        this.number = Pattern.compile("(?<whole>-?(?:0|[1-9]\\d*|" + groups + "|(?=[" + sign + "])))(?<rest>[" + sign
                + "]\\d+(?:[eE][+-]?\\d{1,3})?|[eE][+-]\\d{1,3}|)");
    }

    /** Reads the value of {@code --decimal}. */
    public static DecimalMark of(String typed) {
        return Stream.of(values())
                .filter(mark -> typed.equals(String.valueOf(mark.sign)))
                .findFirst()
                .orElseThrow(() -> CliException.usage("--decimal is '" + typed + "'", "allowed: '.' and ','"));
    }

    /** The number with the same digits in JSON. Empty if the text is no number with this mark. */
    Optional<String> json(String text) {
        Matcher parts = number.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String gap = parts.group("gap");
        String whole = gap == null ? parts.group("whole") : parts.group("whole").replace(gap, "");
        String zero = whole.isEmpty() || whole.equals("-") ? "0" : ""; // JSON has no .5
        return Optional.of(whole + zero + parts.group("rest").replace(sign, '.'));
    }
}

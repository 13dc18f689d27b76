package io.minikafka.cli.csv;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ShellWord;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the numbers of one column. They all have the same decimal mark. A cell such as {@code 1.234} or {@code 1,234} is in doubt until the
 * user or another cell shows which mark that is.
 */
final class NumberCells {
    private static final int MAX_CHARS = 400;

    /** Longer whole numbers are usually identifiers, and many readers of JSON would round them. */
    private static final int MAX_INFERRED_DIGITS = 15;

    /** Such as 12E3, which may be a code. */
    private static final Pattern BARE_EXPONENT = Pattern.compile("-?(0|[1-9]\\d*)[eE]\\d{1,3}");

    /**
     * How programs export an integer column with gaps. Three zeros may be a thousand, and a longer number may have been rounded.
     */
    private static final Pattern ZERO_FRACTION = Pattern.compile("-?\\d{1,15}\\.(0{1,2}|0{4,})");

    /** Digits with a sign before or after them, or in parentheses, and with a currency sign. The signs are counted afterwards. */
    private static final Pattern AMOUNT = Pattern.compile(
            "(?<before>[-+(\\p{Sc}\\p{Z}]*+)(?<digits>[.,]?\\d(?:.*\\d)?)(?<after>[-+)\\p{Sc}\\p{Z}]*)");

    private static final Pattern DASH_FOR_ZERO = Pattern.compile("\\p{Sc}\\p{Z}*-|-\\p{Z}*\\p{Sc}");

    /** Cents show that a number with a plus is no phone number. */
    private static final Pattern CENTS = Pattern.compile(".*[.,]\\d\\d?");

    private static final Set<String> SIGNS = Set.of("0", "-0", "+0", "0-", "0+", "(0)");
    private static final int LEAST_PHONE_DIGITS = 7;

    private final String column;
    private final boolean isCommaDelimited;
    private final boolean isInferred;
    private final boolean mayBeCodes; // whether neither a schema nor missing quotes show that digits are numbers
    private final int maxDigits;
    private final boolean isWhole;

    private DecimalMark mark; // null until it is known
    private final Set<DecimalMark> possible = EnumSet.allOf(DecimalMark.class);
    private String doubtful; // describes the first cell whose value depends on the mark; null if there is none
    private String currency = ""; // the only one of the column
    private boolean hasAmounts; // whether a cell has shown that signs belong to numbers here
    private boolean hasSignedCodes; // cells such as +49 or (12), which are numbers only among amounts
    private boolean isSettled;

    /** @param isWhole whether the schema takes no fraction */
    NumberCells(
            String column,
            Optional<DecimalMark> given,
            boolean isCommaDelimited,
            boolean isInferred,
            boolean isExport,
            boolean isWhole) {
        this.isWhole = isWhole;
        this.column = column;
        this.mark = given.orElse(null);
        this.isCommaDelimited = isCommaDelimited;
        this.isInferred = isInferred;
        this.mayBeCodes = isInferred && !isExport;
        this.maxDigits = mayBeCodes ? MAX_INFERRED_DIGITS : Integer.MAX_VALUE;
    }

    /** Returns false, and writes nothing, if the cell is no number like those before it. */
    boolean write(CsvRow row, int cell, JsonBuffer out) {
        if (row.end(cell) - row.start(cell) > MAX_CHARS) {
            return false;
        }
        if (writeSimple(row.bytes(), row.start(cell), row.end(cell), out)) {
            return true;
        }
        String text = row.text(cell).strip().replace('\u2212', '-');
        if (!mayBeCodes && BARE_EXPONENT.matcher(text).matches()) {
            out.add(text);
            return true;
        }
        Optional<String> json = json(text, row, cell).or(() -> amount(text, row, cell));
        hasAmounts |= json.isPresent() && text.startsWith("-");
        json.map(this::withoutZeroFraction).ifPresent(out::add);
        return json.isPresent();
    }

    private Optional<String> json(String text, CsvRow row, int cell) {
        return (mark == null ? learn(text, row, cell) : mark.json(text)).filter(this::isShortEnough);
    }

    /** Reads the spellings of banks and spreadsheets, such as {@code +5,25}, {@code 5.25-} and {@code ($5.25)}. */
    private Optional<String> amount(String text, CsvRow row, int cell) {
        Matcher parts = AMOUNT.matcher(DASH_FOR_ZERO.matcher(text).matches() ? text.replace('-', '0') : text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String digits = parts.group("digits");
        String signs = "";
        String unit = "";
        for (char one : (parts.group("before") + "0" + parts.group("after")).toCharArray()) {
            if (unit.isEmpty() && Character.getType(one) == Character.CURRENCY_SYMBOL) {
                unit += one;
            } else if (!Character.isSpaceChar(one)) {
                signs += one;
            }
        }
        boolean isPlus = signs.contains("+");
        boolean isSum = !unit.isEmpty()
                || (isPlus ? CENTS.matcher(digits).matches() : digits.contains(".") || digits.contains(","));
        boolean isCertain = !isInferred || (isSum && !signs.endsWith("+")); // 3.8+ may mean "or more"
        boolean isCode = (isSettled && !hasAmounts)
                || (!isSum && digits.chars().filter(Character::isDigit).count() >= LEAST_PHONE_DIGITS);
        if (!SIGNS.contains(signs)
                || (!isCertain && isCode)
                || !(unit.isEmpty() || currency.isEmpty() || unit.equals(currency))) {
            return Optional.empty();
        }
        Optional<String> json = json(isPlus || signs.equals("0") ? digits : "-" + digits, row, cell);
        if (json.isPresent()) {
            currency = unit.isEmpty() ? currency : unit;
            hasAmounts |= isCertain;
            hasSignedCodes |= !isCertain;
        }
        return json;
    }

    /** Returns false if the cells so far are not numbers after all, because their signs may be those of codes. */
    boolean settle() {
        isSettled = true;
        return hasAmounts || !hasSignedCodes;
    }

    Optional<String> currencyWarning() {
        return Optional.of("the amounts in the column " + column + " become numbers without their " + currency
                        + "; --text " + ShellWord.of(column) + " keeps the column as text")
                .filter(warning -> isInferred && !currency.isEmpty());
    }

    /** @throws CliException if a cell so far has two meanings */
    void requireCertain() {
        if (mark == null && doubtful != null) {
            throw CliException.usage(
                    doubtful + ", which can be read in more than one way",
                    "--decimal . or --decimal , names the decimal mark, and --text " + ShellWord.of(column)
                            + " keeps the column as text");
        }
    }

    private String withoutZeroFraction(String json) {
        return isWhole && ZERO_FRACTION.matcher(json).matches() ? json.substring(0, json.indexOf('.')) : json;
    }

    private boolean isShortEnough(String json) {
        return json.length() - (json.startsWith("-") ? 1 : 0) <= maxDigits || json.contains(".");
    }

    private Optional<String> learn(String text, CsvRow row, int cell) {
        if (possible.stream().allMatch(one -> one.json(text).isEmpty())) {
            return Optional.empty();
        }
        possible.removeIf(one -> one.json(text).isEmpty());
        DecimalMark first = possible.iterator().next();
        Optional<String> json = first.json(text);
        // Programs that write decimal commas separate cells by something else, so "1,2" between commas may be a list.
        boolean isShown = isCommaDelimited ? first == DecimalMark.POINT : possible.size() == 1;
        if (isShown && text.indexOf(first.sign) >= 0) {
            mark = first;
        } else if (doubtful == null && (text.contains(".") || text.contains(","))) {
            doubtful = row.describe(cell, column);
        }
        return json;
    }

    /** The fast path, for digits with at most a minus and the known mark. */
    private boolean writeSimple(byte[] bytes, int from, int to, JsonBuffer out) {
        int first = bytes[from] == '-' ? from + 1 : from;
        int end = endOfDigits(bytes, first, to);
        if (end == first || end - first > maxDigits || (bytes[first] == '0' && end - first > 1)) {
            return false;
        }
        if (end < to
                && (mark == null
                        || isWhole
                        || bytes[end] != mark.sign
                        || end + 1 == to
                        || endOfDigits(bytes, end + 1, to) < to)) {
            return false;
        }
        hasAmounts |= first > from;
        out.add(bytes, from, end);
        if (end < to) {
            out.add('.');
            out.add(bytes, end + 1, to);
        }
        return true;
    }

    private static int endOfDigits(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to && bytes[at] >= '0' && bytes[at] <= '9') {
            at++;
        }
        return at;
    }
}

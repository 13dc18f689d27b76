package io.minikafka.common.formats;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Searches one text for a pattern without a stack frame for each repetition of a group, which Java's matcher needs. Each part of the
 * pattern turns the positions at which it may begin into those at which it may end. Java still matches each single character and each
 * anchor, so a pattern means the same for long texts as for short ones. RE2/J would differ in its classes, and has neither lookahead nor
 * counts above 1,000. Not for applications.
 */
public final class BreadthFirstSearch {
    private static final Pattern ATOM = Pattern.compile(
            "\\\\u[dD][89abAB]\\p{XDigit}{2}\\\\u[dD][c-fC-F]\\p{XDigit}{2} | \\\\u\\p{XDigit}{4}"
                    + " | \\\\[pPx]\\{[^}]*} | \\\\x\\p{XDigit}{2} | \\\\[pPc]. | \\\\0(?:[0-3][0-7]{2}|[0-7]{1,2})"
                    + " | \\\\[dDsSwWhHvVtnrfaeAzZB] | \\\\b(?!\\{g) | \\\\[^a-zA-Z0-9] | [^\\\\()*+?{] | \\(\\?<[=!]\\\\w\\)",
            Pattern.COMMENTS | Pattern.DOTALL);
    private static final Pattern IN_CLASS = Pattern.compile("\\[\\^?]?|\\\\c?.|.", Pattern.DOTALL);
    private static final Pattern GROUP = Pattern.compile("\\((?:\\?[:=!]|\\?<\\w+>|(?!\\?))");
    private static final Pattern REPEAT = Pattern.compile("(?:[*+?]|\\{(?<min>\\d+)(?<range>,(?<max>\\d+)?)?})\\??");

    private static final int POSITIONS_OF_A_STEP = 4;
    private static final int STEPS_OF_AN_ATOM = 16;

    private final String regex;
    private final String text;
    private final Steps steps;
    private int at; // in the regex
    private int uncounted; // positions

    /** From positions to positions, both in ascending order and without duplicates. */
    private interface Part extends UnaryOperator<int[]> {}

    private BreadthFirstSearch(String regex, String text, Steps steps) {
        this.regex = regex;
        this.text = text;
        this.steps = steps;
    }

    /**
     * Whether the pattern occurs in the text.
     *
     * @param regex one that Java compiles
     * @throws FormatException if it has a back reference, a lookbehind, a flag or a group that gives nothing back
     */
    public static boolean finds(String regex, String text, Steps steps) {
        BreadthFirstSearch search = new BreadthFirstSearch(regex, text, steps);
        Part whole = search.choices();
        search.count(text.length());
        int[] starts = IntStream.rangeClosed(0, text.length())
                .filter(search::isBetweenCodePoints)
                .toArray();
        return whole.apply(starts).length > 0;
    }

    private boolean isBetweenCodePoints(int position) {
        return position == 0 || Character.isBmpCodePoint(text.codePointAt(position - 1));
    }

    private Part choices() {
        List<Part> choices = new ArrayList<>(List.of(sequence()));
        while (regex.startsWith("|", at)) {
            at++;
            choices.add(sequence());
        }
        return choices.size() == 1
                ? choices.get(0)
                : from -> {
                    IntStream.Builder ends = IntStream.builder();
                    for (Part choice : choices) {
                        count(1);
                        for (int end : choice.apply(from)) {
                            ends.add(end);
                        }
                    }
                    return ordered(ends.build().toArray());
                };
    }

    private Part sequence() {
        List<Part> parts = new ArrayList<>();
        while (at < regex.length() && regex.charAt(at) != '|' && regex.charAt(at) != ')') {
            steps.take(STEPS_OF_AN_ATOM);
            boolean isGroup =
                    regex.charAt(at) == '(' && !regex.startsWith("(?<=\\w)", at) && !regex.startsWith("(?<!\\w)", at);
            parts.add(repeated(isGroup ? group() : atom())); // a word boundary has these two
        }
        return from -> {
            int[] ends = from;
            for (int i = 0; i < parts.size() && ends.length > 0; i++) {
                ends = parts.get(i).apply(ends);
            }
            count(parts.isEmpty() ? from.length : 0);
            return ends;
        };
    }

    private Part group() {
        String opening = next(GROUP).group();
        Part inner = choices();
        at++;
        if (!opening.equals("(?=") && !opening.equals("(?!")) {
            return inner;
        }
        IntPredicate holds = position -> (inner.apply(new int[] {position}).length > 0) == opening.equals("(?=");
        return from -> Arrays.stream(from).filter(holds).toArray();
    }

    private Part atom() {
        int start = at;
        if (regex.charAt(at) == '[') {
            at = endOfClass();
        } else {
            next(ATOM);
        }
        steps.take(at - start);
        String atom = regex.substring(start, at);
        // A word boundary looks back over any number of combining marks.
        CharSequence read = atom.equalsIgnoreCase("\\b") ? steps.counting(text) : text;
        Matcher matcher =
                Pattern.compile(atom).matcher(read).useTransparentBounds(true).useAnchoringBounds(false);
        return from -> {
            count(from.length * (1 + atom.length() / 64L));
            int[] ends = new int[from.length];
            int found = 0;
            for (int position : from) {
                if (matcher.region(position, text.length()).lookingAt()) {
                    ends[found++] = matcher.end();
                }
            }
            return Arrays.copyOf(ends, found);
        };
    }

    /** Returns the index after the character class that begins at the current index. */
    private int endOfClass() {
        Matcher token = IN_CLASS.matcher(regex).region(at, regex.length());
        int classes = 0;
        while (token.find()) {
            classes += token.group().startsWith("[") ? 1 : token.group().equals("]") ? -1 : 0;
            if (classes == 0) {
                return token.end();
            }
        }
        return regex.length();
    }

    private Part repeated(Part part) {
        if (at == regex.length() || "*+?{".indexOf(regex.charAt(at)) < 0) {
            return part;
        }
        Matcher repeat = next(REPEAT);
        char sign = repeat.group().charAt(0);
        if (sign != '{') {
            return from -> repeat(part, from, sign == '+' ? 1 : 0, sign == '?' ? 1 : Integer.MAX_VALUE);
        }
        int min = Integer.parseInt(repeat.group("min"));
        int max = repeat.group("range") == null
                ? min
                : repeat.group("max") == null ? Integer.MAX_VALUE : Integer.parseInt(repeat.group("max"));
        return from -> repeat(part, from, min, max);
    }

    /** After the least number of rounds, a position is followed only once: the first round that reaches it has the most rounds left. */
    private int[] repeat(Part part, int[] from, int min, int max) {
        int[] latest = from;
        int rounds = 0;
        for (; rounds < min && latest.length > 0; rounds++) {
            latest = part.apply(latest);
        }
        if (latest.length == 0) {
            return latest;
        }
        int first = latest[0];
        BitSet reached = new BitSet();
        while (latest.length > 0) {
            int[] fresh = new int[latest.length];
            int found = 0;
            for (int position : latest) {
                if (!reached.get(position - first)) {
                    reached.set(position - first);
                    fresh[found++] = position;
                }
            }
            latest = found > 0 && rounds++ < max ? part.apply(Arrays.copyOf(fresh, found)) : new int[0];
        }
        count(reached.size() / 512);
        return reached.stream().map(offset -> first + offset).toArray();
    }

    private static int[] ordered(int[] positions) {
        return positions.length < 2
                ? positions
                : Arrays.stream(positions).sorted().distinct().toArray();
    }

    private Matcher next(Pattern token) {
        Matcher matcher = token.matcher(regex).region(at, regex.length());
        if (!matcher.lookingAt()) {
            throw new FormatException("a text of " + text.length() + " characters is too long for a pattern with "
                    + regex.substring(at, Math.min(at + 4, regex.length()))
                    + "; a pattern that repeats a group so often can have no back reference, lookbehind, flag, atomic group or"
                    + " possessive quantifier");
        }
        at = matcher.end();
        return matcher;
    }

    private void count(long positions) {
        long all = uncounted + positions;
        uncounted = (int) (all % POSITIONS_OF_A_STEP);
        steps.take((int) Math.min(all / POSITIONS_OF_A_STEP, Integer.MAX_VALUE));
    }
}

package io.minikafka.formats.json;

import io.minikafka.common.formats.BreadthFirstSearch;
import io.minikafka.common.formats.Steps;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A regular expression whose work takes steps. Java's matcher has no hook for that, so the text counts the characters that it reads.
 * A pattern such as {@code (|)(|)(|)} backtracks without reading any. So each branch also gets an empty lookahead, which always matches,
 * and asks the text for its length.
 */
final class CountedPattern {
    private static final String PROBE = "(?=)";
    private static final Pattern TOKEN = Pattern.compile("""
              (?<foreign> \\\\Q | \\(\\?[a-zA-Z-]*x )
            | (?<branch> \\(\\?(?:[a-zA-Z-]*[:)]|<?[=!]|>|<\\w+>) | [(|)] )
            | (?<repeat> [*+?] | \\{[\\d,]+} )
            | (?<empty> [$^] | \\\\[AGZzBb] | \\\\[1-9]\\d* | \\\\k<\\w+> )
            | \\\\[pPxN]\\{[^}]*} | \\\\c?. | .
            """, Pattern.COMMENTS | Pattern.DOTALL);
    private static final Pattern IN_CLASS = Pattern.compile("(?<foreign>\\\\Q)|\\[\\^?]?|\\\\c?.|.", Pattern.DOTALL);

    private final String regex;
    private final Pattern pattern;

    /** @throws PatternSyntaxException also for Java's quotes and comments, which JSON Schema does not have */
    CountedPattern(String regex) {
        Pattern.compile(regex); // a probe could make an invalid pattern valid
        this.regex = regex;
        pattern = Pattern.compile(withProbes(regex));
    }

    boolean isFoundIn(String text, Steps steps) {
        try {
            return pattern.matcher(steps.counting(text))
                    .useTransparentBounds(true)
                    .find();
        } catch (StackOverflowError e) { // a group that repeats about a thousand times
            return BreadthFirstSearch.finds(regex, text, steps);
        }
    }

    private static String withProbes(String regex) {
        StringBuilder probed = new StringBuilder();
        Matcher outside = TOKEN.matcher(regex);
        Matcher inside = IN_CLASS.matcher(regex);
        int classes = 0;
        boolean hasRead = false; // whether the last token reads a character
        boolean isRepeated = false;
        for (int at = 0; at < regex.length(); ) {
            Matcher token = classes == 0 && regex.charAt(at) != '[' ? outside : inside;
            if (!token.region(at, regex.length()).lookingAt() || token.group("foreign") != null) {
                throw new PatternSyntaxException("\\Q and the flag x are not part of JSON Schema", regex, at);
            }
            String text = token.group();
            boolean repeats = token == outside && token.group("repeat") != null;
            // Java lets {n} repeat nothing, where no group or character is before it.
            boolean repeatsNothing = repeats && text.startsWith("{") && !hasRead && (isRepeated || !endsAtom(probed));
            if (classes == 0 && (repeatsNothing || (!repeats && !hasRead))) {
                probed.append(PROBE);
            }
            boolean isEmpty = token == outside && token.group("empty") != null;
            probed.append(isEmpty ? "(?:" + PROBE + text + ")" : text);
            if (token == inside) {
                classes += text.startsWith("[") ? 1 : text.equals("]") ? -1 : 0;
            }
            hasRead = token == inside || !(repeats || isEmpty || token.group("branch") != null);
            isRepeated = repeats || (token == outside && text.startsWith("(?") && text.endsWith(")"));
            at = token.end();
        }
        return probed.append(hasRead ? "" : PROBE).toString();
    }

    private static boolean endsAtom(StringBuilder probed) {
        return !probed.isEmpty() && probed.charAt(probed.length() - 1) == ')';
    }
}

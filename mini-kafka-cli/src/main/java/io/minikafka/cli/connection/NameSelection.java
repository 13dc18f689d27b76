package io.minikafka.cli.connection;

import io.minikafka.cli.failure.CliException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The topics or groups that a command line names, each by its name or together by a pattern such as {@code orders-*}. */
public final class NameSelection {
    /** For help texts. */
    public static final String HELP = "Names, or patterns such as 'test-*': * stands for any characters, ? for one.";

    private NameSelection() {}

    /** Whether a name is the word itself or fits its pattern. */
    public static Predicate<String> matching(String word) {
        String regex = word.chars()
                .mapToObj(c -> c == '*' ? ".*" : c == '?' ? "." : Pattern.quote(Character.toString(c)))
                .collect(Collectors.joining());
        return Pattern.compile(regex, Pattern.DOTALL).asMatchPredicate();
    }

    public static boolean isPattern(String word) {
        return word.contains("*") || word.contains("?");
    }

    /**
     * Returns each selected name once, in the order of the words.
     *
     * @param kind what has these names, such as {@code topic}
     * @param existing asked for each pattern
     * @throws CliException if nothing fits a pattern. Plain names are not checked.
     */
    public static Set<String> names(List<String> words, String kind, Supplier<? extends Collection<String>> existing) {
        Set<String> names = new LinkedHashSet<>();
        for (String word : words) {
            names.addAll(isPattern(word) ? fitting(word, kind, existing.get()) : List.of(word));
        }
        return names;
    }

    private static List<String> fitting(String pattern, String kind, Collection<String> existing) {
        List<String> names = existing.stream().filter(matching(pattern)).toList();
        if (names.isEmpty()) {
            throw CliException.notFound(
                    "no " + kind + " fits " + pattern, "mini-kafka " + kind + "s list shows all " + kind + "s");
        }
        return names;
    }
}

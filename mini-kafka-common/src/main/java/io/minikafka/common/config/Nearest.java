package io.minikafka.common.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the known name that is most similar to a mistyped one. */
public final class Nearest {
    private static final int CHARS_PER_MISTAKE = 4;
    private static final int MIN_PREFIX_CHARS = 3;
    private static final int LONG_WORD_CHARS = 8;

    private Nearest() {}

    /**
     * Returns the name with the smallest edit distance if that is small for the length. Otherwise returns a name that begins
     * with the typed text, if this has at least three letters.
     */
    public static Optional<String> of(String typed, Collection<String> names) {
        String word = typed.toLowerCase(Locale.ROOT);
        Optional<String> close = names.stream()
                .filter(name -> !name.equals(typed))
                .min(Comparator.comparingInt((String name) -> distance(word, name.toLowerCase(Locale.ROOT)))
                        .thenComparing(Comparator.naturalOrder()))
                .filter(name -> distance(word, name.toLowerCase(Locale.ROOT)) <= 1 + typed.length() / CHARS_PER_MISTAKE)
                .filter(name -> distance(word, name.toLowerCase(Locale.ROOT)) < typed.length());
        return close.isPresent() || typed.length() < MIN_PREFIX_CHARS
                ? close
                : names.stream()
                        .filter(name -> name.toLowerCase(Locale.ROOT).startsWith(word))
                        .sorted()
                        .findFirst();
    }

    /**
     * Returns the setting of which the typed name is a misspelling. Names of settings that differ in a whole word mean
     * different things, as {@code log.retention.hours} and {@code log.retention.bytes} do. So each word may have a slip, but
     * no word may be another.
     */
    public static Optional<String> setting(String typed, Collection<String> names) {
        List<String> words = words(typed);
        String letters = String.join("", words);
        return names.stream()
                .filter(name -> !name.equals(typed))
                .filter(name -> letters.equals(String.join("", words(name))) || areMisspelt(words, words(name)))
                .min(Comparator.comparingInt((String name) -> distance(letters, String.join("", words(name))))
                        .thenComparing(Comparator.naturalOrder()));
    }

    /** The end of a message: "; did you mean linger.ms?", or nothing if the name is no misspelling of a setting. */
    public static String settingSuffix(String typed, Collection<String> names) {
        return setting(typed, names).map(name -> "; did you mean " + name + "?").orElse("");
    }

    /** Returns "did you mean linger.ms?", or {@code otherwise} if the name is no misspelling of a setting. */
    public static String settingHint(String typed, Collection<String> names, String otherwise) {
        return setting(typed, names).map(name -> "did you mean " + name + "?").orElse(otherwise);
    }

    private static List<String> words(String name) {
        return List.of(name.toLowerCase(Locale.ROOT).split("[._-]", -1));
    }

    private static boolean areMisspelt(List<String> typed, List<String> words) {
        return typed.size() == words.size()
                && IntStream.range(0, words.size()).allMatch(i -> isMisspelt(typed.get(i), words.get(i)));
    }

    /**
     * A long word may have two slips if it begins right, which {@code deserializer} for {@code serializer} does not. A word of two
     * letters needs both of them: {@code mb} and {@code s} are other units than {@code ms}.
     */
    private static boolean isMisspelt(String typed, String word) {
        int slips = word.length() >= LONG_WORD_CHARS && typed.startsWith(word.substring(0, 1)) ? 2 : 1;
        return Math.abs(typed.length() - word.length()) <= slips
                && distance(typed, word) <= slips
                && (word.length() > 2 || word.chars().allMatch(letter -> typed.indexOf(letter) >= 0));
    }

    /** Returns "did you mean orders?", or {@code otherwise} if no name is similar. */
    public static String hint(String typed, Collection<String> names, String otherwise) {
        return of(typed, names).map(name -> "did you mean " + name + "?").orElse(otherwise);
    }

    /** The Damerau-Levenshtein distance: two swapped neighbours count as one mistake. */
    static int distance(String a, String b) {
        int[][] cost = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                cost[i][j] = i == 0 || j == 0 ? i + j : cheapest(a, b, cost, i, j);
            }
        }
        return cost[a.length()][b.length()];
    }

    private static int cheapest(String a, String b, int[][] cost, int i, int j) {
        char last = a.charAt(i - 1);
        int replaced = cost[i - 1][j - 1] + (last == b.charAt(j - 1) ? 0 : 1);
        int best = Math.min(replaced, Math.min(cost[i - 1][j], cost[i][j - 1]) + 1);
        boolean swapped = i > 1 && j > 1 && last == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
        return swapped ? Math.min(best, cost[i - 2][j - 2] + 1) : best;
    }
}

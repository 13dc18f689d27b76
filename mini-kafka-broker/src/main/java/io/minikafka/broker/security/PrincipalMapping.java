package io.minikafka.broker.security;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Maps the subject of a client certificate to a user name. The rules are those of Apache Kafka's
 * {@code ssl.principal.mapping.rules}: the first one that matches applies.
 */
public record PrincipalMapping(List<Rule> rules) {
    private static final Pattern RULE =
            Pattern.compile("\\s*(?:(DEFAULT)|RULE:((?:\\\\.|[^\\\\/])*)/((?:\\\\.|[^\\\\/])*)/([LU]?))\\s*(?:,|$)");

    /** @param letters L or U for lower or upper case; empty to keep the case */
    record Rule(Pattern pattern, String replacement, String letters) {
        private String apply(String subject) {
            String name = pattern.matcher(subject).replaceFirst(replacement);
            return switch (letters) {
                case "L" -> name.toLowerCase(Locale.ENGLISH);
                case "U" -> name.toUpperCase(Locale.ENGLISH);
                default -> name;
            };
        }

        /** Java reads a replacement only after a match, so this adds an alternative that matches the empty text. */
        private Optional<String> defect() {
            try {
                String unused =
                        Pattern.compile("|" + pattern.pattern()).matcher("").replaceFirst(replacement);
                return Optional.empty();
            } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
                return Optional.of("the rule " + pattern + "/" + replacement + "/ cannot be applied (" + e.getMessage()
                        + "); allowed in its replacement: the groups of its pattern, of which there are "
                        + pattern.matcher("").groupCount() + ", and \\$ for a dollar sign");
            }
        }
    }

    /** Reads rules that are separated by commas. Throws an {@link IllegalArgumentException} for any other text. */
    public static PrincipalMapping parse(String text) {
        List<Rule> rules = new ArrayList<>();
        Matcher matcher = RULE.matcher(text);
        int position = 0;
        while (position < text.length()) {
            if (!matcher.find(position) || matcher.start() != position) {
                throw new IllegalArgumentException(text.substring(position));
            }
            rules.add(
                    matcher.group(1) != null
                            ? new Rule(Pattern.compile("(.*)", Pattern.DOTALL), "$1", "")
                            : new Rule(Pattern.compile(matcher.group(2)), matcher.group(3), matcher.group(4)));
            position = matcher.end();
        }
        return new PrincipalMapping(List.copyOf(rules));
    }

    /** Describes the first rule that would fail for every subject that it matches. */
    public Optional<String> defect() {
        return rules.stream().flatMap(rule -> rule.defect().stream()).findFirst();
    }

    /**
     * Returns the user name. It is empty if no rule matches, or if the result is not the name of a user. Only a rule that spells
     * out {@code ANONYMOUS} can give that name.
     *
     * @param subject a distinguished name as in RFC 2253, such as {@code CN=ann,OU=billing}
     */
    public Optional<String> nameOf(String subject) {
        return rules.stream()
                .filter(rule -> rule.pattern.matcher(subject).matches())
                .findFirst()
                .flatMap(rule -> Optional.of(rule.apply(subject))
                        .filter(name ->
                                LoginPolicy.isUserName(name) || rule.replacement.equals(LoginPolicy.ANONYMOUS)));
    }
}

package io.minikafka.broker.topic.config;

import io.minikafka.common.config.Parser;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.text.Phrases;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The rule of an operator for the names of new topics. The template has parts between dots, as in {@code
 * <env>.<team>.<application>.<type>}: a part in angle brackets stands for words in the given case, any other for itself.
 */
public final class TopicNameRule {
    private static final Pattern DOT = Pattern.compile("\\.");
    private static final Pattern PLACEHOLDER = Pattern.compile("<[A-Za-z0-9 _-]+>");
    private static final Pattern FIXED = Pattern.compile("[A-Za-z0-9_-]+");

    /** Kafka Streams names its own topics so; nobody could make them fit. */
    private static final Pattern STREAMS = Pattern.compile(".+-(changelog|repartition)");

    private final String template;
    private final Case words;
    private final List<String> parts;

    /** @param template as {@link #templateParser} has accepted it; empty for no rule */
    public TopicNameRule(String template, Case words) {
        this.template = template;
        this.words = words;
        this.parts = List.of(DOT.split(template, -1));
    }

    /** How the words of a part are joined. */
    public enum Case {
        KEBAB("kebab-case", '-'),
        SNAKE("snake_case", '_');

        private final String shown;
        private final char joint;
        private final Pattern pattern;

        Case(String shown, char joint) {
            this.shown = shown;
            this.joint = joint;
            this.pattern = Pattern.compile("[a-z0-9]+(" + joint + "[a-z0-9]+)*");
        }

        public static Case of(String shown) {
            return shown.equals(SNAKE.shown) ? SNAKE : KEBAB;
        }
    }

    public static Parser<String> caseParser() {
        return Parser.oneOf(Case.KEBAB.shown, Case.SNAKE.shown);
    }

    public static Parser<String> templateParser() {
        return new Parser<>("parts between dots, each <name> or a fixed word, or empty", text -> {
            for (String part : DOT.split(text, -1)) {
                boolean isPart = PLACEHOLDER.matcher(part).matches()
                        || FIXED.matcher(part).matches();
                if (!isPart && !text.isEmpty()) {
                    throw new IllegalArgumentException(text);
                }
            }
            return text;
        });
    }

    /** Throws a {@link BrokerException} with INVALID_TOPIC_EXCEPTION that names the rule, the part that does not fit, and an example. */
    public void check(String name) {
        if (template.isEmpty() || STREAMS.matcher(name).matches()) {
            return;
        }
        String[] actual = DOT.split(name, -1);
        if (actual.length != parts.size()) {
            throw refused(name, "it has " + Phrases.count(actual.length, "part") + " instead of " + parts.size());
        }
        for (int i = 0; i < actual.length; i++) {
            String part = parts.get(i);
            boolean isPlaceholder = part.startsWith("<");
            if (isPlaceholder ? !words.pattern.matcher(actual[i]).matches() : !part.equals(actual[i])) {
                throw refused(
                        name,
                        part + " is \"" + actual[i] + "\"; allowed: "
                                + (isPlaceholder ? "a-z and 0-9, words joined by " + words.joint : part));
            }
        }
    }

    private BrokerException refused(String name, String why) {
        return new BrokerException(
                ErrorCode.INVALID_TOPIC_EXCEPTION,
                "topic name \"" + name + "\" does not follow this broker's rule " + this + ": " + why
                        + ". A name that does: " + example());
    }

    @Override
    public String toString() {
        return template + " in " + words.shown;
    }

    /** For example {@code my-env.my-team.my-application.my-type}, which shows the case too. */
    private String example() {
        return parts.stream()
                .map(part -> part.startsWith("<") ? "my" + words.joint + word(part) : part)
                .collect(Collectors.joining("."));
    }

    private String word(String placeholder) {
        String name = placeholder.substring(1, placeholder.length() - 1).toLowerCase(Locale.ROOT);
        return name.replaceAll("[ _-]+", String.valueOf(words.joint));
    }
}

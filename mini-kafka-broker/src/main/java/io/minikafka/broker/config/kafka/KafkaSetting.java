package io.minikafka.broker.config.kafka;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A broker or topic config of Apache Kafka, and what Mini Kafka does with it: one row of a {@link KafkaTable}.
 *
 * @param type as Kafka calls it: boolean, short, int, long, double, string, list, class or password
 * @param defaultText Kafka's default; empty if it has none
 * @param accepted with {@link Fate#REFUSED}: the values besides the default that promise nothing
 * @param reason sentences for users; may be empty with {@link Fate#OBEYED}
 */
public record KafkaSetting(
        String name, String type, String defaultText, Fate fate, List<String> accepted, String reason) {
    /** What a config does in Mini Kafka. */
    public enum Fate {
        OBEYED("obeyed"),
        /** Each value is accepted. */
        WITHOUT_EFFECT("without effect"),
        /** But for the values that leave the missing feature off. These are without effect. */
        REFUSED("refused");

        private final String text;

        Fate(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    public boolean isSecret() {
        return type.equals("password");
    }

    /** Why the value is not allowed, as a line for the user. Empty if it has the right type and is not refused. */
    public Optional<String> problem(String value) {
        String text = value.strip();
        String given = name + (isSecret() ? " is set" : " is \"" + value + "\"");
        if (!hasType(text)) {
            return Optional.of(
                    given + "; allowed: " + (type.equals("boolean") ? "true or false" : "a number (" + type + ")"));
        }
        boolean isRefused = fate == Fate.REFUSED
                && !text.equalsIgnoreCase(defaultText)
                && accepted.stream().noneMatch(text::equalsIgnoreCase);
        return isRefused ? Optional.of(given + "; allowed: " + allowed() + ". " + reason) : Optional.empty();
    }

    /** With {@link Fate#REFUSED}: the values that are accepted all the same. */
    public String allowed() {
        return Stream.concat(Stream.of(defaultText), accepted.stream())
                .map(value -> value.isEmpty() ? "an empty value" : value)
                .collect(Collectors.joining(" or "));
    }

    private boolean hasType(String text) {
        try {
            switch (type) {
                case "boolean" -> {
                    return List.of("true", "false").contains(text.toLowerCase(Locale.ROOT));
                }
                case "short" -> Short.parseShort(text);
                case "int" -> Integer.parseInt(text);
                case "long" -> Long.parseLong(text);
                case "double" -> Double.parseDouble(text);
                default -> {}
            }
            return true;
        } catch (NumberFormatException e) {
            return false;
        }
    }
}

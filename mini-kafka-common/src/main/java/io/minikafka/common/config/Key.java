package io.minikafka.common.config;

import java.util.Objects;

/** One setting: name, default as text (null if it is required), parser and meaning. */
public final class Key<T> {
    static final String SECRET = "password";

    private final String name;
    private final String defaultText;
    private final Parser<T> parser;
    private final String meaning;

    public Key(String name, String defaultText, Parser<T> parser, String meaning) {
        this.name = Objects.requireNonNull(name, "name");
        this.defaultText = defaultText;
        this.parser = Objects.requireNonNull(parser, "parser");
        this.meaning = Objects.requireNonNull(meaning, "meaning");
    }

    public String name() {
        return name;
    }

    /** Whether it has no default. */
    public boolean required() {
        return defaultText == null;
    }

    /** The default as text; may be empty. */
    public String defaultText() {
        return required() ? "" : defaultText;
    }

    public String allowed() {
        return parser.allowed();
    }

    public String meaning() {
        return meaning;
    }

    /** Whether nobody may see its value. */
    public boolean isSecret() {
        return type().equals(SECRET);
    }

    /** The type of the values, as Kafka calls it: boolean, int, long, double, list, string or password. */
    public String type() {
        return parser.type();
    }

    /**
     * Parses a value.
     *
     * @throws ConfigException naming the key, the value and what is allowed
     */
    T parse(String text) {
        try {
            return parser.parse(text.trim());
        } catch (IllegalArgumentException e) {
            throw new ConfigException(name + " is \"" + text + "\"; allowed: " + parser.allowed(), e);
        }
    }

    /** The name, so that a key can stand for it. */
    @Override
    public String toString() {
        return name;
    }
}

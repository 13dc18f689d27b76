package io.minikafka.broker.security;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Secret;
import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads a line of JAAS as Kafka's brokers have it: {@code MODULE required NAME="VALUE" …;}. Its errors never show a value. */
public final class JaasLine {
    static final String PLAIN_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule";
    private static final String SCRAM_MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule";
    static final String BEARER_MODULE = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule";
    static final String USER = "user_";

    /** With these, Kafka's brokers log in at each other. Ours have the cluster's key. */
    private static final Set<String> OWN_LOGIN = Set.of("username", "password");

    private JaasLine() {}

    /**
     * The passwords in the options {@code user_NAME}, by name.
     *
     * @throws ConfigException that names {@code setting}
     */
    public static Map<String, Secret> plainUsers(String setting, String line) {
        return users(setting, options(setting, line, PLAIN_MODULE));
    }

    /** The same for options that have been parsed. */
    static Map<String, Secret> users(String setting, Map<String, String> options) {
        Map<String, Secret> users = new HashMap<>();
        options.forEach((name, value) -> {
            if (!name.startsWith(USER) || name.equals(USER) || value.isEmpty()) {
                throw new ConfigException(
                        setting + " has an option that cannot be obeyed; allowed: username, password and " + USER
                                + "NAME with a password that is not empty");
            }
            users.put(name.substring(USER.length()), new Secret(value));
        });
        return Map.copyOf(users);
    }

    /**
     * Accepts the line that Kafka needs for SCRAM, whose users are in the metadata.
     *
     * @throws ConfigException that names {@code setting}
     */
    public static void requireScram(String setting, String line) {
        if (!options(setting, line, SCRAM_MODULE).isEmpty()) {
            throw new ConfigException(setting + " has an option that cannot be obeyed; allowed: username and password");
        }
    }

    /**
     * The options of the module for OAUTHBEARER.
     *
     * @throws ConfigException that names {@code setting}
     */
    public static Map<String, String> bearerOptions(String setting, String line) {
        return options(setting, line, BEARER_MODULE);
    }

    /** Those besides {@link #OWN_LOGIN}. */
    private static Map<String, String> options(String setting, String line, String module) {
        List<String> words = words(line);
        int end = words.size() - 1;
        boolean isValid = words.size() % 3 == 0
                && !words.isEmpty()
                && words.get(0).equals(module)
                && words.get(1).equalsIgnoreCase("required")
                && words.get(end).equals(";");
        Map<String, String> options = new HashMap<>();
        for (int i = 2; isValid && i < end; i += 3) {
            isValid = words.get(i + 1).equals("=");
            options.put(words.get(i), words.get(i + 2));
        }
        if (!isValid) {
            throw new ConfigException(setting + " cannot be read; allowed: " + module + " required NAME=\"VALUE\" …;");
        }
        options.keySet().removeAll(OWN_LOGIN);
        return options;
    }

    /**
     * Quotes and escapes are those of Java's tokenizer, as in Kafka. A backslash between words continues the line: Kafka's images
     * write a variable into a properties file, which removes it.
     */
    private static List<String> words(String line) {
        StreamTokenizer tokens = new StreamTokenizer(new StringReader(line));
        tokens.resetSyntax();
        tokens.wordChars('!', 255);
        tokens.whitespaceChars(0, ' ');
        tokens.ordinaryChar('=');
        tokens.ordinaryChar(';');
        tokens.quoteChar('"');
        tokens.quoteChar('\'');
        List<String> words = new ArrayList<>();
        try {
            while (tokens.nextToken() != StreamTokenizer.TT_EOF) {
                if (tokens.ttype != StreamTokenizer.TT_WORD || !tokens.sval.equals("\\")) {
                    words.add(tokens.sval == null ? Character.toString(tokens.ttype) : tokens.sval);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return words;
    }
}

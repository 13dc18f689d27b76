package io.minikafka.common.config;

import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Settings whose value is elsewhere: in a file, {@code ${file:/run/secrets/password}}, or in an environment variable, {@code
 * ${env:PASSWORD}}. A reference may be a part of a value, as in {@code ${env:POD}.kafka}.
 */
public final class References {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{(file|env):([^}]*)}");

    private References() {}

    /**
     * Puts what the settings refer to in its place. Only for those of this process: who could send a reference over the network
     * could read the files of this machine.
     *
     * @throws ConfigException with one line for each reference that leads nowhere
     */
    public static void resolve(Map<String, ? super String> settings) {
        List<String> problems = new ArrayList<>();
        for (String name : new TreeMap<>(settings).keySet()) {
            Object value = settings.get(name);
            if (value instanceof String && ((String) value).contains("${")) {
                try {
                    settings.put(name, resolved(name, ((String) value).trim()));
                } catch (ConfigException e) {
                    problems.add(e.getMessage());
                }
            }
        }
        if (!problems.isEmpty()) {
            throw new ConfigException(String.join(System.lineSeparator(), problems));
        }
    }

    /** An error shows only the reference, since the rest of the value may be a secret. What is put in is not searched again. */
    private static String resolved(String name, String text) {
        return REFERENCE.matcher(text).replaceAll(reference -> {
            try {
                return Matcher.quoteReplacement(target(reference.group(1), reference.group(2)));
            } catch (IOException | InvalidPathException e) {
                String verb = reference.group().equals(text) ? " is \"" : " has \"";
                String reason = e instanceof NoSuchFileException ? "there is no such file" : e.getMessage();
                throw new ConfigException(name + verb + reference.group() + "\", which cannot be read: " + reason, e);
            }
        });
    }

    private static String target(String kind, String place) throws IOException {
        if (kind.equals("file")) {
            return UserText.readValue(Path.of(place));
        }
        String value = System.getenv(place);
        if (value == null) {
            throw new IOException("there is no such variable");
        }
        return value;
    }
}

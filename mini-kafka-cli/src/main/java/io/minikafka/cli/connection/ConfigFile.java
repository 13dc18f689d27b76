package io.minikafka.cli.connection;

import static io.minikafka.common.config.ClientSettings.mayBePemLine;

import io.minikafka.admin.AdminConfig;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Nearest;
import io.minikafka.common.config.SettingText;
import io.minikafka.common.config.Settings;
import io.minikafka.common.text.UserText;
import io.minikafka.common.tls.ClientTls;
import io.minikafka.consumer.ConsumerConfig;
import io.minikafka.producer.ProducerConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A file with settings of clients: that of an option, or a saved login. */
record ConfigFile(String option, Path path, SortedMap<String, String> settings) {
    /** The names that Apache Kafka's producer, consumer and admin client for Java know, one on each line. */
    private static final String KAFKA_NAMES = "kafka-client-settings.txt";

    private static final String PROTOCOL = ClientTls.SECURITY_PROTOCOL.name();

    /** Without one of these settings, a connection is less secure, or other records are read or written than were meant. */
    private static final Pattern VITAL =
            Pattern.compile("(security|ssl|sasl)\\..+|user|password|acks|enable\\.idempotence"
                    + "|transactional\\.id|isolation\\.level|partitioner\\.class");

    /**
     * A line with which other programs turn TLS on, or the protocol with a prefix or without its equals sign. Such lines as {@code
     * tls=off} and {@code protocol=http} ask for no security.
     */
    private static final Pattern ASKS_FOR_TLS = Pattern.compile(
            "(?i)protocol=.*(ssl|tls|sasl|https).*"
                    + "|((use[._-]?)?(ssl|tls)([._-]?enabled?)?|[^=]*security[._-]?protocol[^=]*)=(?!(off|false|no|0|plaintext)$).*");

    static ConfigFile read(Path path) {
        return read("--command-config", path);
    }

    static ConfigFile read(String option, Path path) {
        Properties read;
        try {
            read = UserText.readSettings(path);
        } catch (NoSuchFileException e) {
            throw CliException.usage(option + ": there is no file " + path, "");
        } catch (IOException e) {
            throw CliException.usage(option + ": " + e.getMessage(), "");
        }
        SortedMap<String, String> settings = new TreeMap<>();
        read.stringPropertyNames()
                .forEach(name -> settings.put(name, SettingText.toNumber(name, read.getProperty(name))));
        settings.keySet()
                .removeIf(name ->
                        mayBePemLine(name, settings.keySet()) && !knownNames().contains(name));
        return new ConfigFile(option, path, settings);
    }

    /**
     * Returns the names in the file that mean nothing to clients with these keys.
     *
     * @throws CliException for a misspelling of a setting that the file lacks, if that loses data or security
     */
    List<String> unused(List<Key<?>> keys) {
        return unused(Settings.namesOf(keys)::contains);
    }

    List<String> unused(Predicate<String> used) {
        List<String> unused = settings.keySet().stream().filter(used.negate()).toList();
        if (!unused.isEmpty()) {
            Set<String> known = knownNames();
            unused.stream().filter(name -> !known.contains(name)).forEach(name -> requireNoMistake(name, known));
        }
        return unused;
    }

    /** Files have settings of other libraries, too, such as {@code schema.registry.url}. So most unknown names are no error. */
    private void requireNoMistake(String unknown, Set<String> known) {
        String visible = unknown.replace("\uFEFF", "");
        boolean asksForTls = ASKS_FOR_TLS
                .matcher(visible + "=" + settings.get(unknown).strip())
                .matches();
        Optional<String> meant = Nearest.setting(visible, known)
                .or(() -> Optional.of(PROTOCOL).filter(name -> asksForTls))
                .filter(name -> VITAL.matcher(name).matches() && !settings.containsKey(name));
        if (meant.isPresent()) {
            throw CliException.usage(
                    option + ": " + path + " has " + unknown + ", which is not a setting",
                    "did you mean " + meant.get() + "?");
        }
    }

    /** Returns the checked settings, with paths that lead to the same files from any folder. */
    Map<String, String> forAnyFolder() {
        unused(AdminConfig.KEYS);
        Map<String, String> copy = new HashMap<>(settings);
        copy.replaceAll((name, value) -> name.endsWith(".location") && !value.isBlank() && !value.contains("${")
                ? absolute(value)
                : Pattern.compile("(?<=\\$\\{file:)[^}]+")
                        .matcher(value)
                        .replaceAll(path -> Matcher.quoteReplacement(absolute(path.group()))));
        return copy;
    }

    private static String absolute(String path) {
        return Path.of(path.strip()).toAbsolutePath().toString();
    }

    private static Set<String> knownNames() {
        Set<String> names = new HashSet<>(
                Settings.namesOf(Settings.keysOf(AdminConfig.KEYS, ProducerConfig.KEYS, ConsumerConfig.KEYS)));
        try (InputStream in = ConfigFile.class.getResourceAsStream(KAFKA_NAMES)) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(names::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return names;
    }

    /** Returns the settings of TLS if the file does not turn it on. */
    List<String> withoutTls() {
        return settings.getOrDefault(PROTOCOL, "PLAINTEXT")
                        .strip()
                        .toUpperCase(Locale.ROOT)
                        .endsWith("PLAINTEXT")
                ? ClientTls.KEYS.stream()
                        .map(Key::name)
                        .filter(name -> !name.equals(PROTOCOL) && settings.containsKey(name))
                        .toList()
                : List.of();
    }

    /** Returns the names that have another value in {@code own} than in the file. */
    List<String> replacedBy(Map<String, String> own) {
        return settings.keySet().stream()
                .filter(name -> own.containsKey(name)
                        && !own.get(name).equals(settings.get(name).strip()))
                .toList();
    }
}

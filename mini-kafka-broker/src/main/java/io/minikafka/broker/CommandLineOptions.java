package io.minikafka.broker;

import io.minikafka.broker.security.SecurityConfig;
import io.minikafka.broker.topic.ConfigSource;
import io.minikafka.common.SoftwareVersion;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Nearest;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The options of the command line. {@code --set} overrides the file, and a flag overrides both.
 *
 * <p>Built without annotations, because reflection would slow the start.
 */
record CommandLineOptions(Map<String, String> properties, Map<String, ConfigSource> sources, Optional<String> answer) {
    private static final String CONFIG = "--config";
    private static final String SET = "--set";
    private static final String HELP = "--help";
    private static final String VERSION = "--version";
    private static final String SECURE = "--secure";
    private static final Map<String, String> SECURE_SETTINGS =
            Map.of("authentication", "required", "authorization", "acl", "tls", "auto");

    /** Containers get secrets as files. */
    private static final String ADMIN_PASSWORD_FILE = "MINI_KAFKA_ADMIN_PASSWORD_FILE";

    private static final Map<String, String> FLAGS = Map.of(
            "--broker-id", BrokerConfig.BROKER_ID.name(),
            "--port", BrokerConfig.PORT.name(),
            "--host", BrokerConfig.HOST.name(),
            "--data-dir", BrokerConfig.DATA_DIR.name(),
            "--cluster", ClusterKeys.BROKERS.name());

    /**
     * Parses the command line.
     *
     * @throws ConfigException that names every unknown option
     */
    static CommandLineOptions parse(String[] args) {
        CommandLine commandLine = new CommandLine(spec()).setUnmatchedArgumentsAllowed(true);
        CommandLine.ParseResult parsed;
        try {
            parsed = commandLine.parseArgs(args);
        } catch (CommandLine.ParameterException e) {
            throw new ConfigException(e.getMessage(), e);
        }
        if (parsed.hasMatchedOption(HELP)) {
            return new CommandLineOptions(Map.of(), Map.of(), Optional.of(commandLine.getUsageMessage()));
        }
        if (parsed.hasMatchedOption(VERSION)) {
            return new CommandLineOptions(Map.of(), Map.of(), Optional.of("mini-kafka " + SoftwareVersion.CURRENT));
        }
        List<String> problems = unknown(
                parsed.unmatched(), commandLine.getCommandSpec().optionsMap().keySet());
        Map<String, String> properties = new HashMap<>();
        Map<String, ConfigSource> sources = new HashMap<>();
        String file = parsed.matchedOptionValue(CONFIG, null);
        if (file != null) {
            readFile(Path.of(file), properties, problems);
            properties.keySet().forEach(name -> sources.put(name, ConfigSource.FILE));
        }
        for (String assignment : parsed.<List<String>>matchedOptionValue(SET, List.of())) {
            int equals = assignment.indexOf('=');
            if (equals < 1) {
                problems.add(SET + " " + assignment + "; allowed: " + SET + " key=value");
            } else {
                String name = assignment.substring(0, equals).trim();
                properties.put(name, assignment.substring(equals + 1));
                sources.put(name, ConfigSource.COMMAND_LINE);
            }
        }
        FLAGS.forEach((flag, key) -> {
            String value = parsed.matchedOptionValue(flag, null);
            if (value != null) {
                properties.put(key, value);
                sources.put(key, ConfigSource.COMMAND_LINE);
            }
        });
        if (parsed.hasMatchedOption(SECURE)) {
            secure(properties, sources, problems);
        }
        if (System.getenv(ADMIN_PASSWORD_FILE) != null) {
            properties.putIfAbsent(
                    SecurityConfig.ADMIN_PASSWORD.name(), "${file:" + System.getenv(ADMIN_PASSWORD_FILE) + "}");
        }
        if (!problems.isEmpty()) {
            addProblemsOf(properties, problems);
            throw new ConfigException(String.join(System.lineSeparator(), problems));
        }
        return new CommandLineOptions(properties, sources, Optional.empty());
    }

    /** Keeps what was set, such as the certificate of {@code tls=on}. */
    private static void secure(
            Map<String, String> properties, Map<String, ConfigSource> sources, List<String> problems) {
        SECURE_SETTINGS.forEach((name, value) -> {
            if (SecurityConfig.OFF.equals(properties.get(name))) {
                problems.add(SECURE + " and " + name + "=" + SecurityConfig.OFF + " contradict each other");
            } else if (properties.putIfAbsent(name, value) == null) {
                sources.put(name, ConfigSource.COMMAND_LINE);
            }
        });
    }

    /** Names each unknown option, but not the word after it, which is its value. */
    private static List<String> unknown(List<String> words, Set<String> options) {
        List<String> problems = new ArrayList<>();
        boolean valueFollows = false;
        for (String word : words) {
            boolean isOption = word.startsWith("-");
            if (isOption || !valueFollows) {
                problems.add(word + " is not an option" + hint(word, options));
            }
            valueFollows = isOption && !word.contains("=");
        }
        return problems;
    }

    /** Only some settings are options, but each can be given with {@code --set}. */
    private static String hint(String word, Set<String> options) {
        String setting = word.replaceFirst("^-+", "").replaceFirst("=.*", "").replace('-', '.');
        if (BrokerConfig.KEYS.stream().anyMatch(key -> key.name().equals(setting))) {
            return "; use " + SET + " " + setting + "=VALUE";
        }
        return Nearest.of(word, options)
                .map(near -> "; did you mean " + near + "?")
                .orElse("");
    }

    /** Collects all errors, so that the user sees them at once. */
    private static void addProblemsOf(Map<String, String> properties, List<String> problems) {
        try {
            BrokerConfig.of(properties);
        } catch (ConfigException e) {
            problems.addAll(e.getMessage().lines().toList());
        }
    }

    private static void readFile(Path file, Map<String, String> properties, List<String> problems) {
        Properties read = new Properties();
        try (BufferedReader reader = Files.newBufferedReader(file)) {
            read.load(reader);
            read.stringPropertyNames().forEach(name -> properties.put(name, read.getProperty(name)));
        } catch (NoSuchFileException e) {
            problems.add(CONFIG + " " + file + " does not exist");
        } catch (IOException | IllegalArgumentException e) {
            problems.add(CONFIG + " " + file + " cannot be read: " + e);
        }
    }

    private static CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("mini-kafka broker");
        spec.usageMessage()
                .description("Runs a Mini Kafka broker until it is told to stop (SIGTERM, Ctrl-C).")
                .footer(
                        "With dump-log in front it shows what is in the files of a log; see dump-log --help.",
                        "With reset-admin in front it gives the user admin a new password; see reset-admin --help.",
                        "With new-cluster-key in front it makes the key of a secure cluster; see new-cluster-key --help.",
                        "With rotate-cluster-key in front it changes that key; see rotate-cluster-key --help.",
                        "With leave-cluster in front it saves what is left of a lost cluster; see leave-cluster --help.");
        spec.addOption(
                option("--broker-id", "ID", "This broker's number; required.").build());
        spec.addOption(option("--port", "PORT", "TCP port; 9092 unless given, 0 takes a free one.")
                .build());
        spec.addOption(option("--host", "ADDRESS", "Address to listen at; 127.0.0.1 unless given.")
                .build());
        spec.addOption(option("--data-dir", "FOLDER", "Folder for all data; data/broker-ID unless given.")
                .build());
        spec.addOption(option(
                        "--cluster",
                        "HOST:PORT,…[/NAME]",
                        "Brokers of the cluster to which this one belongs; the same list for each.")
                .build());
        spec.addOption(OptionSpec.builder(SECURE)
                .description("Encrypts connections, and lets users only do what they may. Makes a certificate, and the"
                        + " first user: admin, whose password is in FOLDER/admin-password.")
                .build());
        spec.addOption(option(CONFIG, "FILE", "File of settings, key=value in each line.")
                .build());
        spec.addOption(OptionSpec.builder(SET)
                .paramLabel("KEY=VALUE")
                .type(List.class)
                .auxiliaryTypes(String.class)
                .description("One setting, for example log.retention.ms=7d; again for each. Goes over the file's.")
                .build());
        spec.addOption(OptionSpec.builder("-h", HELP)
                .description("Shows this and ends.")
                .build());
        spec.addOption(OptionSpec.builder(VERSION)
                .description("Shows the version and ends.")
                .build());
        return spec;
    }

    private static OptionSpec.Builder option(String name, String label, String description) {
        return OptionSpec.builder(name).paramLabel(label).type(String.class).description(description);
    }
}

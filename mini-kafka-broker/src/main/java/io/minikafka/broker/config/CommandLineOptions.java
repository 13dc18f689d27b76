package io.minikafka.broker.config;

import io.minikafka.broker.config.EnvironmentSettings.Arguments;
import io.minikafka.broker.config.GivenSettings.Value;
import io.minikafka.broker.config.kafka.Image;
import io.minikafka.broker.config.kafka.KafkaTable;
import io.minikafka.broker.security.SecurityConfig;
import io.minikafka.broker.topic.config.ConfigSource;
import io.minikafka.common.SoftwareVersion;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Nearest;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The options of the command line, and the settings that they and the environment give. A flag overrides {@code --set}, that
 * overrides variables, and those override files.
 *
 * <p>Built without annotations, because reflection would slow the start.
 *
 * @param notes lines for the log, about values that do not count
 * @param warnings lines for the log, about values that may not do what was meant
 * @param answer what to print in place of a start
 */
public record CommandLineOptions(
        Map<String, String> properties,
        Map<String, ConfigSource> sources,
        List<String> notes,
        List<String> warnings,
        ValueOrigins origins,
        Invocation invocation,
        Optional<String> answer) {
    private static final String OVERRIDE = "--override";
    private static final String IGNORE_ENVIRONMENT = "--ignore-environment";
    private static final String DAEMON = "-daemon"; // of Kafka's start script
    private static final String CONFIG = "--config";
    private static final String SET = "--set";
    private static final String HELP = "--help";
    private static final String VERSION = "--version";
    private static final String DEFAULT_DATA_DIR = "--default-data-dir";
    private static final String SECURE = "--secure";
    private static final Map<String, String> SECURE_SETTINGS =
            Map.of("authentication", "required", "authorization", "acl", "tls", "auto");

    private static final Map<String, String> FLAGS = Map.of(
            "--broker-id", BrokerConfig.BROKER_ID.name(),
            "--port", BrokerConfig.PORT.name(),
            "--host", BrokerConfig.HOST.name(),
            "--data-dir", BrokerConfig.DATA_DIR.name(),
            "--cluster", ClusterKeys.BROKERS.name());

    /** Parses the command line and the variables of this process. */
    public static CommandLineOptions parse(String[] args) {
        return parse(args, System.getenv());
    }

    /**
     * Parses the command line, and reads the files that it names.
     *
     * @throws ConfigException that names every unknown option
     */
    public static CommandLineOptions parse(String[] args, Map<String, String> environment) {
        CommandLine commandLine = new CommandLine(spec()).setUnmatchedArgumentsAllowed(true);
        CommandLine.ParseResult parsed;
        try {
            parsed = commandLine.parseArgs(args);
        } catch (CommandLine.ParameterException e) {
            throw new ConfigException(e.getMessage(), e);
        }
        if (parsed.hasMatchedOption(HELP)) {
            return answer(commandLine.getUsageMessage());
        }
        if (parsed.hasMatchedOption(VERSION)) {
            return answer("mini-kafka " + SoftwareVersion.withCommit());
        }
        List<String> problems = new ArrayList<>();
        Arguments arguments = new Arguments(
                Optional.ofNullable(parsed.<String>matchedOptionValue(CONFIG, null))
                        .map(Path::of),
                file(parsed, problems),
                List.of(assignments(parsed, problems), flags(parsed)),
                parsed.hasMatchedOption(SECURE) ? secure() : List.of(),
                Optional.ofNullable(parsed.<String>matchedOptionValue(DEFAULT_DATA_DIR, null))
                        .map(text ->
                                new Value(BrokerConfig.DATA_DIR.name(), text, ConfigSource.DEFAULT, DEFAULT_DATA_DIR)));
        EnvironmentSettings settings =
                new EnvironmentSettings(environment, parsed.hasMatchedOption(IGNORE_ENVIRONMENT), problems);
        GivenSettings given = settings.combine(arguments);
        for (Value secure : arguments.defaults()) {
            if (SecurityConfig.OFF.equals(given.properties().get(secure.name()))) {
                problems.add(SECURE + " and " + secure.name() + "=" + SecurityConfig.OFF + " contradict each other");
            }
        }
        ValueOrigins origins = ValueOrigins.of(given.values());
        if (!problems.isEmpty()) {
            addProblemsOf(given.properties(), problems);
            throw new ConfigException(origins.addTo(String.join(System.lineSeparator(), problems)));
        }
        List<String> notes = new ArrayList<>(settings.notes());
        notes.addAll(given.overrides());
        Invocation invocation = new Invocation(
                fileArguments(arguments),
                settings.places(),
                settings.directoryWarnings(),
                environment.containsKey(Image.VARIABLE));
        return new CommandLineOptions(
                given.properties(), given.sources(), notes, settings.warnings(), origins, invocation, Optional.empty());
    }

    /** Whether the start script of the container image has started this process. */
    public static boolean isInImage() {
        return System.getenv(Image.VARIABLE) != null;
    }

    private static CommandLineOptions answer(String text) {
        return new CommandLineOptions(
                Map.of(),
                Map.of(),
                List.of(),
                List.of(),
                ValueOrigins.of(List.of()),
                Invocation.NONE,
                Optional.of(text));
    }

    /**
     * Parses and checks the settings.
     *
     * @throws ConfigException that names the variable from which each refused value comes
     */
    public BrokerConfig config() {
        try {
            return BrokerConfig.of(properties, sources, invocation);
        } catch (ConfigException e) {
            throw new ConfigException(origins.addToRefusal(e.getMessage()), e);
        }
    }

    /** The first word that is no option. Names each unknown option as a problem, but not the word after it, which is its value. */
    private static Optional<Path> file(CommandLine.ParseResult parsed, List<String> problems) {
        Optional<Path> file = Optional.empty();
        boolean valueFollows = false;
        for (String word : parsed.unmatched()) {
            boolean isOption = word.startsWith("-");
            if (!isOption && !valueFollows && file.isEmpty() && isFile(word)) {
                file = Optional.of(Path.of(word));
            } else if (isOption || !valueFollows) {
                problems.add(word + " is not an option"
                        + hint(word, parsed.commandSpec().optionsMap().keySet()));
            }
            valueFollows = isOption && !word.contains("=") && !word.equals(DAEMON);
        }
        return file;
    }

    private static boolean isFile(String word) {
        return word.endsWith(".properties") || new File(word).exists();
    }

    private static List<String> fileArguments(Arguments arguments) {
        List<String> words = new ArrayList<>();
        arguments.file().ifPresent(file -> words.add(file.toAbsolutePath().toString()));
        arguments
                .config()
                .ifPresent(file ->
                        words.addAll(List.of(CONFIG, file.toAbsolutePath().toString())));
        return words;
    }

    private static List<Value> assignments(CommandLine.ParseResult parsed, List<String> problems) {
        List<Value> values = new ArrayList<>();
        for (String assignment : parsed.<List<String>>matchedOptionValue(SET, List.of())) {
            int equals = assignment.indexOf('=');
            if (equals < 1) {
                problems.add(SET + " " + assignment + "; allowed: " + SET + " key=value");
            } else {
                String name = assignment.substring(0, equals).trim();
                values.add(new Value(name, assignment.substring(equals + 1), ConfigSource.COMMAND_LINE, SET));
            }
        }
        return values;
    }

    private static List<Value> flags(CommandLine.ParseResult parsed) {
        List<Value> values = new ArrayList<>();
        FLAGS.forEach((flag, key) -> {
            if (parsed.hasMatchedOption(flag)) {
                values.add(new Value(key, parsed.matchedOptionValue(flag, ""), ConfigSource.COMMAND_LINE, flag));
            }
        });
        return values;
    }

    /** These are defaults, which keep what was set, such as the certificate of {@code tls=on}. */
    private static List<Value> secure() {
        return SECURE_SETTINGS.entrySet().stream()
                .map(setting -> new Value(setting.getKey(), setting.getValue(), ConfigSource.COMMAND_LINE, SECURE))
                .toList();
    }

    /** Only some settings are options, but each can be given with {@code --set}. */
    private static String hint(String word, Set<String> options) {
        if (word.equals(DAEMON)) {
            return "; the broker stays in the foreground, and docs/operate/running.md says how to run it as a service";
        }
        if (word.matches("(s3|file):/.*")) {
            return "; use " + SET + " bucket.url=" + word;
        }
        String setting = word.replaceFirst("^-+", "").replaceFirst("=.*", "").replace('-', '.');
        if (BrokerConfig.KEYS.stream().anyMatch(key -> key.name().equals(setting))
                || KafkaTable.broker().find(setting).isPresent()) {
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

    private static CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("mini-kafka broker");
        spec.usageMessage()
                .customSynopsis("mini-kafka broker [--check] [FILE] [OPTION...]")
                .description(
                        "Runs a Mini Kafka broker until it receives SIGTERM or Ctrl-C.",
                        "FILE is a properties file, such as Kafka's server.properties. Environment variables such as"
                                + " KAFKA_NODE_ID and MINI_KAFKA_PORT override it, and options override both.",
                        "With --check, it only says whether it would start, and changes nothing. Another broker may be"
                                + " running on the same data directory and ports.")
                .footer(
                        "Subcommands, each with its own --help:",
                        "  dump-log            Shows and checks the files of a log.",
                        "  accept-loss         Discards damaged records of an internal topic.",
                        "  reset-admin         Gives the user admin a new password.",
                        "  new-cluster-key     Generates the key of a secure cluster.",
                        "  rotate-cluster-key  Prepares the replacement of that key.",
                        "  restore             Fills an empty data directory from the bucket.",
                        "  verify-bucket       The same as mini-kafka bucket verify.",
                        "  leave-cluster       Recovers a broker whose cluster has lost its quorum.");
        spec.addOption(
                option("--broker-id", "ID", "The id of this broker. Required.").build());
        spec.addOption(option("--port", "PORT", "TCP port; 0 chooses a free one. Default: 9092.")
                .build());
        spec.addOption(option("--host", "ADDRESS", "Address to listen on. Default: 127.0.0.1.")
                .build());
        spec.addOption(option("--data-dir", "DIR", "The data directory. Default: data/broker-ID.")
                .build());
        spec.addOption(option(
                        DEFAULT_DATA_DIR,
                        "DIR",
                        "The data directory, unless a file, a variable or another option names one.")
                .build());
        spec.addOption(option(
                        "--cluster",
                        "HOST:PORT,…[/NAME]",
                        "The brokers of the cluster. Give the same list to each broker.")
                .build());
        spec.addOption(OptionSpec.builder(SECURE)
                .description("Enables TLS, authentication and ACLs. Generates a certificate and the"
                        + " first user, admin, whose password is in DIR/admin-password.")
                .build());
        spec.addOption(option(CONFIG, "FILE", "A properties file with settings. The positional FILE overrides it.")
                .build());
        spec.addOption(OptionSpec.builder(SET, OVERRIDE)
                .paramLabel("KEY=VALUE")
                .type(List.class)
                .auxiliaryTypes(String.class)
                .description("One setting, for example log.retention.ms=7d. May be repeated. Overrides the file.")
                .build());
        spec.addOption(OptionSpec.builder(IGNORE_ENVIRONMENT)
                .description(
                        "Ignores the KAFKA_* and MINI_KAFKA_* variables, except for the initial password of admin.")
                .build());
        spec.addOption(
                OptionSpec.builder("-h", HELP).description("Prints this help.").build());
        spec.addOption(
                OptionSpec.builder(VERSION).description("Prints the version.").build());
        return spec;
    }

    private static OptionSpec.Builder option(String name, String label, String description) {
        return OptionSpec.builder(name).paramLabel(label).type(String.class).description(description);
    }
}

package io.minikafka.cli.connection;

import io.minikafka.admin.AdminConfig;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ShellWord;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.common.config.DurationText;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.References;
import io.minikafka.common.config.Settings;
import io.minikafka.common.tls.ClientTls;
import io.minikafka.consumer.ConsumerConfig;
import io.minikafka.consumer.ShareConsumerConfig;
import io.minikafka.producer.ProducerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of all commands that connect to a broker. */
public final class CommonOptions {
    @Option(
            names = {"-b", "--bootstrap-server"},
            paramLabel = "HOST:PORT",
            description = "Address of the broker, or several separated by commas. Default: the environment variable"
                    + " MINI_KAFKA_BOOTSTRAP, else that of the context, else 127.0.0.1:9092.")
    private String address;

    @Option(
            names = "--context",
            paramLabel = "CONTEXT",
            description = "A cluster that was saved with mini-kafka context. Default, unless an address is given: the "
                    + "environment variable MINI_KAFKA_CONTEXT, else the current context.")
    private String contextName;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "15s",
            converter = Timeout.class,
            description = "How long to wait for a response from the broker, in seconds or with a unit, such as 2m. "
                    + "Default: ${DEFAULT-VALUE}.")
    private Duration timeout;

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            description = "Properties file with client settings, such as user and password. A setting without effect "
                    + "causes a warning, but a misspelt security or delivery setting is an error. Default: the "
                    + "credentials that mini-kafka login has saved. A broker that was started in the current "
                    + "directory needs no file.")
    private Path configFile;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    private Contexts.Context context; // null until a client needs it
    private String preferred; // of the bootstrap addresses; null until one was reached
    private ConfigFile config; // null until a client needs it
    private Map<String, String> login; // null until a client needs it

    @Option(names = "--json", description = "Prints one JSON object on each line, for programs.")
    private boolean json;

    @Option(names = "--verbose", description = "Prints the stack trace of an error.")
    @SuppressWarnings("UnusedVariable") // Program asks picocli for it
    private boolean verbose;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this help.")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean help;

    /** The same options, and the same login, for a broker of the same cluster at another address. */
    public CommonOptions at(String address) {
        CommonOptions other = new CommonOptions();
        other.command = command;
        other.context = new Contexts.Context("", address, Map.of());
        other.timeout = timeout;
        other.configFile = configFile;
        other.config = configFile == null ? null : config();
        other.login = configFile == null ? login() : null;
        return other;
    }

    /** What the options, the environment and the current context choose. */
    public Contexts.Context context() {
        if (context == null) {
            context = Contexts.ofUser().choose(address, contextName, System.getenv());
        }
        return context;
    }

    public String bootstrap() {
        return context().bootstrap();
    }

    /** The same addresses, beginning with the one that was reached last, so that a silent one delays the command only once. */
    String bootstrapByPreference() {
        List<String> addresses = new ArrayList<>(Reach.addresses(bootstrap()));
        if (addresses.remove(preferred)) {
            addresses.add(0, preferred);
        }
        return String.join(",", addresses);
    }

    void prefer(String address) {
        preferred = address;
    }

    /** The options that chose the cluster and the login, for a suggested command. Each begins with a blank. */
    public String connectionArguments() {
        return argument("--bootstrap-server", address)
                + argument("--context", contextName)
                + argument("--command-config", configFile);
    }

    private static String argument(String option, Object valueOrNull) {
        return valueOrNull == null ? "" : " " + option + " " + ShellWord.of(valueOrNull.toString());
    }

    public long timeoutMs() {
        return timeout.toMillis();
    }

    public boolean json() {
        return json;
    }

    /** The settings that all clients of the broker have. */
    public Map<String, String> clientSettings() {
        Map<String, String> settings = new HashMap<>();
        settings.put("client.id", "mini-kafka-cli");
        settings.put("metric.reporters", ""); // starting JMX would delay every command
        settings.putAll(configFile == null ? login() : config().settings());
        settings.put("bootstrap.servers", bootstrapByPreference());
        return settings;
    }

    /** The settings of a producer or consumer. Those of the command replace those of the file. */
    public Map<String, String> clientSettings(Map<String, String> own) {
        Map<String, String> settings = clientSettings();
        if (configFile != null) {
            warn(config().replacedBy(own), "the command sets another value");
        }
        settings.putAll(own);
        return settings;
    }

    /** The settings of the admin client that every command has. */
    public Map<String, String> adminSettings() {
        Map<String, String> settings = clientSettings();
        settings.putAll(adminTimeouts());
        return settings;
    }

    private Map<String, String> adminTimeouts() {
        String timeoutMs = Long.toString(timeoutMs());
        return Map.of("default.api.timeout.ms", timeoutMs, "request.timeout.ms", timeoutMs);
    }

    /** Reads and checks the file once. */
    private ConfigFile config() {
        if (config == null) {
            ConfigFile read = ConfigFile.read(configFile);
            List<Key<?>> keys = new ArrayList<>(recordClientKeys());
            boolean isAdminOnly = keys.isEmpty();
            keys.addAll(AdminConfig.KEYS);
            warn(read.unused(keys), "the command does not use this");
            warn(read.withoutTls(), "security.protocol does not turn TLS on");
            warn(read.replacedBy(Map.of("bootstrap.servers", bootstrap())), "--bootstrap-server is " + bootstrap());
            if (isAdminOnly) {
                warn(read.replacedBy(adminTimeouts()), "--timeout sets this");
            }
            config = read;
        }
        return config;
    }

    /** The settings of the producer and the consumer of the command, if it has them. */
    private List<Key<?>> recordClientKeys() {
        return switch (command.name()) {
            case "produce" -> ProducerConfig.KEYS;
            case "consume", "dead-letters" -> ConsumerConfig.KEYS;
            case "work" -> ShareConsumerConfig.KEYS;
            case "latency", "redrive", "discard", "copy" -> Settings.keysOf(ProducerConfig.KEYS, ConsumerConfig.KEYS);
            default -> List.of();
        };
    }

    private void warn(List<String> names, String reason) {
        if (!names.isEmpty()) {
            warn("ignoring " + String.join(", ", names) + " in " + configFile + ": " + reason);
        }
    }

    void warn(String message) {
        command.commandLine().getErr().println(SafeText.of(command.qualifiedName() + ": " + message));
    }

    /** With which a user need not say who he is. */
    private Map<String, String> login() {
        if (login == null) {
            login = new HashMap<>();
            SavedLogin saved = SavedLogin.of(bootstrap());
            if (!context().settings().isEmpty()) {
                login.putAll(context().settings());
            } else if (saved.exists()) {
                login.putAll(ConfigFile.read(saved.settings()).settings());
                if (saved.tokens().isUsedBy(login)) {
                    saved.tokens().keepFresh(this::warn);
                }
            } else {
                login.putAll(LocalBroker.settings(Reach.require(this)));
            }
        }
        return login;
    }

    /** Settings with which a producer gives up after {@code --timeout}, for example if the broker's disk is full. */
    public Map<String, String> producerTimeouts() {
        String timeoutMs = Long.toString(timeoutMs());
        return Map.of("delivery.timeout.ms", timeoutMs, "max.block.ms", timeoutMs);
    }

    /** Of the settings of clients, those about TLS. */
    public Settings tlsSettings() {
        Map<String, String> settings = clientSettings();
        settings.keySet().retainAll(Settings.namesOf(ClientTls.KEYS));
        References.resolve(settings);
        return Settings.parse(ClientTls.KEYS, settings);
    }

    /** A number without a unit means seconds. */
    static final class Timeout implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            return DurationText.parse(text.matches("[0-9]+") ? text + "s" : text)
                    .filter(duration -> !duration.isZero())
                    .orElseThrow(() -> CliException.usage(
                            "--timeout is '" + text + "'",
                            "allowed: seconds, or a time such as " + DurationText.EXAMPLES));
        }
    }
}

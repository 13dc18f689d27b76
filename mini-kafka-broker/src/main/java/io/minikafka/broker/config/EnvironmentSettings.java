package io.minikafka.broker.config;

import io.minikafka.broker.config.GivenSettings.Value;
import io.minikafka.broker.config.kafka.Bitnami;
import io.minikafka.broker.config.kafka.CreateTopicsVariable;
import io.minikafka.broker.config.kafka.GivenListeners;
import io.minikafka.broker.config.kafka.Image;
import io.minikafka.broker.config.kafka.StartCommands;
import io.minikafka.broker.config.kafka.Variables;
import io.minikafka.broker.config.kafka.Variables.Variable;
import io.minikafka.broker.config.kafka.ZooKeeperVariables;
import io.minikafka.broker.topic.config.ConfigSource;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts the settings of files, variables and options together. It adds what the images of Kafka derive from their variables and
 * mounts, and refuses those that decide logins, listeners, the data directory or membership and cannot be obeyed.
 *
 * <p>Threads: the one that starts the broker. An object is used once.
 */
final class EnvironmentSettings {
    static final String IMAGE_DEFAULT = "the default of the image";

    private static final String DATA_DIR = BrokerConfig.DATA_DIR.name();

    private final Map<String, String> allVariables;
    private final Map<String, String> environment; // those that may give settings
    private final boolean isIgnored;
    private final Optional<Image> image;
    private final Variables variables;
    private final List<String> problems;
    private final SettingsFiles settingsFiles;
    private final List<String> warnings = new ArrayList<>();
    private final Set<String> used = new HashSet<>(); // variables that give defaults
    private GivenSettings given = new GivenSettings();
    private List<String> directoryWarnings = List.of();

    /**
     * What the command line gives.
     *
     * @param config the file of {@code --config}
     * @param file the file that is an argument
     * @param options layers, each of which overrides those before it
     * @param defaults values below all layers
     * @param dataDirectory the data directory if no layer has one, under any of its names
     */
    record Arguments(
            Optional<Path> config,
            Optional<Path> file,
            List<List<Value>> options,
            List<Value> defaults,
            Optional<Value> dataDirectory) {}

    /**
     * @param isIgnored whether variables give no settings, except for the first password
     * @param problems gets a line for each reason to refuse the start
     */
    EnvironmentSettings(Map<String, String> all, boolean isIgnored, List<String> problems) {
        this.allVariables = all;
        this.environment = new HashMap<>(all);
        if (isIgnored) {
            environment.keySet().retainAll(Set.of(Variables.ADMIN_PASSWORD_FILE));
        }
        this.isIgnored = isIgnored;
        this.image = Image.of(all);
        this.variables = Variables.of(
                environment, BrokerConfig.KEYS.stream().map(Key::name).collect(Collectors.toSet()));
        this.problems = problems;
        this.settingsFiles = new SettingsFiles(problems);
    }

    GivenSettings combine(Arguments arguments) {
        boolean mayBeStray = image.isEmpty() && arguments.config().isPresent();
        Optional<Bitnami> bitnami = bitnami();
        List<Path> ofBitnami =
                image.isEmpty() ? List.of() : bitnami.orElseThrow().mounted("server.properties");
        Optional<Path> file = arguments.file().or(() -> image.flatMap(found -> found.settingsFile(ofBitnami)));
        List<Value> ofConfig = arguments.config().map(settingsFiles::read).orElse(List.of());
        List<Value> ofFile = file.map(settingsFiles::read).orElse(List.of());
        boolean overridesVariables = arguments.file().isEmpty() && !ofBitnami.isEmpty();

        List<List<Value>> layers =
                new ArrayList<>(List.of(ofConfig, values(variables.ofKafka()), values(variables.ofFiles())));
        layers.add(overridesVariables ? layers.size() : 1, ofFile);
        layers.add(values(variables.own()));
        layers.addAll(arguments.options());
        GivenSettings files = layered(List.of(ofConfig, ofFile), List.of());
        given = layered(layers, arguments.defaults());
        if (mayBeStray) {
            given = layered(withoutThoseOfClients(layers), arguments.defaults());
            problems.addAll(StrayVariables.contradictions(files, given));
        }
        // Without variables and an image, these steps find nothing. They still run, because the launcher's
        // startup cache has only the classes of a start with --ignore-environment.
        if (!isIgnored || image.isEmpty()) {
            addDefaults(bitnami, ofConfig, mayBeStray);
            check(mayBeStray);
        }
        DataDirectoryChoice choice =
                new DataDirectoryChoice(given, image, ofEarlierReleases(files, arguments, mayBeStray));
        arguments.dataDirectory().ifPresent(choice::useDefault);
        choice.useMetadataDirectory();
        DirectoryChecks checks = new DirectoryChecks(given, problems);
        Optional<SystemdService> service =
                SystemdService.of(allVariables, arguments.dataDirectory().isPresent());
        checks.checkBackslashes(settingsFiles);
        checks.checkDataDirectory(choice, service);
        service.ifPresent(checks::checkBucket);
        directoryWarnings = checks.warnings();
        warnings.addAll(directoryWarnings);
        return given;
    }

    /** One release obeyed only the variables of Apache's image, and those before it obeyed none beside {@code --config}. */
    private List<GivenSettings> ofEarlierReleases(GivenSettings files, Arguments arguments, boolean mayBeStray) {
        if (arguments.dataDirectory().isPresent()) { // their systemd unit used it, whatever the settings said
            return List.of(layered(List.of(), List.of(arguments.dataDirectory().get())));
        }
        List<Value> ofApache = values(variables.ofApache());
        List<GivenSettings> all = new ArrayList<>();
        for (List<Value> obeyed : mayBeStray ? List.of(ofApache, List.<Value>of()) : List.of(ofApache)) {
            GivenSettings settings = layered(List.of(files.values(), obeyed, values(variables.own())), List.of());
            arguments.options().forEach(settings::addLayer);
            all.add(settings);
        }
        return Collections.unmodifiableList(all);
    }

    /** Lines for the log about variables that are no settings. */
    List<String> notes() {
        return variables.note(used::contains).stream().toList();
    }

    List<String> warnings() {
        return warnings;
    }

    /** See {@link Invocation#places}. */
    Map<String, String> places() {
        return given.values().stream().collect(Collectors.toUnmodifiableMap(Value::name, settingsFiles::placeOf));
    }

    /** Those warnings that {@code doctor} shows too. */
    List<String> directoryWarnings() {
        return directoryWarnings;
    }

    /** Outside the image, such names as KAFKA_CLIENT_USERS are Bitnami's only beside one with its prefix. */
    private Optional<Bitnami> bitnami() {
        if (image.isEmpty() && !Bitnami.hasPrefixedVariable(environment)) {
            return Optional.empty();
        }
        environment.keySet().stream().filter(Bitnami::isOwn).forEach(used::add);
        return Optional.of(new Bitnami(environment, image.isEmpty() ? Path::of : image.get()::path, problems::add));
    }

    private static List<Value> values(List<Variable> variables) {
        return variables.stream().map(Value::of).toList();
    }

    private static GivenSettings layered(List<List<Value>> layers, List<Value> defaults) {
        GivenSettings settings = new GivenSettings();
        layers.forEach(settings::addLayer);
        defaults.forEach(settings::addDefault);
        return settings;
    }

    private List<List<Value>> withoutThoseOfClients(List<List<Value>> layers) {
        List<Value> ofClients = layers.stream()
                .flatMap(List::stream)
                .filter(value -> value.isFrom(Variables.KAFKA) && !value.isFrom(Variables.BITNAMI))
                .filter(value -> StrayVariables.isOfClient(value, given.properties()))
                .toList();
        ofClients.forEach(
                value -> warnings.add(value.origin() + " has no effect, because its value is meant for a client"));
        return layers.stream()
                .map(layer -> layer.stream()
                        .filter(value -> !ofClients.contains(value))
                        .toList())
                .toList();
    }

    private void addDefaults(Optional<Bitnami> bitnami, List<Value> ofConfig, boolean mayBeStray) {
        if (!mayBeStray) {
            addDefaults(new ZooKeeperVariables(environment).addresses(given.properties(), image.isPresent()));
            if (environment.containsKey(CreateTopicsVariable.TOPICS)) {
                addTopics();
            }
        }
        image.ifPresent(found -> addImageDefaults(found, bitnami.orElseThrow(), ofConfig));
        List<Variable> obeyed = variables.ofKafka().stream()
                .filter(variable -> !mayBeStray || !StrayVariables.isOfClient(Value.of(variable), given.properties()))
                .toList();
        addDefaults(Variables.defaultListeners(obeyed).stream().toList());
        bitnami.ifPresent(found -> {
            addDefaults(found.membership(given.properties()));
            addDefaults(found.security(given.properties()));
        });
    }

    /** Any other source of the setting overrides the variable, which the log then names as having no effect. */
    private void addTopics() {
        if (given.get(BrokerConfig.CREATE_TOPICS.name()).isEmpty()) {
            addDefaults(CreateTopicsVariable.of(environment));
            used.add(CreateTopicsVariable.SEPARATOR);
        }
    }

    private void addDefaults(List<Variable> defaults) {
        for (Variable variable : defaults) {
            used.add(variable.variable());
            given.addDefault(Value.of(variable));
        }
    }

    /**
     * They override the file of {@code --config}, which may have been written for a broker outside a container. A data directory
     * in that file stays if it is in another volume than the default.
     */
    private void addImageDefaults(Image container, Bitnami bitnami, List<Value> ofConfig) {
        Path data = container.dataDirectory();
        Map<String, String> defaults =
                new HashMap<>(Map.of(DATA_DIR, data.toString(), "broker.id", "1", "host", "0.0.0.0"));
        if (bitnami.allowsPlaintext()) {
            defaults.put(BrokerConfig.PROTECTED_MODE.name(), "false");
        }
        if (given.get("listeners")
                .filter(value -> !ofConfig.contains(value) && value.source() != ConfigSource.COMMAND_LINE)
                .isPresent()) {
            defaults.remove("host");
        }
        if (given.get(DATA_DIR)
                .flatMap(DataDirectoryChoice::path)
                .filter(own -> container.isInVolume(own) && !own.normalize().startsWith(data))
                .isPresent()) {
            defaults.remove(DATA_DIR);
        }
        defaults.forEach((setting, value) -> {
            if (given.get(setting)
                    .filter(own -> !ofConfig.contains(own) && !own.text().isBlank())
                    .isEmpty()) {
                given.addLayer(List.of(new Value(setting, value, ConfigSource.ENVIRONMENT, IMAGE_DEFAULT)));
            }
        });
    }

    private void check(boolean mayBeStray) {
        problems.addAll(variables.contradictions());
        problems.addAll(variables.mistakes(setting -> given.get(setting)
                .filter(value -> !value.origin().equals(IMAGE_DEFAULT))
                .isPresent()));
        boolean hasList = Stream.of(
                        "cluster.brokers", "controller.quorum.voters", "controller.quorum.bootstrap.servers")
                .anyMatch(setting -> !given.text(setting).isEmpty());
        if (!mayBeStray && !hasList) {
            requireSingleBroker();
        }
        if (image.isPresent() || (!mayBeStray && environment.keySet().stream().anyMatch(Variables::isOfOtherImage))) {
            problems.addAll(StartCommands.problems(environment, image));
        }
        if (image.isPresent() && !given.text("admin.password").isEmpty() && !hasLogins()) {
            problems.add(
                    "admin.password is set, but no listener has logins, so the broker would be open; add --secure or a"
                            + " listener with SASL, or remove the password");
        }
    }

    /** A certificate also is a login, if the broker has TLS and requires one. */
    private boolean hasLogins() {
        return given.text("authentication").equals("required")
                || !GivenListeners.of(given.properties()).withLogins().isEmpty()
                || (StrayVariables.hasTls(given.properties())
                        && given.values().stream()
                                .anyMatch(value -> value.name().endsWith("ssl.client.auth")
                                        && value.text().strip().equals("required")));
    }

    private void requireSingleBroker() {
        List<Variable> ofKafka = given.values().stream()
                .filter(value ->
                        value.isFrom(Variables.KAFKA) || (image.isPresent() && value.source() == ConfigSource.FILE))
                .map(value -> new Variable(value.origin(), value.name(), value.text()))
                .toList();
        try {
            new ZooKeeperVariables(environment).requireSingleBroker(ofKafka).ifPresent(warnings::add);
            used.addAll(ZooKeeperVariables.CONNECT);
        } catch (ConfigException e) {
            problems.add(e.getMessage());
        }
    }
}

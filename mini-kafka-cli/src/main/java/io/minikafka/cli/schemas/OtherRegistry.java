package io.minikafka.cli.schemas;

import static io.minikafka.common.formats.RegistryHttpClient.BASIC;
import static io.minikafka.common.formats.RegistryHttpClient.BEARER;
import static io.minikafka.common.formats.RegistryHttpClient.encoded;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.common.api.RegistryConfig;
import io.minikafka.common.api.RegistryReferences;
import io.minikafka.common.config.References;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.formats.OtherRegistries;
import io.minikafka.common.formats.RegistryHttpClient;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.SchemaMode;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import io.minikafka.common.text.UserText;
import io.minikafka.common.tls.TrustStore;
import java.io.IOException;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;
import picocli.CommandLine.Option;

/** The options that name a registry with Confluent's REST API, and the export of its schemas and settings. */
final class OtherRegistry {
    private static final String TRUSTED = "ssl.truststore.location";

    /** Higher than the limit of a mirror, because no broker shares this heap and scripts may read large registries. */
    private static final int MAX_RESPONSE_BYTES = 1 << 30;

    @Option(
            names = "--from",
            paramLabel = "URL",
            description =
                    "Reads the registry at this address, such as http://localhost:8081, and changes nothing there.")
    private String url;

    @Option(
            names = "--from-config",
            paramLabel = "FILE",
            description = "Properties file for the connection to that registry: " + BASIC + "=USER:PASSWORD or "
                    + BEARER + ", and " + TRUSTED + " for a certificate in PEM.")
    private Path configFile;

    @Option(
            names = "--skip-contexts",
            description = "Leaves out the subjects in contexts of that registry. Their records cannot be read here.")
    private boolean skipsContexts;

    private final Map<String, String> config = new HashMap<>();
    private final List<String> leftOut = new ArrayList<>(); // the configs that this registry does not have
    private String unseen = ""; // says which settings that registry could not list
    private RegistryHttpClient http; // set by read
    private String policy; // of the last successful response

    boolean isNamed() {
        if (url == null && configFile != null) {
            throw CliException.usage("--from-config needs --from", "");
        }
        if (url == null && skipsContexts) {
            throw CliException.usage("--skip-contexts needs --from", "");
        }
        return url != null;
    }

    /** @param topics their subjects are asked for if that registry cannot list the subjects that have only settings */
    Export read(CommonOptions common, PrintStream err, Supplier<List<String>> topics)
            throws IOException, GeneralSecurityException {
        if (!RegistryHttpClient.isAddress(url)) { // the text is not shown, since it may have a password
            throw CliException.usage(
                    "--from is not http://HOST:PORT or https://HOST:PORT, with or without a path",
                    "user and password belong in the file of --from-config");
        }
        if (configFile != null) {
            configure();
        }
        int timeoutMs = (int) Math.min(common.timeoutMs(), Integer.MAX_VALUE);
        http = new RegistryHttpClient(
                url, config, tls(), timeoutMs, Math.max(timeoutMs, RegistryHttpClient.TIMEOUT_MS), MAX_RESPONSE_BYTES);
        Export export = new Export(new ArrayList<>(), new TreeMap<>());
        try {
            List<String> subjects = get("/subjects?deleted=true", OtherRegistry::isNotFound)
                    .orElseThrow(() -> failure("/subjects", "it answers 404, so it is no schema registry"))
                    .strings("body");
            addSettings("", OtherRegistry::isNotFound, export);
            Optional<List<String>> configured = configuredSubjects();
            Set<String> withVersions = new HashSet<>(subjects);
            Set<String> listed = new LinkedHashSet<>(subjects);
            configured.ifPresent(listed::addAll);
            for (String subject : listed) {
                if (!isSkipped(subject, err)) {
                    if (withVersions.contains(subject)) {
                        addVersions(subject, subjects, export);
                    }
                    addSettings(subject, OtherRegistry::isNotFound, export);
                }
            }
            if (configured.isEmpty()) {
                addGuessedSettings(topics.get(), listed, export);
            }
        } catch (BrokerException e) {
            throw new CliException(ExitCode.FAILED, url + ": " + e.getMessage(), "", e);
        }
        return export;
    }

    private boolean isSkipped(String subject, PrintStream err) {
        if (!subject.startsWith(":.")) {
            return false;
        }
        if (!skipsContexts) {
            throw CliException.failed(
                    "subject " + subject
                            + " is in a context, whose ids mean other schemas here, so its records could be misread; nothing was changed",
                    "--skip-contexts goes on without such subjects");
        }
        err.println(
                SafeText.of("skipping " + subject + ": it is in a context of that registry, which has ids of its own"));
        return true;
    }

    /** Empty if that registry cannot list them. */
    private Optional<List<String>> configuredSubjects() {
        return get(OtherRegistries.CONFIGURED_SUBJECTS, OtherRegistries::declines)
                .map(answer -> answer.object("body"))
                .filter(body -> body.has("subjects"))
                .map(body -> body.strings("subjects"));
    }

    private void addGuessedSettings(List<String> topics, Set<String> listed, Export export) {
        OtherRegistries.subjectsOf(topics).stream()
                .filter(subject -> !listed.contains(subject))
                .forEach(subject -> addSettings(subject, OtherRegistries::declines, export));
        unseen = "that registry cannot list the subjects that have a config or a mode but no version, so their settings"
                + " are not copied"
                + (topics.isEmpty() ? "" : ", except for TOPIC-key and TOPIC-value of the topics here")
                + "; if it has any, set them with mini-kafka schemas set";
    }

    /** Names the settings that {@link #read} could not see, and those that cannot be copied. */
    void printLeftOut(PrintStream err) {
        if (!unseen.isEmpty()) {
            err.println(unseen);
        }
        leftOut.forEach(line -> err.println(SafeText.of(line)));
    }

    /** Fails if there are such configs. It is called when all else is done. */
    void requireWholeConfigs() {
        if (!leftOut.isEmpty()) {
            throw CliException.failed(
                    "that registry has configs that are not supported here, and only these are left out",
                    "check that no client depends on them before you change schema.registry.url");
        }
    }

    private void configure() throws IOException {
        Properties read = UserText.readSettings(configFile);
        for (String name : read.stringPropertyNames()) {
            if (!List.of(BASIC, BEARER, TRUSTED).contains(name)) {
                throw CliException.usage(
                        "--from-config: " + configFile + " has " + name,
                        "allowed: " + String.join(", ", BASIC, BEARER, TRUSTED));
            }
            config.put(name, read.getProperty(name).strip());
        }
        References.resolve(config);
        if (!config.getOrDefault(BEARER, "").matches("\\p{Graph}*")) {
            throw CliException.usage("--from-config: " + BEARER + " has a character that is not visible ASCII", "");
        }
    }

    private Optional<SSLSocketFactory> tls() throws IOException, GeneralSecurityException {
        if (!config.containsKey(TRUSTED)) {
            return Optional.empty();
        }
        return Optional.of(new TrustStore(Path.of(config.get(TRUSTED)), TrustStore.PEM, "").sockets());
    }

    private void addVersions(String subject, List<String> subjects, Export export) {
        String path = "/subjects/" + encoded(subject) + "/versions";
        List<Integer> live = get(path, OtherRegistry::isNotFound)
                .map(answer -> answer.int32s("body"))
                .orElse(List.of());
        for (int number : require(path + "?deleted=true").int32s("body")) {
            JsonObject version = require(path + "/" + number + "?deleted=true").object("body");
            SchemaVersion read = Export.version(version);
            export.versions()
                    .add(new SchemaVersion(
                                    read.subject,
                                    read.version,
                                    read.id,
                                    read.guid,
                                    !live.contains(number),
                                    RegistryReferences.withoutDefaultContext(read.schema, subjects))
                            .withDeclaredIndexes(OtherRegistries.hasDeclaredIndexes(version, policy)));
        }
    }

    private void addSettings(String subject, IntPredicate isAbsent, Export export) {
        String of = subject.isEmpty() ? "" : "/" + encoded(subject) + "?defaultToGlobal=false";
        JsonObject theirs = get("/config" + of, isAbsent)
                .map(answer -> answer.object("body"))
                .orElse(JsonObject.EMPTY);
        RegistryConfig.unsupported(theirs)
                .forEach(name -> leftOut.add("the config " + name + " of "
                        + (subject.isEmpty() ? "the registry" : "subject " + subject) + " is not copied"));
        SubjectSettings own = RegistryConfig.settings(theirs)
                .or(new SubjectSettings(
                        Optional.empty(),
                        get("/mode" + of, isAbsent)
                                .map(answer -> answer.object("body"))
                                .filter(body -> body.has("mode"))
                                .map(body -> body.string("mode").equals("READONLY_OVERRIDE")
                                        ? SchemaMode.READONLY
                                        : body.oneOf("mode", SchemaMode.class))));
        if (!own.equals(SubjectSettings.NONE)) {
            export.settings().put(subject, own);
        }
    }

    private static boolean isNotFound(int status) {
        return status == HttpURLConnection.HTTP_NOT_FOUND;
    }

    private JsonObject require(String path) {
        return get(path, OtherRegistry::isNotFound)
                .orElseThrow(() -> failure(path, "it answers 404, although it has listed this"));
    }

    /** Returns the answer, which may be an array, as the field {@code body}; empty for a status that {@code isAbsent} accepts. */
    private Optional<JsonObject> get(String path, IntPredicate isAbsent) {
        try {
            Optional<RegistryHttpClient.Response> response = http.get(path, isAbsent);
            if (response.isEmpty()) {
                return Optional.empty();
            }
            policy = response.get().policy;
            String text = UserText.decode("the answer", response.get().body); // removes a byte order mark
            return Optional.of(
                    Json.readTrustedObject(path, RegistryHttpClient.asObject(text.getBytes(StandardCharsets.UTF_8))));
        } catch (RegistryHttpClient.ResponseException e) {
            throw failure(path, e.getMessage() + (e.needsLogin() ? "; --from-config names a file with a login" : ""));
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.UNREACHABLE, "cannot read " + path + " of " + url + ": " + e.getMessage(), "", e);
        }
    }

    private CliException failure(String path, String reason) {
        return CliException.failed("cannot read " + path + " of " + url + ": " + reason, "");
    }
}

package io.minikafka.broker.feature.mirror;

import static io.minikafka.common.formats.RegistryHttpClient.BASIC;
import static io.minikafka.common.formats.RegistryHttpClient.BEARER;
import static io.minikafka.common.formats.RegistryHttpClient.encoded;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.formats.OtherRegistries;
import io.minikafka.common.formats.RegistryHttpClient;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.tls.TrustStore;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocketFactory;

/**
 * Reads the schema registry of a mirror's source, with the settings in the source config. No message repeats what the server has
 * sent, since the address may be that of any server that the broker can reach.
 *
 * <p>Threads: one, which waits for the network.
 */
final class SourceRegistry {

    private static final int MAX_RESPONSE_BYTES = 4 << 20;
    private static final String PREFIX = "schema.registry.";
    private static final String TRUSTED = "ssl.truststore.certificates";

    /** Only the first three settings are used. The others are accepted because they repeat what those and the address imply. */
    private static final List<String> KNOWN = List.of(
            BASIC,
            BEARER,
            TRUSTED,
            "url",
            "basic.auth.credentials.source",
            "bearer.auth.credentials.source",
            "ssl.truststore.type");

    private final String url;
    private final Map<String, String> config = new TreeMap<>(); // without the prefix
    private final RegistryHttpClient http;
    private String policy; // of the last successful response

    /** @throws BrokerException if the address or a setting is wrong */
    SourceRegistry(String url, Map<String, String> sourceConfig) {
        if (!RegistryHttpClient.isAddress(url)) { // it is not shown, since it may have a password
            throw wrong(
                    "the schema registry's address is not http://HOST:PORT or https://HOST:PORT, with or without a path;"
                            + " user and password belong in the source config, as " + BASIC);
        }
        this.url = url.replaceFirst("/+$", "");
        new TreeMap<>(sourceConfig).forEach((name, value) -> { // a name with the prefix comes later, and wins
            if (name.startsWith(PREFIX) || name.startsWith("basic.auth.")) {
                config.put(name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name, value.strip());
            }
        });
        if (!config.getOrDefault(BEARER, "").matches("\\p{Graph}*")) {
            throw wrong(PREFIX + BEARER + " has a character that is not visible ASCII");
        }
        Optional<SSLSocketFactory> tls =
                Optional.ofNullable(config.get(TRUSTED)).map(SourceRegistry::trusting);
        http = new RegistryHttpClient(
                url, config, tls, RegistryHttpClient.TIMEOUT_MS, RegistryHttpClient.TIMEOUT_MS, MAX_RESPONSE_BYTES);
    }

    /** The names of the settings that have no effect. */
    List<String> unknownSettings() {
        return config.keySet().stream().filter(name -> !KNOWN.contains(name)).toList();
    }

    /** Lists all subjects, including the soft-deleted ones. */
    List<String> subjects() {
        return get("/subjects?deleted=true", answer -> answer.strings("body"))
                .orElseThrow(() -> failure("/subjects", "it answers 404, so it is no schema registry"));
    }

    List<Integer> versions(String subject, boolean withDeleted) {
        return get(
                        "/subjects/" + encoded(subject) + "/versions?deleted=" + withDeleted,
                        answer -> answer.int32s("body"))
                .orElse(List.of());
    }

    /** Reads one version, and adds the field {@code declaredIndexes} if the registry does not send it. */
    Optional<JsonObject> version(String subject, int number) {
        return get(
                        "/subjects/" + encoded(subject) + "/versions/" + number + "?deleted=true",
                        answer -> answer.object("body"))
                .map(version -> version.with("declaredIndexes", OtherRegistries.hasDeclaredIndexes(version, policy)));
    }

    /** The subjects that have settings, also those without a version. Empty if the registry cannot list them. */
    Optional<List<String>> configuredSubjects() {
        return get(
                        OtherRegistries.CONFIGURED_SUBJECTS,
                        OtherRegistries::declines,
                        answer -> Optional.of(answer.object("body"))
                                .filter(body -> body.has("subjects"))
                                .map(body -> body.strings("subjects")))
                .flatMap(names -> names);
    }

    /** The settings of a subject, or the global ones for the empty name. */
    Optional<JsonObject> settings(String subject) {
        return get(configPath(subject), answer -> answer.object("body"));
    }

    /** The settings of a subject that the registry has not listed, so that the login may have no permission for it. */
    Optional<JsonObject> guessedSettings(String subject) {
        return get(configPath(subject), OtherRegistries::declines, answer -> answer.object("body"));
    }

    private static String configPath(String subject) {
        return subject.isEmpty() ? "/config" : "/config/" + encoded(subject) + "?defaultToGlobal=false";
    }

    /** Empty for a 404. */
    private <T> Optional<T> get(String path, Function<JsonObject, T> reader) {
        return get(path, status -> status == HttpURLConnection.HTTP_NOT_FOUND, reader);
    }

    /** The response, which may be an array, is the field {@code body} of what is read. */
    private <T> Optional<T> get(String path, IntPredicate isAbsent, Function<JsonObject, T> reader) {
        byte[] json;
        try {
            Optional<RegistryHttpClient.Response> response = http.get(path, isAbsent);
            if (response.isEmpty()) {
                return Optional.empty();
            }
            policy = response.get().policy;
            json = response.get().body;
        } catch (RegistryHttpClient.ResponseException e) {
            throw failure(path, e.getMessage() + remedy(e));
        } catch (SSLHandshakeException e) {
            throw failure(
                    path,
                    e.getMessage() + "; to trust its certificate, set " + PREFIX
                            + "ssl.truststore.location in the file of mini-kafka mirror create --source-config, or "
                            + PREFIX + TRUSTED
                            + " in the source config of a request");
        } catch (IOException | IllegalArgumentException e) {
            throw failure(path, e + "; check the address, and whether it begins with http or https");
        }
        try {
            return Optional.of(reader.apply(Json.readObject(path, RegistryHttpClient.asObject(json))));
        } catch (BrokerException e) {
            throw failure(path, "the response is not that of a schema registry");
        }
    }

    private static String remedy(RegistryHttpClient.ResponseException failure) {
        if (failure.needsLogin()) {
            return "; the source config needs a login that may read it: " + BASIC + "=USER:PASSWORD, or " + PREFIX
                    + BEARER;
        }
        return failure.status / 100 == 3 ? "; redirects are not followed, so name the registry's own address" : "";
    }

    private static SSLSocketFactory trusting(String pem) {
        try {
            return TrustStore.inline(PREFIX + TRUSTED, pem).sockets();
        } catch (IOException | GeneralSecurityException e) {
            throw wrong(PREFIX + TRUSTED + " cannot be read; allowed: certificates in PEM");
        }
    }

    private BrokerException failure(String path, String reason) {
        return wrong("cannot read " + path + " of the schema registry " + url + ": " + reason);
    }

    private static BrokerException wrong(String message) {
        return BrokerException.ofElement(ErrorCode.INVALID_CONFIG, message);
    }
}

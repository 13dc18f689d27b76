package io.minikafka.broker.feature.schema.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.minikafka.broker.http.HttpAnswer;
import io.minikafka.broker.http.HttpCall;
import io.minikafka.broker.http.HttpRefusal;
import io.minikafka.common.api.RegistryConfig;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonBody;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaMode;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads path, query and body of a request to the registry. What is wrong with them is an {@link HttpRefusal} with the registry's
 * code. {@link RegistryFields} says which parameters and fields a request may have.
 */
final class RegistryRequest {
    /** The allowed content types. A page of another site can send none of them without a CORS preflight. */
    static final List<String> TYPES = List.of(
            RegistryApi.CONTENT_TYPE,
            "application/vnd.schemaregistry+json",
            HttpAnswer.JSON,
            "application/octet-stream");

    private static final String DEFAULT_CONTEXT = ":.:";

    /** Python's client spells these parameters differently. */
    private static final Map<String, String> PYTHON_NAMES =
            Map.of("deleted_only", "deletedOnly", "reference_format", "referenceFormat");

    private static final List<SchemaOption> IN_QUERY = List.of(
            SchemaOption.NORMALIZE,
            SchemaOption.DELETED,
            SchemaOption.DELETED_ONLY,
            SchemaOption.LATEST_ONLY,
            SchemaOption.PERMANENT,
            SchemaOption.FORCE);

    /** What a route does to the registry. The HTTP method does not tell, because lookups and compatibility checks use POST. */
    enum Effect {
        READS,
        CHANGES
    }

    private final HttpCall call;
    private final Effect effect;
    private final List<String> pattern;
    private final List<String> path;
    private final Map<String, List<String>> query = new LinkedHashMap<>();
    private JsonObject body; // null until it is read

    /** @param parameters those that the route reads */
    RegistryRequest(HttpCall call, Effect effect, List<String> pattern, List<String> path, List<String> parameters) {
        this.call = call;
        this.effect = effect;
        this.pattern = pattern;
        this.path = path;
        call.query()
                .forEach((name, values) -> query.computeIfAbsent(usualName(name), first -> new ArrayList<>())
                        .addAll(values));
        if (effect == Effect.READS) {
            query.keySet().removeIf(name -> !RegistryFields.isKnown(name, parameters));
        }
        RegistryFields.checkQuery(query, parameters);
    }

    /** In the list of subjects, Python's client calls the prefix {@code subject}. */
    private String usualName(String name) {
        return name.equals("subject") && pattern.equals(List.of("subjects"))
                ? "subjectPrefix"
                : PYTHON_NAMES.getOrDefault(name, name);
    }

    /** Splits a path before it decodes it, so that a subject may have slashes. A slash at the end does not count. */
    static List<String> segments(String rawPath) {
        String inner = rawPath.replaceAll("^/|/$", "");
        return Stream.of(inner.split("/", -1)).map(RegistryRequest::decoded).toList();
    }

    private static String decoded(String segment) {
        try {
            byte[] bytes =
                    URLDecoder.decode(segment.replace("+", "%2B"), ISO_8859_1).getBytes(ISO_8859_1);
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (IllegalArgumentException | CharacterCodingException e) {
            throw wrong(400, "a part of the path", segment, "UTF-8 with percent-encoding");
        }
    }

    Optional<String> variable(String name) {
        int place = pattern.indexOf("{" + name + "}");
        return place < 0 ? Optional.empty() : Optional.of(path.get(place));
    }

    /** Empty if the path names none. */
    String subject() {
        return variable("subject").orElse("");
    }

    /** Whether the path names no subject, or only the default context. */
    boolean isGlobal() {
        return subject().isEmpty() || subject().equals(DEFAULT_CONTEXT);
    }

    /**
     * The subject in which a schema is looked for. Beside an id, the parameter {@code subject} only names a context. The ids of another
     * context would mean other schemas, so they are found only if a subject with that literal name has them.
     */
    String scope() {
        return variable("subject")
                .or(() ->
                        parameter("subject").filter(name -> name.startsWith(":.") && !name.startsWith(DEFAULT_CONTEXT)))
                .orElse("");
    }

    /** {@link SchemaVersion#ALL} if the path names none. */
    int version() {
        return variable("version")
                .map(text -> text.equalsIgnoreCase("latest") || text.equals("-1")
                        ? SchemaVersion.LATEST
                        : integer(text)
                                .filter(number -> number > 0)
                                .orElseThrow(() -> wrong(
                                        42202, "the version", text, "1 to " + Integer.MAX_VALUE + ", latest or -1")))
                .orElse(SchemaVersion.ALL);
    }

    OptionalInt id() {
        return variable("id")
                .map(text -> OptionalInt.of(
                        integer(text).orElseThrow(() -> wrong(40403, "the id", text, "the number of a schema"))))
                .orElse(OptionalInt.empty());
    }

    Optional<String> parameter(String name) {
        return query.getOrDefault(name, List.of()).stream().findFirst().filter(value -> !value.isEmpty());
    }

    /** Reads a boolean parameter and ignores its case, because Python's client sends {@code True}. */
    boolean flag(String name) {
        String text = parameter(name).orElse("false");
        if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
            throw wrong(400, "the parameter " + name, text, "true or false");
        }
        return text.equalsIgnoreCase("true");
    }

    /** Clients send -1 for "none". */
    int number(String name, int absent) {
        return parameter(name)
                .map(text -> integer(text).orElseThrow(() -> wrong(400, "the parameter " + name, text, "an integer")))
                .filter(number -> number >= 0)
                .orElse(absent);
    }

    /**
     * Returns the prefix without a context. UIs put the default context or a wildcard before it, and this registry has only the
     * default context.
     */
    String subjectPrefix() {
        return parameter("subjectPrefix").orElse("").replaceFirst("^:[*.]:", "");
    }

    /** The options in the query, and {@code more}. */
    SchemaOption[] options(SchemaOption... more) {
        List<SchemaOption> options = new ArrayList<>(List.of(more));
        IN_QUERY.stream().filter(option -> flag(option.wireName())).forEach(options::add);
        Stream.of(SchemaOption.SERIALIZED, SchemaOption.RESOLVED)
                .filter(format ->
                        format.wireName().equalsIgnoreCase(parameter("format").orElse("")))
                .forEach(options::add);
        return options.toArray(SchemaOption[]::new);
    }

    /**
     * The options of a request that has a schema. Two of Confluent's clients ignore {@code normalize} in the message indexes that they write: with
     * the descriptor of its class, Python's always counts the entries of maps, and JavaScript's never does.
     */
    SchemaOption[] optionsOfSchema() {
        List<SchemaOption> options = new ArrayList<>(List.of(options()));
        String client = call.header("Confluent-Client-Version").orElse("");
        Schema schema = schema();
        if (!refusedAs(42201, () -> body().bool("declaredIndexes", true))) {
            options.add(SchemaOption.OLD_INDEXES); // an import sends a response of ours back
        }
        if (schema.type == SchemaType.PROTOBUF && schema.text.matches("[A-Za-z0-9+/=]++")) {
            if (client.startsWith("python/")) {
                options.remove(SchemaOption.NORMALIZE);
            } else if (client.startsWith("javascript/")) {
                options.add(SchemaOption.NORMALIZE);
            }
        }
        return options.toArray(SchemaOption[]::new);
    }

    Schema schema() {
        return refusedAs(42201, () -> {
            RegistryFields.checkNoContract(body());
            if (effect == Effect.CHANGES) {
                RegistryFields.checkSchema(body());
            }
            return Schema.read(body());
        });
    }

    /** A number in the body. Clients send one below {@code min} for "none". */
    OptionalInt field(String name, int min) {
        int value = refusedAs(42201, () -> body().int32(name, Integer.MIN_VALUE, Integer.MAX_VALUE, -1));
        return value < min ? OptionalInt.empty() : OptionalInt.of(value);
    }

    SubjectSettings config() {
        return refusedAs(42203, () -> {
            RegistryFields.checkConfig(body());
            if (!body().names().iterator().hasNext()) {
                throw body().wrong("compatibility", "a level of compatibility");
            }
            return RegistryConfig.settings(body());
        });
    }

    /** As in Confluent's registry, a setting that is null in a config is removed. */
    SchemaOption[] optionsOfConfig() {
        List<SchemaOption> resets = new ArrayList<>();
        if (body().contains("compatibility") && !body().has("compatibility")) {
            resets.add(SchemaOption.RESET_COMPATIBILITY);
        }
        if (body().contains("normalize") && !body().has("normalize")) {
            resets.add(SchemaOption.RESET_NORMALIZE);
        }
        if (body().contains("compatibilityPolicy") && body().isBlank("compatibilityPolicy")) {
            resets.add(SchemaOption.RESET_POLICY);
        }
        return options(resets.toArray(SchemaOption[]::new));
    }

    SchemaMode mode() {
        RegistryFields.checkMode(body());
        return refusedAs(42204, () -> body().oneOf("mode", SchemaMode.class));
    }

    private JsonObject body() {
        if (body == null) {
            body = refusedAs(400, () -> Json.readObject("body", JsonBody.utf8(call.body())));
        }
        return body;
    }

    private static <T> T refusedAs(int code, Supplier<T> reading) {
        try {
            return reading.get();
        } catch (BrokerException e) {
            throw HttpRefusal.ofCode(code, e.getMessage());
        }
    }

    private static Optional<Integer> integer(String text) {
        try {
            return Optional.of(Integer.parseInt(text));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static HttpRefusal wrong(int code, String what, String value, String allowed) {
        return HttpRefusal.ofCode(code, what + " is \"" + HttpRefusal.shortened(value) + "\"; allowed: " + allowed);
    }
}

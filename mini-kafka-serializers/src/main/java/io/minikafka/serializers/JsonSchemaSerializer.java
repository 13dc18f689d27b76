package io.minikafka.serializers;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.regex.RegularExpression;
import io.minikafka.common.formats.BreadthFirstSearch;
import io.minikafka.common.formats.EcmaPattern;
import io.minikafka.common.formats.JsonMappers;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.formats.Steps;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.serialization.SchemaSettings;
import io.minikafka.common.serialization.SerializationException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes JSON with Jackson, and refuses data that does not satisfy its JSON Schema. That is the setting {@code json.schema}, or else the
 * latest version of the subject. A {@code $ref} is never read from the network or from a file.
 */
public final class JsonSchemaSerializer<T> extends SchemaSerializer<T> {
    private static final int MAX_REASONS = 5;
    private static final SchemaRegistryConfig CONFIG = SchemaRegistryConfig.builder()
            .regularExpressionFactory(JsonSchemaSerializer::compile)
            .build();

    private final ObjectMapper mapper;

    /** Needs {@link #configure}, which a producer calls if its settings name this class. */
    public JsonSchemaSerializer() {
        this(JsonMappers.create());
    }

    /** @param mapper must not be reconfigured afterwards */
    public JsonSchemaSerializer(ObjectMapper mapper) {
        this.mapper = mapper;
    }

    @Override
    Object schemaOf(T data) {
        return SchemaType.JSON; // one for each topic
    }

    @Override
    byte[] encode(T data) throws IOException {
        String json = mapper.writeValueAsString(data);
        byte[] encoded = json.getBytes(StandardCharsets.UTF_8);
        if (!json.equals(new String(encoded, StandardCharsets.UTF_8))) {
            throw new SerializationException("a text has half of a surrogate pair, which UTF-8 cannot encode");
        }
        return encoded;
    }

    @Override
    Writer writer(Registry registry, String subject, T first) {
        String text = registry.setting(SchemaSettings.JSON_SCHEMA);
        boolean latest = text.isEmpty() || registry.setting(SchemaSettings.USE_LATEST_VERSION);
        SchemaVersion version = latest
                ? registry.latest(subject, SchemaType.JSON)
                : registry.versionOf(subject, new io.minikafka.common.schema.Schema(SchemaType.JSON, text));
        Schema schema =
                parse(version.schema.text.isEmpty() ? text : version.schema.text, registry.referencedTexts(version));
        return encoded -> {
            String json = new String(encoded, StandardCharsets.UTF_8);
            String reasons = schema.validate(json, InputFormat.JSON).stream()
                    .limit(MAX_REASONS)
                    .map(String::valueOf)
                    .collect(Collectors.joining("; "));
            if (!reasons.isEmpty()) {
                throw new SerializationException("it does not satisfy schema " + version + ": " + reasons);
            }
            return WireFormat.write(version.id, encoded);
        };
    }

    private static RegularExpression compile(String regex) {
        Pattern pattern = Pattern.compile(EcmaPattern.toJava(regex));
        return text -> {
            try {
                return pattern.matcher(text).find();
            } catch (StackOverflowError e) { // a group that repeats about a thousand times
                return BreadthFirstSearch.finds(pattern.pattern(), text, new Steps(Integer.MAX_VALUE));
            }
        };
    }

    private static Schema parse(String text, Map<String, String> references) {
        Function<String, String> find = address -> references.entrySet().stream()
                .filter(named -> address.equals(named.getKey()) || address.endsWith("/" + named.getKey()))
                .max(Comparator.comparingInt(named -> named.getKey().length()))
                .map(Map.Entry::getValue)
                .orElse(null);
        return SchemaRegistry.withDefaultDialect(
                        SpecificationVersion.DRAFT_7,
                        builder -> builder.schemas(find)
                                .schemaRegistryConfig(CONFIG)
                                .schemaLoader(loader -> loader.allow(address -> find.apply(address.toString()) != null
                                        || address.toString().matches("https?://json-schema\\.org/draft[-/].*"))))
                .getSchema(text, InputFormat.JSON);
    }
}

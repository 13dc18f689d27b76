package io.minikafka.broker.schema;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.Schema;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The record names that {@code TopicRecordNameStrategy} can take from a schema. Finding them needs no library of a format.
 *
 * @param name the full name of an Avro type, the title of a JSON Schema, or the package of a Protobuf file with a dot; empty for none
 * @param messages the simple names of a Protobuf file's messages, each between spaces, which takes less heap than a set
 */
record SchemaHint(String name, String messages) {
    /** An import keeps a Protobuf descriptor in base64, where we do not see the names. So it may have any. */
    private static final SchemaHint DESCRIPTOR = new SchemaHint("", "*");

    private static final Pattern BASE64 = Pattern.compile("[\\w+/=\\s-]++");
    private static final Pattern COMMENT_OR_STRING =
            Pattern.compile("(?s)//[^\\n]*+|/\\*.*?\\*/|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)*+'");
    private static final Pattern PACKAGE = Pattern.compile("\\bpackage\\s++([\\w.\\s-]++);");
    private static final Pattern MESSAGE = Pattern.compile("\\bmessage\\s++(\\w++)\\s*+\\{");
    private static final Set<String> NAMING_FIELDS = Set.of("title", "name", "namespace", "type");
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS) // as Avro's parser does
            .build();

    static SchemaHint of(Schema schema) {
        if (schema.type == SchemaType.PROTOBUF) {
            if (BASE64.matcher(schema.text).matches()) {
                return DESCRIPTOR;
            }
            String code = COMMENT_OR_STRING.matcher(schema.text).replaceAll(" ");
            Matcher inPackage = PACKAGE.matcher(code);
            return new SchemaHint(
                    inPackage.find() ? inPackage.group(1).replaceAll("\\s", "") + "." : "",
                    MESSAGE.matcher(code)
                            .results()
                            .map(found -> found.group(1))
                            .collect(Collectors.joining(" ", " ", " ")));
        }
        Map<String, String> fields = namingFields(schema.text);
        return new SchemaHint(schema.type == SchemaType.JSON ? fields.getOrDefault("title", "") : avroName(fields), "");
    }

    /** Returns the start of the subject, if a hyphen and a record name of the schema follow it. */
    Optional<String> beforeRecordName(String subject) {
        if (messages.isEmpty()) {
            return !name.isEmpty() && subject.endsWith("-" + name)
                    ? Optional.of(subject.substring(0, subject.length() - name.length() - 1))
                    : Optional.empty();
        }
        int hyphen = subject.lastIndexOf("-" + name); // an imported file may have hyphens in its package
        boolean namesMessage = hyphen >= 0
                && Arrays.stream(subject.substring(hyphen + 1 + name.length()).split("\\.", -1))
                        .allMatch(message ->
                                equals(DESCRIPTOR) ? !message.equals("proto") : messages.contains(" " + message + " "));
        return namesMessage ? Optional.of(subject.substring(0, hyphen)) : Optional.empty();
    }

    private static String avroName(Map<String, String> fields) {
        String name = fields.getOrDefault("name", fields.getOrDefault("type", ""));
        String namespace = fields.getOrDefault("namespace", "");
        return name.contains(".") || namespace.isEmpty() ? name : namespace + "." + name;
    }

    /** An Avro schema that is just a string has that string as its type. */
    private static Map<String, String> namingFields(String json) {
        try (JsonParser parser = JSON.createParser(json)) {
            if (parser.nextToken() == JsonToken.VALUE_STRING) {
                return Map.of("type", parser.getText());
            }
            Map<String, String> fields = new HashMap<>();
            for (String field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
                if (parser.nextToken() == JsonToken.VALUE_STRING && NAMING_FIELDS.contains(field)) {
                    fields.put(field, parser.getText());
                }
                parser.skipChildren();
            }
            return fields;
        } catch (IOException e) {
            return Map.of(); // no serializer has taken a name from such a text
        }
    }
}

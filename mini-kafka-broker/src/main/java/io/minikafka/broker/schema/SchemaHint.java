package io.minikafka.broker.schema;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.Schema;
import java.io.IOException;
import java.util.regex.Pattern;

/**
 * What a schema tells about the name of its subject, where that name alone is ambiguous. Finding it needs no library of a format.
 *
 * @param title that of a JSON Schema if it contains a hyphen, which no name of Avro or Protobuf does; otherwise empty
 * @param canBeImport whether a subject that ends with {@code .proto} is named after a file, and not after a record {@code proto}
 */
record SchemaHint(String title, boolean canBeImport) {
    /** For a subject without versions. */
    static final SchemaHint UNKNOWN = new SchemaHint("", true);

    private static final SchemaHint NO_IMPORT = new SchemaHint("", false);
    private static final Pattern MESSAGE_PROTO = Pattern.compile("\\bmessage\\s++proto\\s*+[{/]");
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    static SchemaHint of(Schema schema) {
        if (schema.type == SchemaType.PROTOBUF) {
            return MESSAGE_PROTO.matcher(schema.text).find() ? NO_IMPORT : UNKNOWN;
        }
        String title = schema.type == SchemaType.JSON ? titleOf(schema.text) : "";
        return title.contains("-") && title.length() < Subjects.MAX_NAME_BYTES
                ? new SchemaHint(title, false)
                : NO_IMPORT;
    }

    private static String titleOf(String json) {
        try (JsonParser parser = JSON.createParser(json)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return "";
            }
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                if (parser.nextToken() == JsonToken.VALUE_STRING && name.equals("title")) {
                    return parser.getText();
                }
                parser.skipChildren();
            }
            return "";
        } catch (IOException e) {
            return ""; // no serializer has taken a title from such a text
        }
    }
}

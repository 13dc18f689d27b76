package io.minikafka.cli.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.filter.FilteringParserDelegate;
import com.fasterxml.jackson.core.filter.JsonPointerBasedFilter;
import com.fasterxml.jackson.core.filter.TokenFilter;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** One field of a key or value in JSON. A string has no quotes, and all else is as it was written. What is not JSON has no fields. */
final class JsonField {
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private final TokenFilter path;

    JsonField(FieldPath field) {
        this.path = new JsonPointerBasedFilter(field.steps().stream()
                .map(step -> "/" + step.name().replace("~", "~0").replace("/", "~1"))
                .collect(Collectors.joining()));
    }

    /** Empty if there is no such field. */
    Optional<Cell> in(String json) {
        try (JsonParser all = FACTORY.createParser(json.toCharArray())) {
            JsonToken token =
                    new FilteringParserDelegate(all, path, TokenFilter.Inclusion.ONLY_INCLUDE_ALL, false).nextToken();
            return token == null ? Optional.empty() : Optional.of(current(all, json));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The top-level fields in their order. Empty unless the text is one object. */
    static Optional<Map<String, Cell>> allIn(String json) {
        try (JsonParser parser = FACTORY.createParser(json.toCharArray())) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return Optional.empty();
            }
            Map<String, Cell> fields = new LinkedHashMap<>();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                fields.put(name, current(parser, json));
            }
            return parser.nextToken() == null ? Optional.of(fields) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Cell current(JsonParser parser, String json) throws IOException {
        int start = (int) parser.currentTokenLocation().getCharOffset();
        return switch (parser.currentToken()) {
            case VALUE_NULL -> Cell.NONE;
            case VALUE_STRING -> Cell.ofText(parser.getText());
            case START_OBJECT, START_ARRAY ->
                Cell.ofText(json.substring(
                        start, (int) parser.skipChildren().currentLocation().getCharOffset()));
            default -> Cell.ofLiteral(parser.getText());
        };
    }
}

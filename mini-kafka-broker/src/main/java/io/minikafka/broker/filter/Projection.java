package io.minikafka.broker.filter;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The fields of a JSON value that a condition reads, as a tree. Only they become objects; the parser skips the others. The elements
 * of an array have the projection of the array.
 */
final class Projection {
    private static final int MAX_DEPTH = 128;

    /** A value that is kept takes up to a hundred bytes of the heap. */
    private static final int KEPT_STEPS = 10;

    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxNameLength(1024) // the factory remembers some thousand names
                    .build())
            .build();

    private final Map<String, Projection> fields = new HashMap<>();
    private boolean keepsAll;

    Projection field(String name) {
        return fields.computeIfAbsent(name, absent -> new Projection());
    }

    void keepAll() {
        keepsAll = true;
    }

    /** Returns one of the {@link Values}; null if the bytes are not one JSON value. */
    Object read(byte[] json, Candidate record) {
        try (JsonParser in = JSON.createParser(json)) {
            Object value = in.nextToken() == null ? null : read(in, record);
            return in.nextToken() == null ? value : null;
        } catch (StreamConstraintsException e) {
            throw new Candidate.TooMuchWork();
        } catch (IOException | NumberFormatException e) {
            return null;
        }
    }

    private Object read(JsonParser in, Candidate record) throws IOException {
        record.work(KEPT_STEPS);
        return switch (in.currentToken()) {
            case START_OBJECT -> readObject(in, record);
            case START_ARRAY -> {
                List<Object> elements = new ArrayList<>();
                while (in.nextToken() != JsonToken.END_ARRAY) {
                    elements.add(read(in, record));
                }
                yield elements;
            }
            case VALUE_STRING -> in.getText();
            case VALUE_NUMBER_INT ->
                in.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                        ? in.getDecimalValue()
                        : (Object) in.getLongValue();
            case VALUE_NUMBER_FLOAT -> in.getDecimalValue();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            default -> Values.NULL;
        };
    }

    private Map<String, Object> readObject(JsonParser in, Candidate record) throws IOException {
        Map<String, Object> object = new HashMap<>();
        for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
            Projection field = keepsAll ? this : fields.get(name);
            in.nextToken();
            if (field == null) {
                in.skipChildren();
            } else {
                object.put(name, field.read(in, record));
            }
        }
        return object;
    }
}

package io.minikafka.common.rpc;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.buffer.ByteBuf;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * JSON as the protocol and our small files use it, on Jackson's streaming core alone: no reflection, so that a broker
 * starts without it. Thread-safe.
 */
public final class Json {
    /** Deeper than any message; a hostile one is refused before the stack feels it. */
    static final int MAX_DEPTH = 64;

    /** What one text may hold in values, so that 4 MiB of tiny ones do not become a heap full of objects. */
    static final int MAX_VALUES = 1_000_000;

    /** What all lists of one request may hold. Each element costs the broker many times its bytes, and needs an answer. */
    static final int MAX_ELEMENTS = 100_000;

    /** Where thousands of names have the same hash, Jackson's table of them takes seconds. So longer texts are read without it. */
    private static final int MAX_BYTES_WITH_TABLE = 64 << 10;

    private static final JsonFactory WITHOUT_TABLE =
            factory().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build();

    private static volatile JsonFactory withTable = factory().build(); // which all clients share

    private Json() {}

    private static JsonFactoryBuilder factory() {
        return (JsonFactoryBuilder) JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        .maxStringLength(Integer.MAX_VALUE) // the frame bounds it
                        .build())
                .disable(JsonFactory.Feature.CHARSET_DETECTION); // UTF-8 is the contract
    }

    /** Something that writes itself as one JSON value. */
    @FunctionalInterface
    public interface Writer {
        void writeTo(JsonGenerator out) throws IOException;
    }

    /** Something that writes itself as one JSON object. */
    public interface ObjectWriter extends Writer {
        /** Writes the fields of the object, without the braces. */
        void writeFields(JsonGenerator out) throws IOException;

        @Override
        default void writeTo(JsonGenerator out) throws IOException {
            out.writeStartObject();
            writeFields(out);
            out.writeEndObject();
        }
    }

    /** Writes the fields of a value into an object that is open. */
    @FunctionalInterface
    public interface Fields<T> {
        void write(JsonGenerator out, T value) throws IOException;
    }

    /**
     * Reads one JSON object. {@code name} is how messages call it.
     *
     * @throws BrokerException {@link ErrorCode#PARSE_ERROR} where the text is not one JSON value,
     *     {@link ErrorCode#INVALID_REQUEST} where it is something else than an object
     */
    public static JsonObject readObject(String name, InputStream utf8) {
        return object(name, read(utf8, MAX_VALUES, Integer.MAX_VALUE));
    }

    /** The same from an array. */
    public static JsonObject readObject(String name, byte[] utf8) {
        return readObject(name, new ByteArrayInputStream(utf8));
    }

    /** The same for a request. A list for which {@link #MAX_ELEMENTS} leave no room is refused when somebody reads it. */
    static JsonObject readRequest(InputStream utf8) {
        return object("request", read(utf8, MAX_VALUES, MAX_ELEMENTS));
    }

    /** The same for text that a broker has written, which may have any number of values. */
    public static JsonObject readTrustedObject(String name, InputStream utf8) {
        return object(name, read(utf8, Integer.MAX_VALUE, Integer.MAX_VALUE));
    }

    /** The same for one object of a longer text. It begins at the parser's current token, and leaves the parser at its last one. */
    public static JsonObject readTrustedObject(String name, JsonParser parser) throws IOException {
        return object(name, new Reader(parser, Integer.MAX_VALUE, Integer.MAX_VALUE).value());
    }

    private static JsonObject object(String name, Object value) {
        if (value instanceof Map) {
            @SuppressWarnings("unchecked") // the readers make no other maps
            Map<String, Object> fields = (Map<String, Object>) value;
            return new JsonObject(name, fields);
        }
        throw new BrokerException(ErrorCode.INVALID_REQUEST, name + " is not a JSON object");
    }

    private static Object read(InputStream utf8, int maxValues, int maxElements) {
        utf8.mark(Integer.MAX_VALUE);
        try {
            try {
                return readOnce(utf8, maxValues, maxElements);
            } catch (StreamConstraintsException e) {
                withTable = factory().build(); // it may be full of names that another client has sent
                if (!utf8.markSupported()) {
                    throw e;
                }
                utf8.reset();
                return readOnce(utf8, maxValues, maxElements);
            }
        } catch (IOException e) {
            throw new BrokerException(ErrorCode.PARSE_ERROR, "not JSON: " + explained(e), e);
        }
    }

    private static Object readOnce(InputStream utf8, int maxValues, int maxElements) throws IOException {
        try (JsonParser parser = utf8.available() > MAX_BYTES_WITH_TABLE
                ? WITHOUT_TABLE.createParser(characters(utf8))
                : withTable.createParser(utf8)) {
            parser.nextToken();
            Object value = new Reader(parser, maxValues, maxElements).value();
            if (parser.nextToken() != null) {
                throw new BrokerException(ErrorCode.PARSE_ERROR, "not JSON: there is more after the first value");
            }
            return value;
        }
    }

    static InputStreamReader characters(InputStream utf8) {
        return new InputStreamReader(utf8, StandardCharsets.UTF_8.newDecoder());
    }

    /** What Jackson says and where, without what it says of itself. */
    private static String explained(IOException e) {
        if (e instanceof CharacterCodingException) {
            return "a character is not UTF-8";
        }
        if (!(e instanceof JsonProcessingException)) {
            return String.valueOf(e.getMessage());
        }
        JsonProcessingException json = (JsonProcessingException) e;
        JsonLocation at = json.getLocation();
        String where = at == null ? "" : " (line " + at.getLineNr() + ", column " + at.getColumnNr() + ")";
        // What Jackson adds about its source and its switches is of no use to the sender.
        return json.getOriginalMessage()
                        .replaceFirst(
                                "(?s) \\((start marker at|for \\w+ starting at|not recognized as one).*|: enable `.*",
                                "")
                + where;
    }

    /** Writes one value as UTF-8; {@code out} stays open. */
    public static void write(OutputStream out, Writer value) throws IOException {
        try (JsonGenerator generator = generator(out)) {
            value.writeTo(generator);
        }
    }

    /**
     * The same into a buffer, but at most {@code maxBytes}.
     *
     * @throws LongJsonException if there are more; a part of them is in {@code out} then
     */
    public static void write(ByteBuf out, Writer value, int maxBytes) throws IOException {
        BufferGenerator.write(out, value, maxBytes);
    }

    /** Closing it leaves {@code out} open. */
    static JsonGenerator generator(OutputStream out) throws IOException {
        return WITHOUT_TABLE.createGenerator(out).disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
    }

    /** The writer of an object, from a lambda that writes only its fields. */
    public static Writer objectOf(ObjectWriter fields) {
        return fields;
    }

    /** One value as text. */
    public static String text(Writer value) {
        return new String(bytes(value), StandardCharsets.UTF_8);
    }

    /** One value in UTF-8. */
    public static byte[] bytes(Writer value) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(128);
        writeToMemory(out, value);
        return out.toByteArray();
    }

    /** Writes one value to a stream that cannot fail. */
    public static void writeToMemory(OutputStream out, Writer value) {
        try {
            write(out, value);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // in memory nothing can fail but the value itself
        }
    }

    /** What {@link Reader} has read. */
    static void writeValue(JsonGenerator out, Object value) throws IOException {
        if (value instanceof Map) {
            out.writeStartObject();
            for (Map.Entry<?, ?> field : ((Map<?, ?>) value).entrySet()) {
                out.writeFieldName((String) field.getKey());
                writeValue(out, field.getValue());
            }
            out.writeEndObject();
        } else if (value instanceof List) {
            out.writeStartArray();
            for (Object element : (List<?>) value) {
                writeValue(out, element);
            }
            out.writeEndArray();
        } else if (value instanceof String) {
            out.writeString((String) value);
        } else if (value instanceof Long) {
            out.writeNumber((Long) value);
        } else if (value instanceof BigInteger) {
            out.writeNumber((BigInteger) value);
        } else if (value instanceof Double) {
            out.writeNumber((Double) value);
        } else if (value instanceof Boolean) {
            out.writeBoolean((Boolean) value);
        } else {
            out.writeNull();
        }
    }

    public static <T> void writeObject(JsonGenerator out, String name, T value, Fields<T> fields) throws IOException {
        out.writeObjectFieldStart(name);
        fields.write(out, value);
        out.writeEndObject();
    }

    /** Writes an array field with one object for each value. */
    public static <T> void writeObjects(JsonGenerator out, String name, Iterable<T> values, Fields<T> fields)
            throws IOException {
        out.writeArrayFieldStart(name);
        for (T value : values) {
            out.writeStartObject();
            fields.write(out, value);
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    /** Writes null if the value is empty. */
    public static void writeOrNull(JsonGenerator out, String name, OptionalLong value) throws IOException {
        if (value.isPresent()) {
            out.writeNumberField(name, value.getAsLong());
        } else {
            out.writeNullField(name);
        }
    }

    /** Writes no field if the value is empty. */
    public static void writeIfPresent(JsonGenerator out, String name, Optional<String> value) throws IOException {
        if (value.isPresent()) {
            out.writeStringField(name, value.get());
        }
    }

    /** Writes a byte string field: text where the bytes are UTF-8, {@code {"base64":"…"}} where not, else null. */
    public static void writeBytes(JsonGenerator out, String name, byte[] bytes) throws IOException {
        if (bytes == null) {
            out.writeNullField(name);
            return;
        }
        Optional<String> text = Utf8.decode(bytes);
        if (text.isPresent()) {
            out.writeStringField(name, text.get());
        } else {
            out.writeObjectFieldStart(name);
            out.writeBinaryField("base64", bytes);
            out.writeEndObject();
        }
    }

    /** Stands for a list that was too long to be kept. */
    static final class LongList {
        final int size;

        LongList(int size) {
            this.size = size;
        }
    }

    private static final class Reader {
        private final JsonParser parser;
        private final int maxValues;
        private int values;
        private int elementsLeft;

        Reader(JsonParser parser, int maxValues, int maxElements) {
            this.parser = parser;
            this.maxValues = maxValues;
            this.elementsLeft = maxElements;
        }

        private void count() {
            if (++values > maxValues) {
                throw new BrokerException(ErrorCode.PARSE_ERROR, "more than " + maxValues + " JSON values at once");
            }
        }

        /** The value that starts at the parser's current token; the recursion is bounded by {@link #MAX_DEPTH}. */
        Object value() throws IOException {
            count();
            JsonToken token = parser.currentToken();
            if (token == null) {
                throw new BrokerException(ErrorCode.PARSE_ERROR, "not JSON: nothing but white space");
            }
            switch (token) {
                case START_OBJECT:
                    return object();
                case START_ARRAY:
                    return list();
                case VALUE_STRING:
                    return parser.getText();
                case VALUE_NUMBER_INT:
                    return integer();
                case VALUE_NUMBER_FLOAT:
                    return parser.getDoubleValue();
                case VALUE_TRUE:
                    return true;
                case VALUE_FALSE:
                    return false;
                default:
                    return null;
            }
        }

        private Object integer() throws IOException {
            return parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                    ? parser.getBigIntegerValue()
                    : (Object) parser.getLongValue();
        }

        @SuppressWarnings("MixedMutabilityReturnType") // nobody changes it, and a view would cost an object
        private Map<String, Object> object() throws IOException {
            if (parser.nextToken() == JsonToken.END_OBJECT) {
                return Map.of();
            }
            Map<String, Object> fields = new LinkedHashMap<>();
            do {
                String name = parser.currentName();
                parser.nextToken();
                fields.put(name, value());
            } while (parser.nextToken() != JsonToken.END_OBJECT);
            return fields;
        }

        private Object list() throws IOException {
            if (parser.nextToken() == JsonToken.END_ARRAY) {
                return List.of();
            }
            List<Object> elements = new ArrayList<>();
            int dropped = 0;
            do {
                if (elementsLeft > 0) {
                    elementsLeft--;
                    elements.add(value());
                } else {
                    dropped++;
                    count();
                    parser.skipChildren();
                }
            } while (parser.nextToken() != JsonToken.END_ARRAY);
            return dropped == 0 ? elements : new LongList(elements.size() + dropped);
        }
    }
}

package io.minikafka.cli.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.formats.Steps;
import io.minikafka.common.text.UserText;
import io.minikafka.producer.ProducerRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The values of {@code produce --schema}: JSON values that each begin on a line of their own and may take several lines, or the elements of
 * arrays. The first value decides: if it is an array that the schema does not take as a value, arrays are lists of records.
 */
final class JsonValues implements RecordSource {
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxStringLength(MAX_BYTES).build())
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private final Text text;
    private final JsonParser parser;
    private final RecordTemplate template;
    private final InputWarnings warnings;
    private final Supplier<ParsedSchema> schema;
    private final Predicate<String> fitsSchema;

    /** Is {@link #parser}, except while it gives what {@link #firstArrayFits} has read ahead. */
    private JsonParser source;

    private boolean isFirst = true;
    private boolean hasLists;
    private long count;
    private Place place = new Place("line", 0);

    JsonValues(
            Lines lines,
            RecordTemplate template,
            InputWarnings warnings,
            Supplier<ParsedSchema> schema,
            Predicate<String> fitsSchema)
            throws IOException {
        this.text = new Text(lines);
        this.parser = FACTORY.createParser(text);
        this.source = parser;
        this.template = template;
        this.warnings = warnings;
        this.schema = schema;
        this.fitsSchema = fitsSchema;
    }

    @Override
    public Optional<ProducerRecord<byte[], byte[]>> next() throws IOException {
        Optional<byte[]> simple = isFirst || hasLists ? Optional.empty() : text.nextSimpleLine();
        if (simple.isPresent()) {
            place = new Place("line", text.lines.lineNumber());
            return Optional.of(template.with(null, null, simple.get(), List.of()));
        }
        boolean isInRecord = false;
        try {
            if (!toNextValue()) {
                return Optional.empty();
            }
            isInRecord = true;
            byte[] value = copy(source);
            if (source.getParsingContext().inRoot()) {
                requireOneRecord(value);
            }
            return Optional.of(template.with(null, null, value, List.of()));
        } catch (JsonProcessingException e) {
            throw CliException.usage(
                    JsonRecords.describe(e, parser, isInRecord ? Optional.of(place) : Optional.empty()),
                    "--schema reads each value as JSON, in which a string needs its quotes");
        }
    }

    @Override
    public Place place() {
        return place;
    }

    private boolean toNextValue() throws IOException {
        JsonToken token = nextToken();
        long line = text.lines.lineNumber();
        if (isFirst) {
            hasLists = token == JsonToken.START_ARRAY
                    && !fitsSchema.test("[]")
                    && !(mayTakeSomeArrays() && firstArrayFits());
            isFirst = false;
        }
        while (hasLists && (token == JsonToken.END_ARRAY || beginsOuterArray(token))) {
            token = nextToken();
        }
        if (token == null) {
            if (hasLists && count == 0) {
                warnings.tell("the input", "is an empty array, so it has no records", "");
            }
            return false;
        }
        count++;
        place = hasLists ? new Place("record", count) : new Place("line", line);
        return true;
    }

    @SuppressWarnings("ReferenceEquality") // the same instance is meant
    private JsonToken nextToken() throws IOException {
        JsonToken token = source.nextToken();
        if (token == null && source != parser) {
            source = parser;
            return parser.nextToken();
        }
        return token;
    }

    /** Only a JSON Schema may take arrays although it refuses the empty one. A list for a schema of objects is not read ahead. */
    private boolean mayTakeSomeArrays() throws IOException {
        if (schema.get().type() != SchemaType.JSON) {
            return false;
        }
        boolean isOfObjects = false;
        try (JsonParser keywords = FACTORY.createParser(schema.get().text())) {
            keywords.nextToken();
            for (String name = keywords.nextFieldName(); name != null; name = keywords.nextFieldName()) {
                String value = keywords.nextTextValue();
                if (name.equals("$ref")) {
                    return true; // up to draft 7, the keywords beside it do not count
                } else if (name.equals("type")) {
                    isOfObjects = "object".equals(value);
                }
                keywords.skipChildren();
            }
        }
        return !isOfObjects;
    }

    /** Reads the array that has just begun, or as many elements as show that it is too long for a record. {@link #source} repeats them. */
    private boolean firstArrayFits() throws IOException {
        ByteArrayOutputStream array = new ByteArrayOutputStream();
        array.write('[');
        for (long number = 1;
                array.size() < ParsedSchema.MAX_JSON_BYTES && parser.nextToken() != JsonToken.END_ARRAY;
                number++) {
            if (number > 1) {
                array.write(',');
            }
            place = new Place("record", number);
            array.writeBytes(copy(parser));
        }
        array.write(']');
        source = FACTORY.createParser(array.toByteArray());
        source.nextToken();
        return array.size() <= ParsedSchema.MAX_JSON_BYTES && fitsSchema.test(array.toString(StandardCharsets.UTF_8));
    }

    private boolean beginsOuterArray(JsonToken token) {
        return token == JsonToken.START_ARRAY
                && source.getParsingContext().getParent().inRoot();
    }

    private void requireOneRecord(byte[] value) throws IOException {
        if (parser.currentLocation().getCharOffset() < text.endOfLine) {
            throw CliException.usage(
                    place + " has more text after its JSON value",
                    "put each record on a line of its own, or all in an array");
        }
        boolean hasSeveralLines = !hasLists && place.number() < text.lines.lineNumber();
        if (hasSeveralLines && value[0] == '[' && firstElementFits(value)) {
            throw CliException.usage(
                    place + " begins an array that may be one record or a list of them, because the schema allows both",
                    "--whole writes it as one record, and jq -c '.[]' puts each element on a line of its own");
        }
    }

    private boolean firstElementFits(byte[] array) throws IOException {
        try (JsonParser elements = FACTORY.createParser(array)) {
            elements.nextToken();
            return elements.nextToken() != JsonToken.END_ARRAY
                    && fitsSchema.test(new String(copy(elements), StandardCharsets.UTF_8));
        }
    }

    /** Returns the value that begins at the current token, without white space. Numbers stay as they are written. */
    private byte[] copy(JsonParser from) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = FACTORY.createGenerator(bytes)) {
            do {
                PlainJson.copyToken(from, out);
                if (bytes.size() > MAX_BYTES) {
                    throw CliException.usage(place + " is longer than " + MAX_BYTES + " bytes", "");
                }
            } while (!out.getOutputContext().inRoot() && from.nextToken() != null);
        }
        return bytes.toByteArray();
    }

    /** Gives the parser the next line only when it has used up this one. So a pipe has no delay, and the parser is always in {@link #line}. */
    private static final class Text extends Reader {
        private final Lines lines;
        private String line = "";
        private int position;
        private long charsBefore;
        /** The offset in all of the text after the last character of the line that is no white space. */
        private long endOfLine;
        /** The parser gets a blank line for each, so that it knows the numbers of the later ones. */
        private long simpleLines;

        private boolean isAhead;
        private byte[] ahead; // null at the end of the input

        Text(Lines lines) {
            this.lines = lines;
        }

        @Override
        public int read(char[] into, int offset, int most) throws IOException {
            if (position == line.length() && !toNextLine()) {
                return -1;
            }
            int count = Math.min(most, line.length() - position);
            line.getChars(position, position + count, into, offset);
            position += count;
            return count;
        }

        /** Between two values: takes the next line if it is one value that needs no parser. Otherwise the parser has to read on. */
        Optional<byte[]> nextSimpleLine() throws IOException {
            ahead = lines.next();
            Optional<byte[]> value =
                    ahead == null ? Optional.empty() : SimpleJson.withoutWhiteSpace(ahead, Steps.MAX_DATA_DEPTH);
            isAhead = value.isEmpty();
            simpleLines += isAhead ? 0 : 1;
            return value;
        }

        private byte[] nextLine() throws IOException {
            if (simpleLines > 0 && ahead != null) {
                simpleLines--;
                return new byte[0];
            }
            byte[] bytes = isAhead ? ahead : lines.next();
            isAhead = false;
            return bytes;
        }

        private boolean toNextLine() throws IOException {
            byte[] bytes = nextLine();
            if (bytes == null) {
                return false;
            }
            if (!UserText.isUtf8Text(bytes)) {
                throw CliException.usage(
                        "line " + lines.lineNumber() + " is binary data, or text that is not UTF-8",
                        "--schema reads JSON in UTF-8");
            }
            String next = new String(bytes, StandardCharsets.UTF_8);
            charsBefore += line.length();
            line = (next.isBlank() ? "" : next) + "\n";
            position = 0;
            endOfLine = charsBefore + line.stripTrailing().length();
            return true;
        }

        @Override
        public void close() {
            // The input belongs to the command.
        }
    }
}

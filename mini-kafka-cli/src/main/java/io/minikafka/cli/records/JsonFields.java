package io.minikafka.cli.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.minikafka.cli.csv.TimeReader;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.records.RecordSource.Place;
import io.minikafka.common.config.Nearest;
import io.minikafka.common.record.Header;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the fields of one record in JSON. The parser stands at the start of the object, and afterwards at its end. */
final class JsonFields {
    static final String EXAMPLE =
            "an example of a line: {\"key\":\"k\",\"value\":\"v\",\"headers\":[{\"key\":\"h\",\"value\":\"x\"}]}";
    private static final String PLAIN_HINT = "--json-values reads plain JSON; " + EXAMPLE;
    private static final String BYTES = "a string, an object, an array, {\"base64\":\"…\"} or null";
    private static final List<String> OF_RECORD = List.of("key", "value", "headers", "timestamp");
    private static final List<String> OF_HEADER = List.of("key", "value");

    /** With these {@code consume --json} says where it has found a record, and how it has decoded it. */
    private static final Set<String> OF_ORIGIN =
            Set.of("topic", "partition", "offset", "keyAsJson", "keySchemaId", "valueAsJson", "valueSchemaId");

    private static final Set<String> OF_KCAT = Set.of("tstype", "ts", "broker", "payload");
    private static final int MAX_TOKENS = 2_000_000;
    private static final int MAX_SHAPES = 100;
    private static final int SHOWN_CHARS = 80;
    private static final JsonFactory WRITERS = new JsonFactory();

    private final JsonParser parser;
    private final Place place;
    private final boolean isFirst;
    private final InputWarnings warnings;
    private final long startByte;
    private final Set<String> givenAsJson = new HashSet<>(); // the paths that have null, an object or an array
    private final List<String> shape = new ArrayList<>(); // as Envelope describes it
    private final List<String> losses = new ArrayList<>();
    private CliException mistake; // the first one whose refusal waits for the end of the record; null if there is none
    private int tokens;
    private Export export; // null for a plain value
    private boolean hasKcatPayload;
    private byte[] kcatPayload;
    private Long kcatTimestamp;

    /**
     * What all records of one pass over an export share.
     *
     * @param decoded the fields, such as {@code valueAsJson}, that take the place of a text or of bytes
     * @param seeksEdits whether the other such fields are compared with the stored bytes, which takes half of the time
     * @param shapes those that were accepted, so that the names of most records need no checks
     */
    record Export(
            RecordTemplate template,
            Set<String> decoded,
            ExportOrigin origin,
            TimeReader times,
            boolean seeksEdits,
            Set<List<String>> shapes) {}

    JsonFields(JsonParser parser, Place place, boolean isFirst, InputWarnings warnings) {
        this.isFirst = isFirst;
        this.parser = parser;
        this.place = place;
        this.warnings = warnings;
        this.startByte = parser.currentTokenLocation().getByteOffset();
    }

    private static CliException wrong(String message) {
        return CliException.usage(message, EXAMPLE);
    }

    /** All of the JSON as the value of a record. */
    byte[] plainValue() throws IOException {
        byte[] value = json("value", false);
        if (isFirst) {
            Envelope.requireMeantAsValue(value, place, warnings);
        }
        return value;
    }

    /** Reads an object of {@code consume --json}. */
    ProducerRecord<byte[], byte[]> record(Export given) throws IOException {
        export = given;
        if (!parser.hasToken(JsonToken.START_OBJECT)) {
            throw CliException.usage(place + " is not a JSON object", PLAIN_HINT);
        }
        Map<String, byte[]> asJson = new HashMap<>();
        Set<String> names = new LinkedHashSet<>();
        byte[] key = null;
        byte[] value = null;
        Long timestamp = null;
        List<Header> headers = List.of();
        while (toNextField("", names)) {
            shape.add(parser.currentName());
            switch (parser.currentName()) {
                case "key" -> key = bytes("key");
                case "value" -> value = bytes("value");
                case "timestamp" -> timestamp = timestamp();
                case "headers" -> headers = headers(isOfKcat(names));
                case "partition" ->
                    export.origin.seePartition(parser.skipChildren().getValueAsInt(-1));
                case "transaction", "truncated" -> requireWholeAndCommitted();
                case "keyAsJson" -> asJson.put("key", decodedForm(key));
                case "valueAsJson" -> asJson.put("value", decodedForm(value));
                default -> readOther(names);
            }
        }
        if (hasKcatPayload && !names.contains("value") && !names.contains("valueAsJson")) {
            value = kcatPayload;
            timestamp = names.contains("timestamp") ? timestamp : kcatTimestamp;
            names.removeAll(OF_KCAT);
            names.add("value");
        }
        key = chosen("key", key, asJson.get("key"), names);
        value = chosen("value", value, asJson.get("value"), names);
        if (mistake != null || !export.shapes.contains(shape)) {
            checkShape(names, key, value);
        }
        return export.template.with(timestamp, key, value, headers);
    }

    /** The order matters: each refusal has advice that would be wrong for the cases before it. */
    private void checkShape(Set<String> names, byte[] key, byte[] value) {
        Envelope.requireNone(shape, key, value, place);
        boolean isExported = names.removeAll(OF_ORIGIN);
        findUnknown("", names, OF_RECORD);
        if (mistake != null) {
            throw mistake;
        }
        if (!names.contains("value") && value == null) {
            throw CliException.usage(
                    place + ".value is missing; allowed: " + BYTES + ", which deletes the key in a compacted topic",
                    isExported ? EXAMPLE : PLAIN_HINT);
        }
        losses.forEach(cause -> warnings.requireMeant(place.toString(), cause));
        if (export.shapes.size() < MAX_SHAPES && shape.size() < MAX_SHAPES) {
            export.shapes.add(shape);
        }
    }

    /** Streams and downloads mark what is no record, or lacks its content. Other programs may use these names for something else. */
    private void requireWholeAndCommitted() throws IOException {
        String mark = parser.currentName() + "=" + parser.skipChildren().getText();
        if (List.of("transaction=aborted", "transaction=open", "truncated=true").contains(mark)) {
            throw CliException.usage(
                    place + " has " + mark + "; allowed: committed records with their content",
                    "mini-kafka consume --json exports those");
        }
    }

    /** {@code kcat -J} has other names for the value and the timestamp, which follow its field {@code tstype} or {@code broker}. */
    private void readOther(Set<String> names) throws IOException {
        boolean isOfKcat = isOfKcat(names);
        if (isOfKcat && parser.currentName().equals("payload")) {
            hasKcatPayload = true;
            kcatPayload = bytes("payload");
        } else if (isOfKcat && parser.currentName().equals("ts")) {
            kcatTimestamp = timestamp();
        } else {
            parser.skipChildren();
        }
    }

    private static boolean isOfKcat(Set<String> names) {
        return (names.contains("tstype") || names.contains("broker")) && !names.contains("value");
    }

    /** Reads a field such as {@code valueAsJson}. Null if it is neither encoded nor comparable with the stored bytes. */
    private byte[] decodedForm(byte[] stored) throws IOException {
        if (export.decoded.contains(parser.currentName()) || (export.seeksEdits && PlainJson.mayBe(stored))) {
            return json(parser.currentName(), false);
        }
        parser.skipChildren();
        return null;
    }

    /** Chooses between the stored and the decoded form of the key or value, and warns if an edit of the decoded one may be lost. */
    private byte[] chosen(String part, byte[] stored, byte[] asJson, Set<String> names) {
        String field = part + "AsJson";
        if (!names.contains(field) || givenAsJson.contains(part)) {
            return stored;
        }
        boolean isPlain = !names.contains(part + "SchemaId") && PlainJson.mayBe(stored);
        if (export.decoded.contains(field) && !isPlain) {
            return asJson;
        }
        if (export.seeksEdits && stored != null && !(isPlain && PlainJson.isSame(stored, asJson))) {
            String lost = "has " + field + ", but " + part + " is written, so edits of " + field + " are lost; ";
            if (isPlain) { // the two differ
                warnings.requireMeant(
                        place.toString(),
                        lost + "jq -c '." + part + " = (." + field + " // ." + part + ")' applies them");
            } else {
                warnings.tell(place, lost + (part.equals("key") ? "--key-schema" : "--schema") + " encodes it");
            }
        }
        return stored;
    }

    private Long timestamp() throws IOException {
        if (parser.hasToken(JsonToken.VALUE_NULL)) {
            return null;
        }
        if (parser.hasToken(JsonToken.VALUE_STRING)) {
            String text = parser.getText();
            return export.times.timestampMs(text, () -> place + ".timestamp is \"" + shown(text) + '"');
        }
        if (!parser.hasToken(JsonToken.VALUE_NUMBER_INT)
                || parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                || parser.getLongValue() < -1) {
            throw notAllowed(
                    parser.currentName(),
                    "the milliseconds since 1970 as an integer, a time as a string, or -1 for now");
        }
        return parser.getLongValue() < 0 ? null : parser.getLongValue();
    }

    private List<Header> headers(boolean isOfKcat) throws IOException {
        List<Header> headers = new ArrayList<>();
        if (parser.hasToken(JsonToken.START_ARRAY)) {
            while (next() != JsonToken.END_ARRAY) {
                String path = "headers[" + headers.size() + "]";
                headers.add(isOfKcat && parser.hasToken(JsonToken.VALUE_STRING) ? headerOfKcat(path) : header(path));
            }
        } else if (parser.hasToken(JsonToken.START_OBJECT)) {
            while (next() != JsonToken.END_OBJECT) {
                String name = parser.currentName();
                next();
                headers.add(new Header(name, bytes("headers." + shown(name))));
            }
        } else if (!parser.hasToken(JsonToken.VALUE_NULL)) {
            throw notAllowed("headers", "an array or an object");
        }
        return headers;
    }

    /** kcat lists names and values in turn. */
    private Header headerOfKcat(String path) throws IOException {
        String key = parser.getText();
        if (next() == JsonToken.END_ARRAY) {
            throw wrong(place + "." + path + ".value is missing; allowed: a string or null");
        }
        return new Header(key, bytes(path + ".value"));
    }

    private Header header(String path) throws IOException {
        if (!parser.hasToken(JsonToken.START_OBJECT)) {
            throw notAllowed(path, "an object with key and value");
        }
        Set<String> names = new LinkedHashSet<>();
        String key = null;
        byte[] value = null;
        while (toNextField("headers.", names)) {
            switch (parser.currentName()) {
                case "key" -> key = string(path + ".key");
                case "value" -> value = bytes(path + ".value");
                default -> {
                    shape.add("headers." + parser.currentName());
                    parser.skipChildren();
                }
            }
        }
        if (names.size() > 2 || key == null || value == null) {
            findUnknown("headers.", names, OF_HEADER);
        }
        if (key == null) {
            refuseLater(wrong(place + "." + path + ".key is missing; allowed: a string"));
        }
        return new Header(key == null ? "" : key, value);
    }

    /** Moves to the value of the next field, and adds its name. Returns false at the end of the object. */
    private boolean toNextField(String prefix, Set<String> names) throws IOException {
        if (next() == JsonToken.END_OBJECT) {
            return false;
        }
        if (!names.add(parser.currentName())) {
            throw wrong(place + " has the field " + prefix + shown(parser.currentName()) + " twice");
        }
        next();
        return true;
    }

    /** A misspelling of a missing field is a mistake, which would lose its content. Other programs may add fields of their own, which the user can leave out. */
    private void findUnknown(String prefix, Set<String> names, List<String> known) {
        for (String name : names) {
            if (!known.contains(name)) {
                String unknown = "has the unknown field " + prefix + shown(name);
                Optional<String> meant = Nearest.setting(name, known)
                        .filter(similar -> !names.contains(similar) && !isOtherWord(name, similar));
                if (meant.isPresent()) {
                    refuseLater(CliException.usage(place + " " + unknown, "did you mean " + meant.get() + "?"));
                }
                losses.add(unknown + ", which is not written; known: " + String.join(", ", known));
            }
        }
    }

    /** Such as {@code keys}, {@code key2} or {@code _key} for {@code key}, and {@code readers} for {@code headers}. */
    private static boolean isOtherWord(String name, String similar) {
        String word = name.toLowerCase(Locale.ROOT).strip();
        return word.matches(".+" + similar + "|" + similar + "([s\\d]|..+)") || word.indexOf(similar.charAt(0)) < 0;
    }

    private String string(String path) throws IOException {
        if (!parser.hasToken(JsonToken.VALUE_STRING)) {
            throw notAllowed(path, "a string");
        }
        return parser.getText();
    }

    private byte[] bytes(String path) throws IOException {
        return switch (parser.currentToken()) {
            case VALUE_NULL -> {
                givenAsJson.add(path);
                yield null;
            }
            case VALUE_STRING -> utf8(path, parser.getText());
            case START_OBJECT, START_ARRAY -> json(path, true);
            default -> {
                refuseLater(
                        CliException.usage(
                                notAllowed(path, BYTES).getMessage(),
                                "jq -cs 'flatten[] | (.key, .value, (.headers | ..) | numbers, booleans) |= tostring' FILE makes text of it"));
                yield null;
            }
        };
    }

    /** The rest of the record may show that it is an envelope, for which there is better advice. */
    private void refuseLater(CliException refusal) {
        mistake = mistake == null ? refusal : mistake;
    }

    /** The JSON text without white space, with each number as it is written; or the bytes of {@code {"base64":"…"}}. */
    private byte[] json(String path, boolean mayBeBase64) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = WRITERS.createGenerator(text)) {
            int depth = 0;
            int marks = shape.size();
            boolean mayBeWrapper = mayBeBase64;
            do {
                JsonToken token = depth == 0 ? parser.currentToken() : next();
                if (mayBeBase64
                        && depth == 1
                        && token == JsonToken.FIELD_NAME
                        && parser.currentName().equals("base64")) {
                    return base64(path);
                }
                if (mayBeWrapper && depth == 1 && !token.isStructEnd()) {
                    mayBeWrapper = markWrapper(token, marks);
                }
                PlainJson.copyToken(parser, out);
                depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
            } while (depth > 0);
        }
        givenAsJson.add(path);
        return utf8(path, text.toString());
    }

    /** Adds a field of a key or value to the shape. If no wrapper has it, cuts the shape back to {@code marks} and returns false. */
    private boolean markWrapper(JsonToken token, int marks) throws IOException {
        String name = parser.currentName();
        if (name == null || !Envelope.WRAPPER_FIELDS.contains(name)) {
            shape.subList(marks, shape.size()).clear();
            return false;
        }
        if (token != JsonToken.FIELD_NAME) {
            shape.add(Envelope.mark(name, parser.getText()));
        }
        return true;
    }

    private byte[] base64(String path) throws IOException {
        boolean isFirst = parser.getParsingContext().getCurrentIndex() == 0;
        next();
        String text = string(path + ".base64");
        if (!isFirst || next() != JsonToken.END_OBJECT) {
            throw CliException.usage(
                    place + "." + path + " has base64 and other fields, so it may stand for bytes or for JSON",
                    "remove the other fields, or write the JSON as a string");
        }
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw wrong(place + "." + path + ".base64 is \"" + shown(text)
                    + "\"; allowed: base64 with the alphabet of RFC 4648 section 4");
        }
    }

    private byte[] utf8(String path, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (!new String(bytes, StandardCharsets.UTF_8).equals(text)) {
            throw wrong(place + "." + path + " has half of a surrogate pair; allowed: text of whole characters");
        }
        return bytes;
    }

    private JsonToken next() throws IOException {
        JsonToken token = parser.nextToken();
        if (++tokens > MAX_TOKENS || parser.currentLocation().getByteOffset() - startByte > RecordSource.MAX_BYTES) {
            throw CliException.usage(
                    place + " is too long; allowed for a record: " + RecordSource.MAX_BYTES + " bytes, and "
                            + MAX_TOKENS + " names, values and brackets",
                    "");
        }
        return token;
    }

    private CliException notAllowed(String path, String allowed) throws IOException {
        String found = switch (parser.currentToken()) {
            case START_OBJECT -> "an object";
            case START_ARRAY -> "an array";
            case VALUE_STRING -> '"' + shown(parser.getText()) + '"';
            default -> shown(parser.getText());
        };
        return wrong(place + "." + path + " is " + found + "; allowed: " + allowed);
    }

    private static String shown(String text) {
        return text.length() <= SHOWN_CHARS ? text : text.substring(0, SHOWN_CHARS) + "…";
    }
}

package io.minikafka.cli.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.records.RecordSource.Place;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The forms in which other programs save a record, and which {@link JsonFields} would misread. Each has a sign and a conversion.
 *
 * <p>A sign is looked for in the <em>shape</em> of a record: the names of its fields in their order, with {@code headers.name} for an
 * unknown field of a header, a {@link #mark} for each field of a wrapper, and {@code base64} if its key and value could
 * be that. It consists of regular expressions for whole words that must all occur, except that one with {@code !} must not.
 */
enum Envelope {
    REDPANDA("Redpanda Console", "partitionID|.isPayloadNull & .encoding|isTransactional", """
            def b: if . == null or .isPayloadNull or .encoding == "null" then null elif .rawPayload > "" then {base64: .rawPayload}
            elif (.encoding | IN("text", "json")) and (.payload != "" or .size < 1) then .payload | tostring
            else error("save the messages with their raw data") end;
            {key: (.key | b), value: (.value | b), timestamp, headers: [.headers[]? | .value |=
            (if .size and (.payload | tostring | test("^\\".*\\"$")) then .payload | fromjson else b end)]}"""),
    REST_V3(
            "the REST Proxy API v3 (a value that only resembles it must be a string)",
            ".restType|.schema_(id|version)|partition_id|key .data value .data|^entries$ & .data|^entries$ & !offset",
            """
            def b: if .data == null then null elif .type == "BINARY" then {base64: .data} elif .type == "STRING" then .data
            else .data | tojson end; .entries[]? // . | {key: (.key | b), value: (.value | b), timestamp, PROXY_HEADERS}"""),
    REST_V2(
            "the REST Proxy API v2, Strimzi's bridge or Karapace, whose FORMAT is binary, json or text",
            "topic key( .\\w+)* value( .\\w+)* partition offset|^((key|value)_schema(_id)? )*records( (key|value)_schema(_id)?)*$|topic partition offset timestamp key value (base64|headers headers.name)",
            "BY_FORMAT .records[]? // . | {key: (.key | b), value: (.value | b), timestamp, PROXY_HEADERS}"),
    KAFKACTL(
            "kafkactl or Kafbat UI, whose FORMAT is text if no key or value is binary, and binary after kafkactl consume"
                    + " --key-encoding=base64 --value-encoding=base64; binary headers stay base64 text",
            "Partition & Offset & !value|Message",
            "BY_FORMAT {key: (.Key | b), value: (.Value // .Content | b), timestamp: .Timestamp, headers: .Headers}"),
    KAFDROP("Kafdrop", "offset & message & !value", "{key, value: .message, timestamp, headers}"),
    KCAT_FAILURE("kcat, which could not decode it", "key_error|payload_error", ""),
    KAF_0("kaf", "offset & payload & !value|tstype|broker", """
            def b: if . == "" then null elif . == null then "null" else tostring end;
            {key: (.key | b), value: (.payload | b // error("kaf prints a tombstone like an empty value")), timestamp,
            headers: [.headers[]? | if .Key then {key: (.Key | @base64d), value: (.Value | if . then {base64: .} else . end)} else . end]}"""),
    KAF_1("kaf", "offset & timestamp_type|(headers.)?(key|value)_encoding", """
            def b(data; form): if form == "base64" then {base64: data} elif form == "json" then data | tojson else data end;
            {key: b(.key; .key_encoding), value: b(.value; .value_encoding), timestamp,
            headers: [.headers[]? | {key, value: b(.value; .value_encoding)}]}"""),
    CONFLUENT("Confluent's console", "exceededFields|__confluent_index|headers.stringValue", """
            def b: if . == null then . else tostring end; if (.exceededFields | length) > 0 then error("a record is truncated") else
            {key: (.key | b), value: (.value | b), timestamp, headers: [.headers[]? | {key, value: (.stringValue // .value)}]} end"""),
    RPK(
            "rpk or AKHQ, where a missing value is taken for a tombstone, although it may have been empty",
            "timestamp & partition & offset & !value|valueAsJson|payload|content|value_size|truncated",
            "{key, value, timestamp, headers}");

    /** A key or value that has no other fields may be a wrapper around the data. */
    static final Set<String> WRAPPER_FIELDS =
            Set.of(("type data schema schema_id schema_version subject subject_name_strategy"
                            + " payload rawPayload encoding isPayloadNull schemaId size")
                    .split(" ", -1));

    private static final Set<String> REST_TYPES = Set.of("BINARY", "JSON", "STRING", "AVRO", "JSONSCHEMA", "PROTOBUF");
    private static final String EXACT =
            "if (9007199254740993 | tostring | endswith(\"2\")) and any(.. | numbers; length > 9e15) then error(\"this jq rounds long numbers\") else . end";
    private static final String BY_FORMAT =
            "def b: if . == null then . else {binary: {base64: .}, json: tojson, text: .}[$format] // error(\"replace FORMAT\") end;";
    private static final String PROXY_HEADERS =
            "headers: [.headers[]? | {key: (.key // .name), value: (.value | if . then {base64: .} else . end)}]";

    private final String program;
    private final String sign;
    private final String conversion;

    Envelope(String program, String sign, String conversion) {
        this.program = program;
        this.sign = sign;
        this.conversion = conversion;
    }

    /** Refuses a record that has the shape of an envelope. */
    static void requireNone(List<String> shape, byte[] key, byte[] value, Place place) {
        boolean isBase64 = (key != null || value != null) && mayBeBase64(key) && mayBeBase64(value);
        String words = String.join(" ", shape) + (isBase64 ? " base64" : "");
        for (Envelope envelope : values()) {
            if (has(words, envelope.sign)) {
                throw CliException.usage(place + " has the form of " + envelope.program, envelope.advice());
            }
        }
    }

    private static boolean mayBeBase64(byte[] text) {
        return text == null
                || (text.length % 4 == 0 && new String(text, StandardCharsets.UTF_8).matches("[A-Za-z0-9+/]+=?=?"));
    }

    /** The word in a shape for a field of a wrapper. */
    static String mark(String field, String text) {
        return field.equals("type") && REST_TYPES.contains(text) ? ".restType" : "." + field;
    }

    /** For the first value of plain JSON or of a table. */
    static void requireMeantAsValue(byte[] json, Place place, InputWarnings warnings) throws IOException {
        List<String> names = new ArrayList<>();
        try (JsonParser parser = new JsonFactory().createParser(json)) {
            while (parser.nextToken() != null) {
                if (parser.hasToken(JsonToken.FIELD_NAME)) {
                    boolean isInner = parser.getParsingContext().getNestingDepth() > 1;
                    names.add((isInner ? "." : "") + parser.currentName().replace(' ', '_'));
                }
            }
        }
        if (has(
                String.join(" ", names),
                "[pP]artition(ID)?|.timestampType & [oO]ffset|.offset & [vV]alue|payload|message|records")) {
            warnings.requireMeant(
                    place.toString(),
                    "looks like an exported record, but all of it becomes the value; export the records as JSON, from which --json reads keys and tombstones");
        }
    }

    private static boolean has(String words, String sign) {
        return Stream.of(sign.split(" & ", -1))
                .allMatch(term -> term.startsWith("!")
                        != Pattern.compile("(?<!\\S)("
                                        + term.replaceFirst("^!", "").replace(".", "\\.") + ")(?!\\S)")
                                .matcher(words)
                                .find());
    }

    /** The command prints all records or none. */
    private String advice() {
        String filter = conversion
                .replace("BY_FORMAT", BY_FORMAT)
                .replace("PROXY_HEADERS", PROXY_HEADERS)
                .replace('\n', ' ');
        return filter.isEmpty()
                ? "export the topic again without decoding"
                : "convert the file with jq 1.7 or later: jq -cs "
                        + (filter.contains("$format") ? "--arg format FORMAT " : "") + "'" + EXACT + " | flatten | map("
                        + filter + ")[]' FILE > records.jsonl";
    }
}

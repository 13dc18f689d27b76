package io.minikafka.broker.feature.restproxy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.minikafka.broker.http.HttpRefusal;
import io.minikafka.common.api.JsonRecord;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonBody;
import io.netty.buffer.ByteBuf;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the records in the body of a produce request. It copies JSON token by token, so that numbers keep all their digits. */
record ProduceBody(JsonParser in, EmbeddedFormat format) {
    private static final int MAX_RECORDS = 100_000;
    private static final int MAX_DEPTH = 1000;
    private static final Pattern PARTITION = Pattern.compile("[0-9]{1,9}");

    private static final Set<String> SCHEMA_FIELDS =
            Set.of("key_schema", "key_schema_id", "value_schema", "value_schema_id");

    /** The size of the body limits each token. */
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    /** A record, and the partition that it names. */
    record Entry(JsonRecord record, OptionalInt partition) {}

    /** @throws HttpRefusal 400 if the body is not JSON or has invalid Base64, 422 if it has other fields or no records */
    static List<Entry> read(ByteBuf body, EmbeddedFormat format) {
        try (JsonParser in = FACTORY.createParser(JsonBody.characters(body))) {
            return new ProduceBody(in, format).request();
        } catch (JsonProcessingException e) {
            JsonLocation at = e.getLocation();
            throw HttpRefusal.badRequest("the body is not JSON: "
                    + e.getOriginalMessage()
                            .replaceFirst("(?s) \\((start marker|for \\w+ starting).*|, from `[^)]*", "")
                    + (at == null ? "" : " (line " + at.getLineNr() + ", column " + at.getColumnNr() + ")"));
        } catch (IOException e) { // the body is in memory, so only its decoding can fail
            throw HttpRefusal.badRequest("the body is not JSON: a character is not UTF-8");
        } catch (BrokerException e) {
            throw HttpRefusal.badRequest("the body is " + e.getMessage());
        }
    }

    private List<Entry> request() throws IOException {
        if (in.nextToken() != JsonToken.START_OBJECT) {
            throw invalid("the body is not a JSON object; allowed: {\"records\":[{\"value\":…}]}");
        }
        List<Entry> records = List.of();
        Set<String> seen = new HashSet<>();
        while (in.nextToken() != JsonToken.END_OBJECT) {
            String name = field("the body", seen);
            if (name.equals("records")) {
                records = records();
            } else if (!SCHEMA_FIELDS.contains(name)) {
                throw unknown("the body", name, "records");
            } else if (!in.hasToken(JsonToken.VALUE_NULL)) {
                throw invalid("the body has " + name + "; allowed: null; " + EmbeddedFormat.WITHOUT_SCHEMAS);
            }
        }
        if (in.nextToken() != null) {
            throw HttpRefusal.badRequest("the body is not JSON: there is more after the first value");
        }
        if (records.isEmpty()) {
            throw invalid("the body has no records; allowed: at least one");
        }
        return records;
    }

    private List<Entry> records() throws IOException {
        if (!in.hasToken(JsonToken.START_ARRAY)) {
            throw invalid("records is " + shown() + "; allowed: a list");
        }
        List<Entry> records = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            if (records.size() == MAX_RECORDS) {
                throw invalid("the body has too many records; allowed: " + MAX_RECORDS);
            }
            records.add(record("records[" + records.size() + "]"));
        }
        return records;
    }

    private Entry record(String path) throws IOException {
        if (!in.hasToken(JsonToken.START_OBJECT)) {
            throw invalid(path + " is " + shown() + "; allowed: an object with key, value and partition");
        }
        byte[] key = null;
        byte[] value = null;
        OptionalInt partition = OptionalInt.empty();
        Set<String> seen = new HashSet<>();
        while (in.nextToken() != JsonToken.END_OBJECT) {
            String name = field(path, seen);
            switch (name) {
                case "key" -> key = bytes(path, name);
                case "value" -> value = bytes(path, name);
                case "partition" -> partition = partition(path);
                default -> throw unknown(path, name, "key, value, partition");
            }
        }
        return new Entry(new JsonRecord(-1, -1, key, value, List.of()), partition);
    }

    /** Returns the name of the current field and moves to its value. A repeated field would drop the first one. */
    private String field(String path, Set<String> seen) throws IOException {
        String name = in.currentName();
        if (!seen.add(name)) {
            throw invalid(path + " has the field " + name + " twice; allowed: once");
        }
        in.nextToken();
        return name;
    }

    private OptionalInt partition(String path) throws IOException {
        if (in.hasToken(JsonToken.VALUE_NULL)) {
            return OptionalInt.empty();
        }
        if (!PARTITION.matcher(in.getText()).matches()) {
            throw invalid(path + ".partition is " + shown() + "; allowed: the number of a partition, or null");
        }
        return OptionalInt.of(Integer.parseInt(in.getText()));
    }

    /** Returns null for JSON's null. */
    private byte[] bytes(String path, String name) throws IOException {
        if (in.hasToken(JsonToken.VALUE_NULL)) {
            return null;
        }
        if (format == EmbeddedFormat.JSON) {
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            Json.write(text, this::copyValue);
            return text.toByteArray();
        }
        if (!in.hasToken(JsonToken.VALUE_STRING)) {
            throw notBase64(path, name);
        }
        try {
            return Base64.getDecoder().decode(in.getText());
        } catch (IllegalArgumentException e) {
            throw notBase64(path, name);
        }
    }

    private void copyValue(JsonGenerator out) throws IOException {
        do {
            if (in.currentToken().isNumeric()) {
                out.writeNumber(in.getText());
            } else {
                out.copyCurrentEvent(in);
            }
        } while (!out.getOutputContext().inRoot() && in.nextToken() != null);
    }

    private HttpRefusal notBase64(String path, String name) throws IOException {
        return HttpRefusal.badRequest(path + "." + name + " is " + shown() + "; allowed: a string in Base64, or null");
    }

    private String shown() throws IOException {
        String text = HttpRefusal.shortened(in.getText());
        return in.hasToken(JsonToken.VALUE_STRING)
                ? "\"" + text + "\""
                : text + (in.currentToken().isStructStart() ? "…" : "");
    }

    private static HttpRefusal unknown(String path, String name, String allowed) {
        return invalid(path + " has the unknown field \"" + HttpRefusal.shortened(name) + "\"; allowed: " + allowed);
    }

    private static HttpRefusal invalid(String message) {
        return HttpRefusal.ofCode(422, message);
    }
}

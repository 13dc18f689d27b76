package io.minikafka.cli.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.minikafka.cli.failure.CliException;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * Records as JSON values: one after the other, each beginning on a line of its own, or in an array. A value may take several
 * lines. Only one record is in memory at a time.
 */
final class JsonRecords implements RecordSource {
    private static final int MAX_DEPTH = 1000;
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(MAX_BYTES)
                    .maxNestingDepth(MAX_DEPTH)
                    .build())
            .disable(JsonFactory.Feature.CHARSET_DETECTION) // it would wait for more than a short line has
            .build();

    private final JsonParser parser;
    private final InputWarnings warnings;
    private final String advice;
    private final Reading reading;

    private boolean hasArrays; // the first token decides
    private long count;
    private Place place = new Place("line", 0);
    private long lastLineOfRecord;

    /** Makes a record of one JSON value. */
    interface Reading {
        ProducerRecord<byte[], byte[]> of(JsonFields value) throws IOException;
    }

    /** @param advice for input that is no JSON */
    JsonRecords(InputStream utf8, InputWarnings warnings, String advice, Reading reading) throws IOException {
        this.parser = FACTORY.createParser(utf8);
        this.warnings = warnings;
        this.advice = advice;
        this.reading = reading;
    }

    @Override
    public Optional<ProducerRecord<byte[], byte[]>> next() throws IOException {
        boolean isInRecord = false;
        try {
            if (!toNextRecord()) {
                return Optional.empty();
            }
            isInRecord = true;
            ProducerRecord<byte[], byte[]> record = reading.of(new JsonFields(parser, place, count == 1, warnings));
            lastLineOfRecord = parser.currentTokenLocation().getLineNr();
            return Optional.of(record);
        } catch (JsonProcessingException e) {
            throw CliException.usage(describe(e, parser, isInRecord ? Optional.of(place) : Optional.empty()), advice);
        }
    }

    @Override
    public Place place() {
        return place;
    }

    private boolean toNextRecord() throws IOException {
        JsonToken token = parser.nextToken();
        hasArrays |= count == 0 && token == JsonToken.START_ARRAY;
        while (hasArrays && (token == JsonToken.END_ARRAY || beginsOuterArray(token))) {
            token = parser.nextToken();
        }
        if (token == null) {
            return false;
        }
        count++;
        int line = parser.currentTokenLocation().getLineNr();
        place = hasArrays ? new Place("record", count) : new Place("line", line);
        if (!hasArrays && line == lastLineOfRecord) {
            throw CliException.usage(
                    place + " has more than one JSON value",
                    "put each record on a line of its own, or all in an array");
        }
        return true;
    }

    private boolean beginsOuterArray(JsonToken token) {
        return token == JsonToken.START_ARRAY
                && parser.getParsingContext().getParent().inRoot();
    }

    /** Says where and why the input is no JSON. {@code record} is empty if the mistake is between two records. */
    static String describe(JsonProcessingException e, JsonParser parser, Optional<Place> record) {
        JsonLocation at = e.getLocation() == null ? parser.currentLocation() : e.getLocation();
        String line = "line " + at.getLineNr();
        return record.map(Place::toString).orElse(line)
                + (e instanceof StreamConstraintsException ? " is over a limit: " : ": not JSON: ") + cause(e)
                + " (" + line + ", column " + at.getColumnNr() + ")";
    }

    /** What Jackson says, without what it says of itself. */
    private static String cause(JsonProcessingException e) {
        String said = e.getOriginalMessage();
        if (said.startsWith("Unexpected end-of-input")) {
            return "the input ends before a string, an object or an array is closed";
        }
        if (said.startsWith("Invalid UTF-8")) {
            return "a character is not UTF-8; save the input as UTF-8";
        }
        return said.replaceFirst("(?s) \\((for \\w+ starting|not recognized) .*|: enable `.*", "")
                .replaceFirst(", from `.*`", "");
    }
}

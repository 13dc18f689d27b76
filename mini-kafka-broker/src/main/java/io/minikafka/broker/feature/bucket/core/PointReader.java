package io.minikafka.broker.feature.bucket.core;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.zip.GZIPInputStream;

/**
 * Reads one restore point as a stream. A tree of JSON would need a kilobyte for each remote segment, so it takes their lists out of the
 * text, and leaves the index of each list in its place. {@link PointJson} reads the rest.
 */
final class PointReader {
    private static final int BUFFER_BYTES = 8 << 10;
    private static final int PARTITION_DEPTH = 3;
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private final JsonParser in;
    private final Optional<Filter> filter;
    private final List<List<RemoteSegment>> lists = new ArrayList<>();
    private boolean isLaterFormat;
    private String section = ""; // the field of the restore point that is being read
    private String topicId; // null until the current partition has named it
    private Integer partition; // likewise

    /** Says which remote segments the result has. */
    interface Filter {
        boolean keeps(PartitionId partition, RemoteSegment segment);
    }

    private PointReader(JsonParser in, Optional<Filter> filter) {
        this.in = in;
        this.filter = filter;
    }

    /**
     * Returns only after gzip has checked its CRC, which is at the end.
     *
     * @param filter sees each remote segment before that check. Without one, all are skipped
     * @param requireKnown gets the format
     */
    static RestorePoint read(String key, byte[] compressed, Optional<Filter> filter, IntConsumer requireKnown)
            throws IOException {
        try (InputStream text = new GZIPInputStream(new ByteArrayInputStream(compressed), BUFFER_BYTES);
                JsonParser in = JSON.createParser(text)) {
            PointReader reader = new PointReader(in, filter);
            ByteArrayOutputStream rest = new ByteArrayOutputStream();
            Json.write(rest, reader::copyTo);
            JsonObject json = Json.readTrustedObject(key, new ByteArrayInputStream(rest.toByteArray()));
            requireKnown.accept(json.int32("format"));
            return PointJson.read(json, edit -> reader.lists.get(edit.int32("added")));
        } catch (EOFException e) {
            throw new IOException(
                    compressed.length == 0 ? "it is empty" : "it ends early, after " + compressed.length + " bytes", e);
        } catch (JsonProcessingException e) {
            throw new IOException("its JSON is not valid: " + e.getOriginalMessage(), e);
        }
    }

    private void copyTo(JsonGenerator out) throws IOException {
        for (JsonToken token = in.nextToken(); token != null; token = in.nextToken()) {
            JsonStreamContext place = in.getParsingContext();
            out.copyCurrentEvent(in);
            if (place.getNestingDepth() == 1 && place.hasCurrentName()) {
                section = place.getCurrentName();
                isLaterFormat |= section.equals("format") && token.isNumeric() && in.getIntValue() > PointJson.FORMAT;
            } else if (section.equals("partitions") && place.getNestingDepth() == PARTITION_DEPTH) {
                notePartition(token);
            } else if (section.equals("partitions")
                    && token == JsonToken.FIELD_NAME
                    && in.currentName().equals("added")) {
                out.writeNumber(lists.size());
                lists.add(segments());
            }
        }
    }

    private void notePartition(JsonToken token) throws IOException {
        if (token == JsonToken.START_OBJECT) {
            topicId = null;
            partition = null;
        } else if (token == JsonToken.VALUE_STRING && "topicId".equals(in.currentName())) {
            topicId = in.getText();
        } else if (token == JsonToken.VALUE_NUMBER_INT && "partition".equals(in.currentName())) {
            partition = in.getIntValue();
        }
    }

    private List<RemoteSegment> segments() throws IOException {
        JsonToken first = in.nextToken();
        if (isLaterFormat || filter.isEmpty()) {
            in.skipChildren();
            return List.of();
        }
        if (first != JsonToken.START_ARRAY || topicId == null || partition == null) {
            throw new IOException("\"added\" must be a list that follows \"topicId\" and \"partition\"");
        }
        PartitionId id = new PartitionId(topicId, partition);
        List<RemoteSegment> kept = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            RemoteSegment segment = PointJson.readSegment(Json.readTrustedObject("a remote segment", in));
            if (filter.get().keeps(id, segment)) {
                kept.add(segment);
            }
        }
        return List.copyOf(kept);
    }
}

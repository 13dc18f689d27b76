package io.minikafka.broker.http.stream;

import io.minikafka.broker.records.JsonRecords;
import io.minikafka.common.api.JsonRecord;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.RecordCursor;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes server-sent events in the format of the HTML standard. The data of an event is JSON on one line. */
final class StreamEvents {
    /** How long a browser waits before it reconnects. */
    private static final int RETRY_MS = 2000;

    /** A larger record is sent without value and headers, because an event must fit into memory. */
    static final int MAX_RECORD_BYTES = 1 << 20;

    /** The largest key that is still sent with such a record. */
    static final int MAX_KEY_BYTES = 1 << 16;

    private StreamEvents() {}

    /** How many records were read, how many of them matched the filter, were too much work for it, or had a value that it could not compare. */
    record Counts(long scanned, long matched, long skipped, long incomparable) {}

    /** The start offsets. A client that loses the connection before the first record resumes from them. */
    static ByteBuf beginning(String id) {
        return text("retry: " + RETRY_MS + "\nid: " + id + "\n\n");
    }

    /** Updates the id without an event. */
    static ByteBuf position(String id) {
        return text("id: " + id + "\n\n");
    }

    static ByteBuf comment(String comment) {
        return text(": " + comment + "\n\n");
    }

    static boolean isTruncated(RecordCursor record) {
        return record.sizeInBytes() > MAX_RECORD_BYTES || record.headerCount() > JsonRecord.MAX_RETURNED_HEADERS;
    }

    /** @param more further fields */
    static ByteBuf record(Optional<String> id, PartitionTail tail, Map<String, Json.Writer> more) {
        RecordCursor cursor = tail.record();
        Optional<String> transaction = JsonRecords.inJson(tail.outcome());
        boolean truncated = isTruncated(cursor);
        byte[] key = truncated && cursor.keySizeInBytes() > MAX_KEY_BYTES ? null : cursor.key();
        JsonRecord record = truncated
                ? new JsonRecord(cursor.offset(), cursor.timestamp(), key, null, List.of(), transaction)
                : new JsonRecord(
                        cursor.offset(), cursor.timestamp(), key, cursor.value(), cursor.headers(), transaction);
        return event(id.map(text -> "id: " + text + "\n").orElse(""), Json.objectOf(out -> {
            out.writeNumberField("partition", tail.number());
            record.writeFields(out);
            for (Map.Entry<String, Json.Writer> field : more.entrySet()) {
                out.writeFieldName(field.getKey());
                field.getValue().writeTo(out);
            }
            if (transaction.equals(Optional.of(JsonRecord.OPEN))) {
                out.writeNumberField("producerId", tail.producerId()); // the event of the transaction's end has it, too
            }
            if (truncated) {
                out.writeNumberField("size", cursor.sizeInBytes());
                out.writeBooleanField("truncated", true);
            }
        }));
    }

    /** The progress of a search. Its id lets a client that reconnects skip what was searched. */
    static ByteBuf progress(String id, Counts counts, List<JsonObject> partitions) {
        return event("id: " + id + "\nevent: progress\n", summary(JsonObject.EMPTY, counts, partitions));
    }

    /** The last event of a stream that is complete. */
    static ByteBuf end(String reason, Counts counts, List<JsonObject> partitions) {
        return event("event: end\n", summary(JsonObject.EMPTY.with("reason", reason), counts, partitions));
    }

    private static JsonObject summary(JsonObject first, Counts counts, List<JsonObject> partitions) {
        JsonObject json = first.with("scanned", counts.scanned()).with("matched", counts.matched());
        json = counts.skipped() == 0 ? json : json.with("skipped", counts.skipped());
        json = counts.incomparable() == 0 ? json : json.with("incomparable", counts.incomparable());
        return json.with("partitions", partitions);
    }

    /** How far a partition has been read. */
    static JsonObject positionOf(PartitionTail tail) {
        return JsonObject.EMPTY.with("partition", tail.number()).with("offset", tail.nextOffset());
    }

    /** Reports that the records from {@code from}, inclusive, to {@code to}, exclusive, were deleted before they could be sent. */
    static ByteBuf gap(int partition, long from, long to) {
        return event(
                "event: gap\n",
                JsonObject.EMPTY.with("partition", partition).with("from", from).with("to", to));
    }

    /** Reports that an open transaction holds back the next records of a partition. */
    static ByteBuf waiting(PartitionTail tail) {
        return event("event: waiting\n", positionOf(tail));
    }

    /** A client that shows records of open transactions learns what became of them. */
    static ByteBuf transaction(int partition, PartitionTail.Marker marker) {
        return event("event: transaction\n", Json.objectOf(out -> {
            out.writeNumberField("partition", partition);
            out.writeNumberField("producerId", marker.producerId());
            out.writeBooleanField("committed", marker.committed());
            out.writeNumberField("offset", marker.offset());
        }));
    }

    /** The last event of a stream that has failed. */
    static ByteBuf failed(BrokerException failure) {
        return event("event: failed\n", RpcError.of(failure));
    }

    /** An event whose data is there already. */
    static ByteBuf event(String head, ByteBuf data) {
        ByteBuf out = Unpooled.buffer(head.length() + data.readableBytes() + 2);
        out.writeCharSequence(head, StandardCharsets.UTF_8);
        out.writeBytes(data);
        out.writeCharSequence("\n\n", StandardCharsets.UTF_8);
        return out;
    }

    static ByteBuf event(String head, Json.Writer data) {
        ByteBuf out = Unpooled.buffer(256);
        out.writeCharSequence(head, StandardCharsets.UTF_8);
        out.writeCharSequence("data: ", StandardCharsets.UTF_8);
        Json.writeToMemory(new ByteBufOutputStream(out), data);
        out.writeCharSequence("\n\n", StandardCharsets.UTF_8);
        return out;
    }

    private static ByteBuf text(String text) {
        return Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.UTF_8));
    }
}

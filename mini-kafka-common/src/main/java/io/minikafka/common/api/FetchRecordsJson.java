package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.api.Fetch.Diverging;
import io.minikafka.common.api.Fetch.Offsets;
import io.minikafka.common.api.Fetch.Records;
import io.minikafka.common.filter.Search;
import io.minikafka.common.record.AbortedTransaction;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.io.IOException;
import java.util.OptionalInt;

/** The JSON form of one partition in the result of a fetch. */
final class FetchRecordsJson {
    private FetchRecordsJson() {}

    static Records read(JsonObject in) {
        return new Records(
                Lists.readPartition(in),
                Offsets.read(in),
                in.int32("size", 0, Integer.MAX_VALUE, 0),
                in.listOrEmpty(
                        "abortedTransactions",
                        one -> new AbortedTransaction(one.int64("producerId"), one.int64("firstOffset"))),
                in.has("records") ? in.list("records", JsonRecord::read) : null,
                Diverging.readFrom(in).orElse(null),
                in.has("preferredReplica") ? OptionalInt.of(in.int32("preferredReplica")) : OptionalInt.empty(),
                in.has("nextOffset") ? Search.Progress.read(in) : null,
                RpcError.readFrom(in).orElse(null),
                in.int32("epochBefore", -1, Integer.MAX_VALUE, -1),
                in.bool("mayLackTombstones", false));
    }

    static void write(JsonGenerator out, Records element) throws IOException {
        Lists.writePartition(out, element.partition);
        element.offsets.writeFields(out);
        if (element.records.isEmpty()) {
            FieldName.SIZE.write(out, element.size);
        }
        if (!element.abortedTransactions.isEmpty()) {
            writeAborted(out, element);
        }
        if (element.records.isPresent()) {
            Lists.write(out, "records", element.records.get());
        }
        if (element.diverging.isPresent()) {
            element.diverging.get().writeInto(out);
        }
        if (element.preferredReplica.isPresent()) {
            out.writeNumberField("preferredReplica", element.preferredReplica.getAsInt());
        }
        if (element.searched.isPresent()) {
            element.searched.get().writeFields(out);
        }
        if (element.mayLackTombstones) {
            out.writeBooleanField("mayLackTombstones", true);
        }
        if (element.epochBefore >= 0) {
            out.writeNumberField("epochBefore", element.epochBefore);
        }
        RpcError.writeInto(out, element.error);
    }

    private static void writeAborted(JsonGenerator out, Records element) throws IOException {
        Json.writeObjects(out, "abortedTransactions", element.abortedTransactions, (fields, aborted) -> {
            fields.writeNumberField("producerId", aborted.producerId);
            fields.writeNumberField("firstOffset", aborted.firstOffset);
        });
    }
}

package io.minikafka.broker.feature.bucket.core;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.Set;

/**
 * What the driver asks of each broker. A step ends on all brokers before the next begins.
 *
 * @param point for {@link Kind#FOLLOW}, the newest restore point; otherwise the one that the round is going to write
 * @param isFull for {@link Kind#FOLLOW}, whether a new chain begins; for {@link Kind#UPLOAD}, whether the tails are uploaded anew
 * @param resave partitions of which the bucket has lost a remote segment, and which are therefore uploaded anew
 * @param damaged keys of such remote segments, which a listing may take for intact
 */
public record Step(Kind kind, PointId point, boolean isFull, Set<PartitionId> resave, Set<String> damaged)
        implements Json.ObjectWriter {

    /** The steps in their order. */
    public enum Kind {
        /** Reports the tags that prove the ownership of the bucket. */
        TAGS,
        /** Agrees to a restore point of {@link ChainRepair}, unless this broker knows that tiered topics need a later one. */
        REBUILD,
        /** Agrees to it in any case, because an operator has asked for it. */
        REBUILD_WITH_LOSS,
        /** Reads the restore points up to the given one. */
        FOLLOW,
        /** Notes the log start offsets, and holds the transaction coordinator. */
        HOLD,
        NOTE_OFFSETS,
        NOTE_RECORDS,
        /** Releases the coordinator, notes the schemas, and pins the logs. */
        RELEASE,
        UPLOAD,
        /** Stores the tag of the round. */
        CLAIM,
        /** Ends a round that has failed. */
        CANCEL
    }

    static Step of(Kind kind, PointId point) {
        return new Step(kind, point, false, Set.of(), Set.of());
    }

    public static Step read(JsonObject in) {
        return new Step(
                in.oneOf("kind", Kind.class),
                PointJson.readId(in),
                in.bool("full", false),
                Set.copyOf(in.list("resave", PointJson::readPartition)),
                Set.copyOf(in.listOrEmpty("damaged", one -> one.string("key"))));
    }

    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        out.writeStringField("kind", kind.name());
        PointJson.writeId(out, point);
        out.writeBooleanField("full", isFull);
        Json.writeObjects(out, "resave", resave, PointJson::writePartition);
        Json.writeObjects(out, "damaged", damaged, (fields, key) -> fields.writeStringField("key", key));
    }
}

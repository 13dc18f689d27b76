package io.minikafka.broker.metadata;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.time.Instant;

/**
 * Says that a topic has its records from a restore point. Clients can neither read nor write it until the restore is finished.
 *
 * @param savedName the name of the topic in the restore point
 * @param point the number of the restore point
 * @param timeMs the time of the restore point
 */
public record TopicRestore(String savedName, long point, long timeMs, boolean isFinished) {
    /** The command line that repeats this restore into the topic {@code name}. */
    public String command(String name) {
        return "mini-kafka topics restore " + savedName + " --at " + Instant.ofEpochMilli(timeMs)
                + (name.equals(savedName) ? "" : " --as " + name);
    }

    /** Says why the topic {@code name} cannot be used yet, with the remedy. */
    public String unfinished(String name) {
        return "topic " + name + " cannot be used until its restore is finished; if that was interrupted, run \""
                + command(name) + "\", or delete the topic";
    }

    static TopicRestore read(JsonObject in) {
        return new TopicRestore(
                in.string("savedName"), in.int64("point"), in.int64("timeMs"), in.bool("finished", false));
    }

    void writeFields(JsonGenerator out) throws IOException {
        out.writeStringField("savedName", savedName);
        out.writeNumberField("point", point);
        out.writeNumberField("timeMs", timeMs);
        out.writeBooleanField("finished", isFinished);
    }
}

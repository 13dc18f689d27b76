package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.Locale;

/** What a node does in its cluster, as Kafka's {@code process.roles} says. */
public enum NodeRole {
    /** Has partitions, and may vote. */
    COMBINED,
    /** Has partitions, and never votes. */
    BROKER,
    /** May vote. It has no partitions, and clients are not told of it. */
    CONTROLLER;

    private static final String FIELD = "role";

    public boolean hasPartitions() {
        return this != CONTROLLER;
    }

    public boolean mayVote() {
        return this != BROKER;
    }

    /** Reads the field {@code role}; {@link #COMBINED} without it. */
    public static NodeRole read(JsonObject in) {
        return in.has(FIELD) ? in.oneOf(FIELD, NodeRole.class) : COMBINED;
    }

    /** Writes the field {@code role}, unless this is {@link #COMBINED}. */
    public void writeField(JsonGenerator out) throws IOException {
        if (this != COMBINED) {
            out.writeStringField(FIELD, name().toLowerCase(Locale.ROOT));
        }
    }

    /** The form of {@link #writeField} that generated messages call. */
    static void write(JsonGenerator out, NodeRole role) throws IOException {
        role.writeField(out);
    }
}

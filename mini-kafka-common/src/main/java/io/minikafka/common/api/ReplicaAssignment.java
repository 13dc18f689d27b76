package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;

/** The field {@code replicas}: the brokers of new partitions, the preferred leader first. Without it, the cluster chooses them. */
public final class ReplicaAssignment {
    private static final String NAME = "replicas";

    private ReplicaAssignment() {}

    public static List<List<Integer>> read(JsonObject in) {
        return in.listOrEmpty(NAME, partition -> partition.int32s("brokers"));
    }

    public static void write(JsonGenerator out, List<List<Integer>> replicas) throws IOException {
        if (!replicas.isEmpty()) {
            Json.writeObjects(out, NAME, replicas, (fields, brokers) -> Lists.writeInts(fields, "brokers", brokers));
        }
    }
}

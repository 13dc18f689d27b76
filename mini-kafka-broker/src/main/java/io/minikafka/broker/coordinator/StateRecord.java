package io.minikafka.broker.coordinator;

import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.rpc.Json;
import java.util.Optional;

/**
 * A record of a {@link ShardLog}. Key and value are JSON, so that people can read the log.
 *
 * @param value empty if the record is a tombstone
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
public record StateRecord(byte[] key, Optional<byte[]> value) {
    /** A record whose value is an object with these fields. */
    public static StateRecord of(byte[] key, ApiMessage fields) {
        return new StateRecord(key, Optional.of(Json.bytes(fields)));
    }

    public static StateRecord tombstone(byte[] key) {
        return new StateRecord(key, Optional.empty());
    }
}

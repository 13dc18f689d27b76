package io.minikafka.common.formats;

import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** How a record names its schema: by id or by guid. It can be the key of a map. */
public final class SchemaId {
    private final int id;
    private final UUID guid; // null if the id counts

    private SchemaId(int id, UUID guid) {
        this.id = id;
        this.guid = guid;
    }

    public static SchemaId of(int id) {
        return new SchemaId(id, null);
    }

    public static SchemaId of(UUID guid) {
        return new SchemaId(-1, Objects.requireNonNull(guid));
    }

    /** -1 if there is a guid. */
    public int id() {
        return id;
    }

    public Optional<UUID> guid() {
        return Optional.ofNullable(guid);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SchemaId
                && id == ((SchemaId) other).id
                && Objects.equals(guid, ((SchemaId) other).guid);
    }

    @Override
    public int hashCode() {
        return guid == null ? id : guid.hashCode();
    }

    /** Such as "id 7". */
    @Override
    public String toString() {
        return guid == null ? "id " + id : "guid " + guid;
    }
}

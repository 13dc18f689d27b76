package io.minikafka.broker.feature.schema;
/**
 * How much the registry holds, with what is soft-deleted.
 *
 * @param bytes as {@code schema.registry.max.bytes} counts them
 */
public record SchemaStats(int subjects, int schemas, long bytes) {
    static final SchemaStats NONE = new SchemaStats(0, 0, 0);

    /** What the fingerprints and indexes of a schema take. The setting does not count them. */
    private static final int HEAP_BYTES_OF_SCHEMA = 800;

    public long heapBytes() {
        return bytes + (long) HEAP_BYTES_OF_SCHEMA * schemas;
    }
}

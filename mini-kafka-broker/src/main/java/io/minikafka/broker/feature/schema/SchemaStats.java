package io.minikafka.broker.feature.schema;
/**
 * How much the registry holds, with what is soft-deleted.
 *
 * @param bytes as {@code schema.registry.max.bytes} counts them
 */
public record SchemaStats(int subjects, int schemas, long bytes) {
    static final SchemaStats NONE = new SchemaStats(0, 0, 0);
}

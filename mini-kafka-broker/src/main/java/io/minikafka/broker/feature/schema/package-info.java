/**
 * The schema registry. {@link io.minikafka.broker.feature.schema.Schemas} serves its methods on the leader of {@code __schemas}.
 * Each broker finds the schema of a record with {@link io.minikafka.broker.feature.schema.SchemaLookup}, which the core knows as
 * {@code RecordSchemas}.
 *
 * <p>The thread {@code mini-kafka-schemas} owns the state. {@code mini-kafka-formats} parses, compares and decodes.
 * {@code mini-kafka-checks} runs the comparisons that are slow.
 */
package io.minikafka.broker.feature.schema;

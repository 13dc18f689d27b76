/**
 * The schema registry. {@link io.minikafka.broker.feature.schema.Schemas} serves its methods on the leader of {@code __schemas}.
 * Each broker finds the schema of a record with {@link io.minikafka.broker.feature.schema.SchemaLookup}, which the core knows as
 * {@code RecordSchemas}.
 *
 * <p>The thread {@code mini-kafka-schemas} owns the state. {@code mini-kafka-formats} parses, compares and decodes.
 * {@code mini-kafka-checks} runs the comparisons that are slow.
 *
 * <p>{@code SchemaFeature} creates the schema registry on first use. {@code RegistryRoutes} translates REST requests
 * into JSON-RPC methods. In a cluster, {@code SchemaRouting} forwards them to the leader of {@code __schemas}, which
 * runs {@code Schemas}.
 *
 * <p>{@code SchemaReads}, {@code SchemaRules} and {@code SubjectRules} are pure: they take the state and a request, and
 * return a result and the records to write. {@code SchemaShard} persists the records, and responds only after they are
 * committed. {@code OfferedSchema} finds the stored schema that equals the one in a request, and {@code SchemaIds}
 * assigns the ids of new schemas.
 *
 * <p>All code for specific formats is in {@code mini-kafka-formats.jar}. The broker and the command line load it
 * through {@code Formats}, which returns a {@code ParsedSchema} for each schema.
 *
 * <p>To validate records, {@code BatchWriter} applies {@code SchemaCheck} during its ordinary pass over a batch. A
 * write with an unknown schema id waits in {@code WriteOrder}, and is retried after the lookup.
 *
 * <p>The formats thread validates one change at a time, and reads the state of the schemas thread directly. This is
 * safe because that state changes only when the formats thread submits a change. If a parsed schema was evicted from
 * the cache, a worker or writer thread parses it again under the same lock. A slow check works on copies of the
 * schemas, and then returns its change to the formats thread for a new decision.
 */
package io.minikafka.broker.feature.schema;

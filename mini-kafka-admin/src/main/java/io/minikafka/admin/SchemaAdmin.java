package io.minikafka.admin;

import io.minikafka.common.schema.Compatibility;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The calls to the schema registry: see {@link Admin#schemas}. {@link SchemaOption} says what each option does. */
public interface SchemaAdmin {
    /** Adds a version to a subject, unless it has the schema. The result has no text. Fails with INVALID_SCHEMA or INCOMPATIBLE_SCHEMA. */
    CompletableFuture<SchemaVersion> registerSchema(String subject, Schema schema, SchemaOption... options);

    /** Adds a version with the id and the number that it had in another registry. The mode must be IMPORT. */
    CompletableFuture<SchemaVersion> importSchema(String subject, int version, int id, Schema schema);

    /** The version of a subject that has this schema. Fails with SUBJECT_NOT_FOUND or SCHEMA_NOT_FOUND. */
    CompletableFuture<SchemaVersion> findSchema(String subject, Schema schema, SchemaOption... options);

    /** Why the schema cannot be the next version of a subject; empty if it can. */
    CompletableFuture<List<String>> checkSchema(String subject, Schema schema);

    /** Why the schema is not compatible with one version, at this level; empty if it is. */
    CompletableFuture<List<String>> checkSchema(String subject, int version, Schema schema, Compatibility level);

    /** One version, or {@link SchemaVersion#LATEST}. Fails with SUBJECT_NOT_FOUND or VERSION_NOT_FOUND. */
    CompletableFuture<SchemaVersion> getSchema(String subject, int version, SchemaOption... options);

    /** As {@link #getSchema(String, int, SchemaOption...)}, for one of the versions that have this id. Fails with SCHEMA_NOT_FOUND. */
    CompletableFuture<SchemaVersion> getSchemaById(int id, SchemaOption... options);

    /** As {@link #getSchemaById}, for a guid. */
    CompletableFuture<SchemaVersion> getSchemaByGuid(String guid, SchemaOption... options);

    /** The versions to which a schema refers, directly or not: each once, and after those that it needs. Option: SERIALIZED. */
    CompletableFuture<List<SchemaVersion>> getReferencedSchemas(int id, SchemaOption... options);

    /** The versions of all subjects, by subject and number. */
    CompletableFuture<List<SchemaVersion>> listSchemas(SchemaOption... options);

    /** The versions of one subject. Fails with SUBJECT_NOT_FOUND. */
    CompletableFuture<List<SchemaVersion>> listSchemas(String subject, SchemaOption... options);

    /** Deletes one version, {@link SchemaVersion#LATEST} or {@link SchemaVersion#ALL}, and returns the numbers. Fails with SCHEMA_REFERENCED. */
    CompletableFuture<List<Integer>> deleteSchemas(String subject, int version, SchemaOption... options);

    /**
     * As {@link #deleteSchemas(String, int, SchemaOption...)}, but fails with SCHEMA_OPERATION_NOT_PERMITTED if {@code last} is no longer the last of
     * the versions to delete.
     *
     * @param last the version as the caller has read it; for {@link SchemaVersion#ALL} the highest one, also if it is soft-deleted
     */
    CompletableFuture<List<Integer>> deleteSchemas(
            String subject, int version, SchemaVersion last, SchemaOption... options);

    /** The settings of the subjects that have any, and the global ones under the empty name. */
    CompletableFuture<Map<String, SubjectSettings>> describeSubjects();

    /** Changes the settings of a subject, or with the empty name the global ones. Returns what was set before. */
    CompletableFuture<SubjectSettings> alterSubject(String subject, SubjectSettings settings, SchemaOption... options);
}

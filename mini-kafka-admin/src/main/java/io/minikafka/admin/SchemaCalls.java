package io.minikafka.admin;

import io.minikafka.common.api.AlterSubjects;
import io.minikafka.common.api.CheckSchema;
import io.minikafka.common.api.DeleteSchemas;
import io.minikafka.common.api.DescribeSubjects;
import io.minikafka.common.api.FindSchema;
import io.minikafka.common.api.GetSchema;
import io.minikafka.common.api.ListSchemas;
import io.minikafka.common.api.RegisterSchema;
import io.minikafka.common.schema.Compatibility;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The requests about schemas. Any broker answers them. For any thread. */
final class SchemaCalls implements SchemaAdmin {
    private final AdminCalls calls;

    SchemaCalls(AdminCalls calls) {
        this.calls = calls;
    }

    @Override
    public CompletableFuture<SchemaVersion> registerSchema(String subject, Schema schema, SchemaOption... options) {
        return calls.call("registering a schema for " + subject, new RegisterSchema.Request(subject, schema, options))
                .thenApply(result -> result.version);
    }

    @Override
    public CompletableFuture<SchemaVersion> importSchema(String subject, int version, int id, Schema schema) {
        return calls.call(
                        "importing a schema for " + subject,
                        new RegisterSchema.Request(subject, schema, OptionalInt.of(id), OptionalInt.of(version)))
                .thenApply(result -> result.version);
    }

    @Override
    public CompletableFuture<SchemaVersion> findSchema(String subject, Schema schema, SchemaOption... options) {
        return calls.call("finding a schema in " + subject, new FindSchema.Request(subject, schema, options))
                .thenApply(result -> result.version);
    }

    @Override
    public CompletableFuture<List<String>> checkSchema(String subject, Schema schema) {
        return calls.call(
                        "checking a schema for " + subject,
                        new CheckSchema.Request(subject, SchemaVersion.ALL, schema, Optional.empty()))
                .thenApply(result -> result.reasons);
    }

    @Override
    public CompletableFuture<List<String>> checkSchema(
            String subject, int version, Schema schema, Compatibility level) {
        return calls.call(
                        "checking a schema for " + subject,
                        new CheckSchema.Request(subject, version, schema, Optional.of(level)))
                .thenApply(result -> result.reasons);
    }

    @Override
    public CompletableFuture<SchemaVersion> getSchema(String subject, int version, SchemaOption... options) {
        return getSchema(GetSchema.Request.ofVersion(subject, version, options));
    }

    @Override
    public CompletableFuture<SchemaVersion> getSchemaById(int id, SchemaOption... options) {
        return getSchema(GetSchema.Request.ofId(id, options));
    }

    @Override
    public CompletableFuture<SchemaVersion> getSchemaByGuid(String guid, SchemaOption... options) {
        return getSchema(GetSchema.Request.ofGuid(guid, options));
    }

    @Override
    public CompletableFuture<List<SchemaVersion>> getReferencedSchemas(int id, SchemaOption... options) {
        return calls.call(
                        "getting the references of schema " + id,
                        GetSchema.Request.ofId(
                                id,
                                Stream.concat(Stream.of(options), Stream.of(SchemaOption.WITH_REFERENCES))
                                        .toArray(SchemaOption[]::new)))
                .thenApply(result -> result.referenced);
    }

    @Override
    public CompletableFuture<List<SchemaVersion>> listSchemas(SchemaOption... options) {
        return listSchemas("", options);
    }

    @Override
    public CompletableFuture<List<SchemaVersion>> listSchemas(String subject, SchemaOption... options) {
        return calls.call("listing schemas", new ListSchemas.Request(subject, options))
                .thenApply(result -> result.versions);
    }

    @Override
    public CompletableFuture<List<Integer>> deleteSchemas(String subject, int version, SchemaOption... options) {
        return delete(new DeleteSchemas.Request(subject, version, options));
    }

    @Override
    public CompletableFuture<List<Integer>> deleteSchemas(
            String subject, int version, SchemaVersion last, SchemaOption... options) {
        OptionalInt lastVersion = version == SchemaVersion.ALL ? OptionalInt.of(last.version) : OptionalInt.empty();
        return delete(new DeleteSchemas.Request(subject, version, lastVersion, OptionalInt.of(last.id), options));
    }

    @Override
    public CompletableFuture<Map<String, SubjectSettings>> describeSubjects() {
        return calls.call("describing subjects", new DescribeSubjects.Request(""))
                .thenApply(result -> {
                    Map<String, SubjectSettings> all = new TreeMap<>(result.subjects);
                    all.put("", result.global);
                    return all;
                });
    }

    @Override
    public CompletableFuture<SubjectSettings> alterSubject(
            String subject, SubjectSettings settings, SchemaOption... options) {
        return calls.call("changing settings of schemas", new AlterSubjects.Request(subject, settings, options))
                .thenApply(result -> result.before);
    }

    private CompletableFuture<List<Integer>> delete(DeleteSchemas.Request request) {
        String what = "deleting schemas of " + request.subject;
        // A repeated request for the latest version could delete the one before it, too.
        return (request.version == SchemaVersion.LATEST ? calls.callOnce(what, request) : calls.call(what, request))
                .thenApply(result -> result.versions);
    }

    private CompletableFuture<SchemaVersion> getSchema(GetSchema.Request request) {
        return calls.call("getting a schema", request).thenApply(result -> result.found);
    }
}

package io.minikafka.broker.feature.schema;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.security.Access;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.AlterSubjects;
import io.minikafka.common.api.DeleteSchemas;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.schema.SchemaMode;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides about the deletes and the settings of one client. Pure, as {@link SchemaRules} is. */
record SubjectRules(SchemaState state, Access access, long maxBytes) {

    Change<DeleteSchemas.Result> delete(DeleteSchemas.Request request) {
        String subject = Contexts.subject(state, request.validate.orElse(request.subject));
        Subjects.require(state, access, AclOperation.DELETE, subject);
        requireWritable(subject);
        boolean permanent = request.has(SchemaOption.PERMANENT);
        List<Version> versions = toDelete(subject, request, permanent);
        versions.forEach(version -> requireUnreferenced(version, request, permanent));
        List<StateRecord> records = new ArrayList<>();
        versions.forEach(version ->
                records.add(permanent ? SchemaRecords.without(version) : SchemaRecords.of(version.asDeleted())));
        if (permanent) {
            Set<Version> gone = Set.copyOf(versions);
            List<Integer> freed = versions.stream()
                    .map(Version::id)
                    .distinct()
                    .filter(id -> state.withId(id).allMatch(gone::contains))
                    .toList();
            freed.forEach(id -> records.add(SchemaRecords.withoutSchema(id)));
            freed.stream()
                    .limit(state.roomForDeletedIds())
                    .forEach(id ->
                            records.add(SchemaRecords.deletedId(state.schema(id).orElseThrow())));
            if (request.version == SchemaVersion.ALL && state.settings().containsKey(subject)) {
                records.add(SchemaRecords.of(subject, SubjectSettings.NONE));
            }
        }
        return new Change<>(
                new DeleteSchemas.Result(versions.stream().map(Version::number).toList()),
                request.validate.isPresent() ? List.of() : records);
    }

    private List<Version> toDelete(String subject, DeleteSchemas.Request request, boolean permanent) {
        SchemaReads reads = new SchemaReads(state, access);
        List<Version> all = reads.versions(subject, true);
        request.lastVersion.ifPresent(last -> requireNoneAfter(last, all));
        boolean isWhole = request.version == SchemaVersion.ALL;
        List<Version> named = isWhole ? all : List.of(reads.version(subject, request.version, true));
        request.lastId.ifPresent(id -> requireId(id, named.getLast()));
        List<Version> live = named.stream().filter(state::isLive).toList();
        String name = isWhole ? "subject " + subject : named.get(0).text();
        if (permanent && !live.isEmpty() && request.validate.isEmpty()) {
            throw BrokerException.ofElement(
                    isWhole ? ErrorCode.SUBJECT_NOT_SOFT_DELETED : ErrorCode.VERSION_NOT_SOFT_DELETED,
                    name + " has to be soft-deleted before it is deleted permanently");
        }
        if (!permanent && live.isEmpty()) {
            throw BrokerException.ofElement(
                    isWhole ? ErrorCode.SUBJECT_SOFT_DELETED : ErrorCode.VERSION_SOFT_DELETED,
                    name + " is soft-deleted already; a permanent delete removes it");
        }
        return permanent ? named : live;
    }

    private static void requireNoneAfter(int last, List<Version> versions) {
        for (Version version : versions) {
            if (version.number() > last) {
                throw SchemaRules.notPermitted(version.text() + " was added after version " + last
                        + ", the last one that the request expects");
            }
        }
    }

    private static void requireId(int id, Version last) {
        if (last.id() != id) {
            throw SchemaRules.notPermitted(last.text() + " has the id " + last.id() + ", but the request expects " + id
                    + " for the last version to delete, so the subject has changed");
        }
    }

    /** The id of a soft-deleted version still decodes, so what it refers to has to stay. */
    private void requireUnreferenced(Version version, DeleteSchemas.Request request, boolean permanent) {
        Optional<Version> referrer = state.referrers(version)
                .filter(other -> permanent || state.isLive(other))
                .filter(other ->
                        request.version != SchemaVersion.ALL || !other.subject().equals(version.subject()))
                .findFirst();
        if (referrer.isPresent()) {
            String name = referrer.filter(other -> Subjects.mayRead(state, access, other.subject()))
                    .map(Version::text)
                    .orElse("another schema");
            throw BrokerException.ofElement(
                    ErrorCode.SCHEMA_REFERENCED,
                    name + " refers to " + version.text() + "; delete it " + (permanent ? "permanently " : "")
                            + "first");
        }
    }

    Change<SubjectSettings> alter(AlterSubjects.Request request) {
        boolean isLiteral = request.has(SchemaOption.IMPORT);
        String subject = isLiteral ? request.subject : Contexts.subjectOrGlobal(state, request.subject);
        if (subject.isEmpty()) {
            access.requireCluster(AclOperation.ALTER_CONFIGS);
        } else {
            Subjects.require(state, access, AclOperation.ALTER_CONFIGS, subject);
        }
        if (!isLiteral) {
            Contexts.requireDefault(state, subject);
        } else if (Contexts.isQualified(subject)) {
            access.requireCluster(AclOperation.ALTER); // the name would hide that of another subject
        }
        SubjectSettings before = state.settings(subject);
        SubjectSettings after = request.settings.or(new SubjectSettings(
                before.compatibility.filter(kept -> !request.has(SchemaOption.RESET_COMPATIBILITY)),
                before.mode.filter(kept -> !request.has(SchemaOption.RESET_MODE)),
                before.normalize.filter(kept -> !request.has(SchemaOption.RESET_NORMALIZE)),
                before.policy.filter(kept -> !request.has(SchemaOption.RESET_POLICY))));
        if (after.mode.equals(before.mode) && !after.equals(before)) {
            requireWritable(subject);
        }
        if (request.settings.mode.equals(Optional.of(SchemaMode.IMPORT))) {
            requireImportable(subject, request);
        }
        if (after.equals(before)) {
            return Change.none(before);
        }
        if (before.equals(SubjectSettings.NONE) && !subject.isEmpty()) {
            SchemaRules.requireRoom(state, SchemaState.ENTRY_BYTES, maxBytes);
        }
        return new Change<>(before, List.of(SchemaRecords.of(subject, after)));
    }

    private void requireImportable(String subject, AlterSubjects.Request request) {
        access.requireCluster(AclOperation.ALTER);
        Stream<Version> scope = subject.isEmpty() ? state.versions() : state.versions(subject).stream();
        if (!request.has(SchemaOption.FORCE)
                && state.mode(subject) != SchemaMode.IMPORT
                && scope.anyMatch(state::isLive)) {
            throw SchemaRules.notPermitted(name(subject) + " has versions, so the mode IMPORT needs force");
        }
    }

    private void requireWritable(String subject) {
        if (state.mode(subject) == SchemaMode.READONLY) {
            throw SchemaRules.notPermitted(name(subject) + " has the mode READONLY; this change needs READWRITE");
        }
    }

    private static String name(String subject) {
        return subject.isEmpty() ? "the registry" : "subject " + subject;
    }
}

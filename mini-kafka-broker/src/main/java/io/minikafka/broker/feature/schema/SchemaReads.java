package io.minikafka.broker.feature.schema;

import io.minikafka.broker.security.Access;
import io.minikafka.common.api.DescribeSubjects;
import io.minikafka.common.api.GetSchema;
import io.minikafka.common.api.ListSchemas;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaReference;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import io.minikafka.common.text.Phrases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers the requests of one client that need no parser. Pure: it throws a {@link BrokerException} or returns the result. */
record SchemaReads(SchemaState state, Access access) {

    GetSchema.Result get(GetSchema.Request request) {
        String subject = Contexts.subject(state, request.subject);
        Version found;
        if (request.id.isPresent() || request.guid.isPresent()) {
            List<Version> versions = withId(subject, request.id, request.guid);
            found = versions.stream().filter(state::isLive).findFirst().orElse(versions.get(0));
        } else {
            Subjects.requireRead(state, access, subject);
            found = version(subject, request.version, request.has(SchemaOption.DELETED));
        }
        SchemaVersion described = state.describe(found);
        if (!request.has(SchemaOption.WITH_REFERENCES)) {
            return new GetSchema.Result(described, List.of(), List.of());
        }
        List<SchemaVersion> referenced = referenced(described.schema);
        referenced.forEach(version -> Subjects.requireRead(state, access, version.subject));
        List<String> subjects = visible(state.withId(found.id()))
                .map(Version::subject)
                .distinct()
                .toList();
        Stream<String> named =
                Stream.concat(subjects.stream(), referenced.stream().map(version -> version.subject));
        return new GetSchema.Result(described, referenced, subjects, Subjects.topicsByRecordName(state, named));
    }

    /** At least one version, and only those that the client may see. */
    private List<Version> withId(String subject, OptionalInt id, Optional<String> guid) {
        if (!subject.isEmpty()) {
            Subjects.requireRead(state, access, subject);
        }
        String name = id.isPresent() ? "id " + id.getAsInt() : "guid " + Phrases.shortened(guid.orElseThrow(), 40);
        List<Version> all = (id.isPresent()
                        ? state.withId(id.getAsInt())
                        : state.withGuid(guid.orElseThrow().toLowerCase(Locale.ROOT)))
                .filter(version -> subject.isEmpty() || version.subject().equals(subject))
                .toList();
        if (all.isEmpty()) {
            throw BrokerException.ofElement(
                    ErrorCode.SCHEMA_NOT_FOUND,
                    (subject.isEmpty() ? "the registry" : "subject " + subject) + " has no schema with " + name);
        }
        List<Version> visible = visible(all.stream()).toList();
        if (visible.isEmpty()) {
            throw Subjects.refusalOfId(access, all.get(0).subject(), name);
        }
        return visible;
    }

    private Stream<Version> visible(Stream<Version> versions) {
        return versions.filter(version -> Subjects.mayRead(state, access, version.subject()));
    }

    List<Version> live(String subject) {
        return state.versions(subject).stream().filter(state::isLive).toList();
    }

    /** Returns the versions of a subject, and throws SUBJECT_NOT_FOUND if it has none. */
    List<Version> versions(String subject, boolean withDeleted) {
        List<Version> versions = withDeleted ? state.versions(subject) : live(subject);
        if (versions.isEmpty()) {
            throw BrokerException.ofElement(ErrorCode.SUBJECT_NOT_FOUND, "subject " + subject + " not found");
        }
        return versions;
    }

    Version version(String subject, int number, boolean withDeleted) {
        if (number == SchemaVersion.LATEST) {
            return latest(versions(subject, withDeleted));
        }
        return state.version(subject, number)
                .filter(version -> withDeleted || state.isLive(version))
                .orElseThrow(() -> BrokerException.ofElement(
                        ErrorCode.VERSION_NOT_FOUND,
                        "subject " + subject + " has no version " + number + "; its latest is "
                                + latest(versions(subject, withDeleted)).number()));
    }

    /** Returns the latest live version, or the latest deleted one if none is live. */
    Version latest(List<Version> versions) {
        return versions.stream()
                .max(Comparator.comparing(state::isLive).thenComparingInt(Version::number))
                .orElseThrow();
    }

    /** Returns all direct and indirect references of the schema, each once and after its own references. */
    List<SchemaVersion> referenced(Schema schema) {
        List<SchemaVersion> all = new ArrayList<>();
        addReferenced(schema, new HashSet<>(), all);
        return all;
    }

    private void addReferenced(Schema schema, Set<Version> seen, List<SchemaVersion> all) {
        for (SchemaReference reference : schema.references) {
            Version version = version(reference.subject, reference.version, true);
            if (seen.add(version)) {
                SchemaVersion described = state.describe(version);
                addReferenced(described.schema, seen, all);
                all.add(described);
            }
        }
    }

    ListSchemas.Result list(ListSchemas.Request request) {
        boolean deletedOnly = request.has(SchemaOption.DELETED_ONLY);
        boolean withDeleted = deletedOnly || request.has(SchemaOption.DELETED);
        Stream<Version> versions = visible(candidates(request, withDeleted))
                .filter(version -> version.subject().startsWith(request.subjectPrefix))
                .filter(version -> withDeleted || state.isLive(version));
        if (request.has(SchemaOption.LATEST_ONLY)) {
            versions =
                    versions
                            .collect(Collectors.groupingBy(Version::subject, TreeMap::new, Collectors.toList()))
                            .values()
                            .stream()
                            .map(this::latest);
        }
        return new ListSchemas.Result(versions.filter(version -> !deletedOnly || !state.isLive(version))
                .skip(request.offset)
                .limit(request.limit)
                .map(state::describe)
                .map(version -> request.has(SchemaOption.WITH_SCHEMAS) ? version : version.withoutText())
                .toList());
    }

    private Stream<Version> candidates(ListSchemas.Request request, boolean withDeleted) {
        String subject = Contexts.subject(state, request.subject);
        if (request.id.isPresent()) {
            return withId(subject, request.id, Optional.empty()).stream();
        }
        if (subject.isEmpty()) {
            return state.versions();
        }
        Subjects.requireRead(state, access, subject);
        return request.referenced == SchemaVersion.ALL
                ? versions(subject, withDeleted).stream()
                : state.referrers(version(subject, request.referenced, true));
    }

    DescribeSubjects.Result describe(DescribeSubjects.Request request) {
        Map<String, SubjectSettings> own = new TreeMap<>();
        if (request.subject.isEmpty()) {
            own.putAll(state.settings());
            own.keySet().removeIf(subject -> !Subjects.mayRead(state, access, subject));
        } else {
            String subject = Contexts.subjectOrGlobal(state, request.subject);
            if (!subject.isEmpty()) {
                Subjects.requireRead(state, access, subject);
                own.computeIfAbsent(request.subject, asked -> state.settings().get(subject));
            }
        }
        return new DescribeSubjects.Result(
                state.effective(""), own, state.ids().jumpedAt(), state.ids().jumpedMs());
    }
}

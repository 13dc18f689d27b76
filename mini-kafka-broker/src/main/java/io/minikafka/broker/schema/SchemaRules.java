package io.minikafka.broker.schema;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.security.Access;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.CheckSchema;
import io.minikafka.common.api.FindSchema;
import io.minikafka.common.api.RegisterSchema;
import io.minikafka.common.api.SchemaRequest;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.Formats;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.Compatibility;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaMode;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaReference;
import io.minikafka.common.schema.SchemaVersion;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides about the schemas that one client sends. Pure: it changes nothing, and returns the records to write or throws a {@link
 * BrokerException}.
 */
final class SchemaRules {
    private static final int MAX_IMPORTED_ID = 2_000_000_000;

    private final SchemaState state;
    private final Access access;
    private final SchemaParser parser;
    private final long maxBytes;
    private final SchemaReads reads;

    SchemaRules(SchemaState state, Access access, SchemaParser parser, long maxBytes) {
        this.state = state;
        this.access = access;
        this.parser = parser;
        this.maxBytes = maxBytes;
        this.reads = new SchemaReads(state, access);
    }

    /** The schema of a request, as it would be stored, but without an id. */
    private record Offered(StoredSchema stored, ParsedSchema parsed, boolean normalize) {}

    Change<SchemaVersion> register(RegisterSchema.Request request) {
        String subject = request.subject;
        Subjects.requireRead(access, subject);
        SchemaMode mode = state.effective(subject).mode.orElseThrow();
        int id = request.id.orElse(0); // some clients send 0 or -1 for none
        if (request.has(SchemaOption.IMPORT)) {
            Subjects.require(access, AclOperation.ALTER_CONFIGS, subject); // as to set the mode
        }
        if ((mode == SchemaMode.IMPORT || request.has(SchemaOption.IMPORT)) && id > 0) {
            return imported(request, id);
        }
        Offered offered = offered(request, request.schema, false, false);
        Optional<Version> known = find(subject, offered, false)
                .filter(version -> id <= 0 || id == version.id())
                .filter(version -> request.version.orElse(version.number()) == version.number());
        if (known.isPresent()) {
            return Change.none(state.describe(known.get()).withoutText().asExisting());
        }
        Subjects.require(access, AclOperation.WRITE, subject);
        if (mode != SchemaMode.READWRITE || id > 0) {
            throw notPermitted("subject " + subject + " has the mode " + mode + "; a new version "
                    + (id > 0 ? "with an id needs IMPORT" : "without an id needs READWRITE"));
        }
        int number = nextVersion(subject);
        if (request.version.orElse(number) != number) {
            throw notPermitted("the next version of subject " + subject + " is " + number + "; version "
                    + request.version.getAsInt() + " needs the mode IMPORT");
        }
        requireValid(subject, offered);
        List<String> reasons = reasons(offered, level(subject), reads.live(subject));
        if (!reasons.isEmpty()) {
            throw BrokerException.ofElement(
                    ErrorCode.INCOMPATIBLE_SCHEMA,
                    "the schema is incompatible with subject " + subject + ", whose compatibility is " + level(subject)
                            + ": " + String.join("; ", reasons));
        }
        StoredSchema stored = state.similarTo(offered.stored)
                .filter(similar -> similar.isSameAs(offered.stored, offered.normalize))
                .findFirst()
                .orElseGet(() -> offered.stored.withId(after(state.lastId(), "id")));
        return add(subject, number, stored);
    }

    private Change<SchemaVersion> imported(RegisterSchema.Request request, int id) {
        String subject = request.subject;
        Subjects.require(access, AclOperation.WRITE, subject);
        access.requireCluster(AclOperation.ALTER);
        if (id > MAX_IMPORTED_ID) {
            throw invalid("the id is " + id + "; allowed: 1 to " + MAX_IMPORTED_ID);
        }
        StoredSchema offered = offered(request, request.schema, true, true).stored;
        StoredSchema stored = state.schema(id).orElse(offered.withId(id));
        if (!stored.isSameAs(offered, request.has(SchemaOption.NORMALIZE))) {
            throw notPermitted("id " + id + " means another schema");
        }
        Optional<Version> known = request.version.isPresent()
                ? state.version(subject, request.version.getAsInt())
                : reads.live(subject).stream()
                        .filter(version -> version.id() == id)
                        .findFirst();
        if (known.isEmpty()) {
            return add(subject, request.version.orElseGet(() -> nextVersion(subject)), stored);
        }
        if (known.get().id() != id) {
            throw notPermitted(known.get().text() + " has the id " + known.get().id() + ", not " + id);
        }
        Version live = new Version(subject, known.get().number(), id, false);
        SchemaVersion result = state.describe(live).withoutText();
        return known.get().deleted()
                ? new Change<>(result, List.of(SchemaRecords.of(live)))
                : Change.none(result.asExisting());
    }

    private Change<SchemaVersion> add(String subject, int number, StoredSchema stored) {
        List<StateRecord> records = new ArrayList<>();
        long bytes = SchemaState.ENTRY_BYTES;
        if (state.schema(stored.id()).isEmpty()) {
            bytes += StoredSchema.bytesOf(stored.schema());
            records.add(SchemaRecords.lastId(Math.max(state.lastId(), stored.id()), state.jumpedAt()));
            records.add(SchemaRecords.of(stored));
        }
        requireRoom(state, bytes, maxBytes);
        records.add(SchemaRecords.of(new Version(subject, number, stored.id(), false)));
        return new Change<>(
                new SchemaVersion(subject, number, stored.id(), stored.guid(), false, stored.schema()).withoutText(),
                records);
    }

    static void requireRoom(SchemaState state, long addedBytes, long maxBytes) {
        long bytes = state.stats().bytes() + addedBytes;
        if (bytes > maxBytes) {
            throw BrokerException.ofElement(
                    ErrorCode.SCHEMA_TOO_LARGE,
                    "the registry would hold " + bytes + " bytes; allowed: " + maxBytes
                            + ". Delete subjects permanently, or raise schema.registry.max.bytes");
        }
    }

    private int nextVersion(String subject) {
        return after(
                state.versions(subject).stream().mapToInt(Version::number).max().orElse(0), "version");
    }

    private static int after(int last, String what) {
        if (last == Integer.MAX_VALUE) {
            throw notPermitted("there is no " + what + " after " + last);
        }
        return last + 1;
    }

    SchemaVersion find(FindSchema.Request request) {
        Subjects.requireRead(access, request.subject);
        boolean withDeleted = request.has(SchemaOption.DELETED);
        reads.versions(request.subject, withDeleted); // an unknown subject has its own error
        return find(request.subject, offered(request, request.schema, true, false), withDeleted)
                .map(state::describe)
                .orElseThrow(() -> BrokerException.ofElement(
                        ErrorCode.SCHEMA_NOT_FOUND, "no version of subject " + request.subject + " has this schema"));
    }

    /** A generated Avro class has the types of its references inlined, so a request without references finds a version with them. */
    private Optional<Version> find(String subject, Offered offered, boolean withDeleted) {
        boolean hasReferences = !offered.stored.schema().references.isEmpty();
        List<Version> found = state.similarTo(offered.stored)
                .filter(similar -> hasReferences
                        ? similar.isSameAs(offered.stored, offered.normalize)
                        : similar.hasFormOf(offered.stored, offered.normalize))
                .flatMap(same -> state.withId(same.id()))
                .filter(version -> version.subject().equals(subject) && (withDeleted || state.isLive(version)))
                .toList();
        return found.isEmpty() ? Optional.empty() : Optional.of(reads.latest(found));
    }

    CheckSchema.Result check(CheckSchema.Request request) {
        String subject = request.subject;
        Subjects.requireRead(access, subject);
        List<Version> live = reads.live(subject);
        boolean isForOne = request.version > 0;
        if (isForOne && live.isEmpty()) {
            throw BrokerException.ofElement(
                    ErrorCode.VERSION_NOT_FOUND, "subject " + subject + " has no version " + request.version);
        }
        List<Version> compared = request.version == SchemaVersion.ALL || live.isEmpty()
                ? live
                : List.of(reads.version(subject, request.version, false));
        Offered offered = offered(request, request.schema, false, false);
        requireValid(subject, offered);
        boolean isRegistered = request.version == SchemaVersion.ALL
                && request.compatibility.isEmpty()
                && find(subject, offered, false).isPresent();
        return new CheckSchema.Result(
                isRegistered ? List.of() : reasons(offered, request.compatibility.orElse(level(subject)), compared));
    }

    /** A schema that is stored stays valid, in all subjects. A new version may keep the violations of the latest one. */
    private void requireValid(String subject, Offered offered) {
        if (state.similarTo(offered.stored).anyMatch(similar -> similar.hasFormOf(offered.stored, offered.normalize))) {
            return;
        }
        try {
            Set<String> violations = new LinkedHashSet<>(offered.parsed.violations());
            List<Version> live = reads.live(subject);
            if (!violations.isEmpty() && !live.isEmpty()) {
                parse(state.describe(reads.latest(live)).schema).violations().forEach(violations::remove);
            }
            if (!violations.isEmpty()) {
                throw new FormatException(
                        violations.stream().limit(ParsedSchema.MAX_REASONS).collect(Collectors.joining("; ")));
            }
        } catch (FormatException e) {
            throw invalid("invalid " + offered.parsed.type() + " schema: " + e.getMessage());
        }
    }

    private Compatibility level(String subject) {
        return state.effective(subject).compatibility.orElseThrow();
    }

    /** Those of the latest version that has any. */
    private List<String> reasons(Offered offered, Compatibility level, List<Version> versions) {
        List<String> reasons = new ArrayList<>();
        int first = level.name().endsWith("_TRANSITIVE") ? 0 : Math.max(0, versions.size() - 1);
        for (int i = versions.size() - 1; level != Compatibility.NONE && i >= first && reasons.isEmpty(); i--) {
            int number = versions.get(i).number();
            ParsedSchema old = parse(state.describe(versions.get(i)).schema);
            if (!level.name().startsWith("FORWARD")) {
                offered.parsed
                        .whyNotReads(old)
                        .forEach(why -> reasons.add("it cannot read version " + number + ": " + why));
            }
            if (!level.name().startsWith("BACKWARD")) {
                old.whyNotReads(offered.parsed)
                        .forEach(why -> reasons.add("version " + number + " cannot read it: " + why));
            }
        }
        return reasons;
    }

    /** The same version, with the text that {@code format=serialized} asks for. */
    SchemaVersion serialized(SchemaVersion version) {
        Schema schema = version.schema;
        return schema.type != SchemaType.PROTOBUF || schema.text.isEmpty()
                ? version
                : new SchemaVersion(
                        version.subject,
                        version.version,
                        version.id,
                        version.guid,
                        version.deleted,
                        new Schema(schema.type, parse(schema).serialized(), schema.references));
    }

    private ParsedSchema parse(Schema schema) {
        return parser.parse(schema, reads.referenced(schema));
    }

    /**
     * @param withDeleted whether it may refer to soft-deleted versions
     * @param keepsText whether the text is stored byte for byte
     */
    private Offered offered(SchemaRequest<?> request, Schema sent, boolean withDeleted, boolean keepsText) {
        long bytes = StoredSchema.bytesOf(sent);
        if (bytes > Formats.MAX_SCHEMA_BYTES) {
            throw BrokerException.ofElement(
                    ErrorCode.SCHEMA_TOO_LARGE,
                    "the schema has " + bytes + " bytes; allowed: " + Formats.MAX_SCHEMA_BYTES);
        }
        if (sent.references.size() > Formats.MAX_REFERENCES) {
            throw invalid(
                    "the schema has " + sent.references.size() + " references; allowed: " + Formats.MAX_REFERENCES);
        }
        Schema schema = new Schema(
                sent.type,
                sent.text,
                sent.references.stream()
                        .map(to -> resolved(to, withDeleted))
                        .distinct()
                        .toList());
        if (schema.references.stream().map(to -> to.name).distinct().count() < schema.references.size()) {
            throw invalid("two references of the schema have the same name");
        }
        List<SchemaVersion> referenced = reads.referenced(schema);
        referenced.forEach(version -> Subjects.requireRead(access, version.subject));
        ParsedSchema parsed = parser.parse(schema, referenced);
        Schema kept = keepsText ? schema : new Schema(schema.type, parsed.text(), schema.references);
        return new Offered(StoredSchema.of(0, kept, parsed), parsed, request.has(SchemaOption.NORMALIZE));
    }

    private SchemaReference resolved(SchemaReference reference, boolean withDeleted) {
        Subjects.requireRead(access, reference.subject);
        try {
            return new SchemaReference(
                    reference.name,
                    reference.subject,
                    reads.version(reference.subject, reference.version, withDeleted)
                            .number());
        } catch (BrokerException e) {
            throw invalid("a reference of the schema does not exist: " + e.getMessage());
        }
    }

    private static BrokerException invalid(String message) {
        return BrokerException.ofElement(ErrorCode.INVALID_SCHEMA, message);
    }

    static BrokerException notPermitted(String message) {
        return BrokerException.ofElement(ErrorCode.SCHEMA_OPERATION_NOT_PERMITTED, message);
    }
}

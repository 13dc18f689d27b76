package io.minikafka.broker.feature.schema;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.security.Access;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.AlterSubjects;
import io.minikafka.common.api.CheckSchema;
import io.minikafka.common.api.CheckSchemaImport;
import io.minikafka.common.api.FindSchema;
import io.minikafka.common.api.RegisterSchema;
import io.minikafka.common.api.SchemaRequest;
import io.minikafka.common.api.SchemaValidity;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.formats.CompatibilityPolicy;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.ParseMode;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.Compatibility;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaMode;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides about the schemas that one client sends. Pure: it changes nothing, and returns the records to write or throws a {@link
 * BrokerException} or a {@link Verdicts.SlowCheckException}.
 */
final class SchemaRules {
    private static final int MAX_IMPORTED_ID = 2_000_000_000;

    private final SchemaState state;
    private final Access access;
    private final SchemaParser parser;
    private final Verdicts verdicts;
    private final SchemaHost host;
    private final long maxBytes;
    private final SchemaReads reads;

    SchemaRules(
            SchemaState state, Access access, SchemaParser parser, Verdicts verdicts, SchemaHost host, long maxBytes) {
        this.state = state;
        this.access = access;
        this.parser = parser;
        this.verdicts = verdicts;
        this.host = host;
        this.maxBytes = maxBytes;
        this.reads = new SchemaReads(state, access);
    }

    /** The next id is {@linkplain SchemaIds#isDue not due} yet. The same request succeeds within seconds. */
    static final class IdNotDueException extends BrokerException {
        private static final long serialVersionUID = 1L;

        private IdNotDueException() {
            super(
                    ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                    "after a restore or a loss of records, the registry gains one new id each second, and has none left now; try again");
        }
    }

    Change<SchemaVersion> register(RegisterSchema.Request request) {
        String subject = Contexts.subject(state, request.subject);
        Subjects.requireMayOffer(state, access, subject);
        Contexts.requireDefault(state, subject);
        int id = request.id.orElse(0); // some clients send 0 or -1 for none
        if (request.has(SchemaOption.IMPORT)) {
            Subjects.require(state, access, AclOperation.ALTER_CONFIGS, subject); // as to set the mode
        }
        if ((state.mode(subject) == SchemaMode.IMPORT || request.has(SchemaOption.IMPORT)) && id > 0) {
            ParseMode mode = ParseMode.ofRecords(request.schema.type, !request.has(SchemaOption.OLD_INDEXES));
            requireMayImport(subject, id);
            return imported(
                    subject,
                    request,
                    id,
                    OfferedSchema.imported(reads, parser, request.schema, request.has(SchemaOption.NORMALIZE), mode));
        }
        OfferedSchema offered = offered(subject, request, request.schema, false);
        Predicate<Version> isNamed = version ->
                (id <= 0 || id == version.id()) && request.version.orElse(version.number()) == version.number();
        Optional<Version> known = offered.find(subject, false)
                .filter(isNamed)
                .or(() -> offered.findOld(subject, false)
                        .filter(isNamed)
                        .filter(old -> id > 0 || request.version.isPresent() || !canFollow(old, offered)));
        return known.map(version ->
                        Change.none(state.describe(version).withoutText().asExisting()))
                .orElseGet(() -> newVersion(subject, request, offered));
    }

    /**
     * Whether a version of release 8d47a080 can be followed by the same schema with an id whose indexes are certain. Otherwise its producers
     * keep their id: an earlier schema must not become the latest, and a new number would change the schemas that refer to it.
     */
    private boolean canFollow(Version old, OfferedSchema offered) {
        String subject = old.subject();
        return offered.isFormOf(reads.latest(reads.live(subject)))
                && state.referrers(old).findAny().isEmpty()
                && state.mode(subject) == SchemaMode.READWRITE
                && Subjects.may(state, access, AclOperation.WRITE, subject)
                && !host.hasMirror()
                && reasons(offered, level(subject), policy(subject), reads.live(subject))
                        .isEmpty();
    }

    private Change<SchemaVersion> newVersion(String subject, RegisterSchema.Request request, OfferedSchema offered) {
        boolean hasId = request.id.orElse(0) > 0;
        Subjects.requireAdd(
                state, access, subject, SchemaHint.of(offered.stored().schema()), () -> harm(subject, offered));
        if (state.mode(subject) != SchemaMode.READWRITE || hasId) {
            throw notPermitted("subject " + subject + " has the mode " + state.mode(subject) + "; a new version "
                    + (hasId ? "with an id needs IMPORT" : "without an id needs READWRITE"));
        }
        int number = nextVersion(subject);
        if (request.version.orElse(number) != number) {
            throw notPermitted("the next version of subject " + subject + " is " + number + "; version "
                    + request.version.getAsInt() + " needs the mode IMPORT");
        }
        requireValid(subject, offered);
        List<String> reasons = reasons(offered, level(subject), policy(subject), reads.live(subject));
        if (!reasons.isEmpty()) {
            throw BrokerException.ofElement(
                    ErrorCode.INCOMPATIBLE_SCHEMA,
                    "the schema is incompatible with subject " + subject + ", whose compatibility is " + level(subject)
                            + ": " + String.join("; ", reasons));
        }
        Optional<StoredSchema> same = offered.same();
        if (same.isPresent()) {
            return add(subject, number, same.get(), state.ids());
        }
        SchemaIds ids = nextId();
        return add(subject, number, withOwnGuid(offered.stored()).withId(ids.last()), ids);
    }

    /** How a new version could break the users of a subject, also those who use its latest version, whatever its level is. */
    private Optional<String> harm(String subject, OfferedSchema offered) {
        List<Version> live = reads.live(subject);
        if (live.isEmpty()) {
            return Optional.empty();
        }
        SchemaVersion latest = state.describe(reads.latest(live));
        Set<String> needed = reads.referenced(latest.schema).stream()
                .map(version -> version.subject)
                .collect(Collectors.toSet());
        return reads.referenced(offered.stored().schema()).stream()
                .filter(version -> !needed.contains(version.subject) && !Subjects.isShared(state, version.subject))
                .map(version -> "it refers to " + version.subject + ", which not every user may read")
                .findFirst()
                .or(() -> reasons(offered, Compatibility.FULL_TRANSITIVE, CompatibilityPolicy.STRICT, live).stream()
                        .findFirst())
                .or(() -> offered.parsed().firstLackingMember(parse(latest)));
    }

    private SchemaIds nextId() {
        long nowMs = host.nowMs();
        requireSuccessor(state.ids().last(), "id");
        SchemaIds ids = (host.hasMirror() ? state.ids().apart(nowMs) : state.ids()).next(nowMs);
        if (!ids.isDue(nowMs)) {
            throw new IdNotDueException();
        }
        return ids;
    }

    /** A record may name its schema by the guid, so the same text with another rule for indexes needs another one. */
    private StoredSchema withOwnGuid(StoredSchema stored) {
        return stored.declaredIndexes()
                        && state.withGuid(stored.guid()).findAny().isPresent()
                ? withOwnGuid(stored.withLineFeed())
                : stored;
    }

    /** Applies the rules of the requests that the step of an import consists of, and discards their changes. */
    CheckSchemaImport.Result checkImport(CheckSchemaImport.Request request) {
        String subject = request.subject;
        new SubjectRules(state, access, maxBytes)
                .alter(new AlterSubjects.Request(subject, request.settings, SchemaOption.FORCE, SchemaOption.IMPORT));

        CheckSchemaImport.Result result =
                request.versions.isEmpty() ? CheckSchemaImport.Result.NONE : checkLastVersion(request);
        if (request.addedEntries > 0) {
            long entryBytes = (long) SchemaState.ENTRY_BYTES * request.addedEntries;
            requireRoom(state, request.addedBytes + result.bytes + entryBytes, maxBytes);
        }
        return result;
    }

    private CheckSchemaImport.Result checkLastVersion(CheckSchemaImport.Request request) {
        String subject = request.subject;
        int last = request.versions.size() - 1;
        SchemaVersion one = request.versions.get(last);
        if (!one.subject.equals(subject)) {
            throw invalid("the last of the versions has the subject " + one.subject + "; allowed: " + subject);
        }
        Subjects.requireMayOffer(state, access, subject);
        requireMayImport(subject, one.id);
        if (one.deleted) {
            Subjects.require(state, access, AclOperation.DELETE, subject);
        }
        OfferedSchema offered = OfferedSchema.planned(
                reads,
                parser,
                one.schema,
                request.versions.subList(0, last),
                ParseMode.ofRecords(one.schema.type, one.declaredIndexes));
        SchemaOption[] options =
                Stream.of(SchemaOption.FORCE).filter(request::has).toArray(SchemaOption[]::new);
        Change<SchemaVersion> change = imported(
                subject,
                new RegisterSchema.Request(
                        subject, one.schema, OptionalInt.of(one.id), OptionalInt.of(one.version), options),
                one.id,
                offered);

        return new CheckSchemaImport.Result(
                change.result().guid,
                state.schema(one.id).isPresent()
                        ? 0
                        : StoredSchema.bytesOf(offered.stored().schema()),
                validityOf(offered.parsed()));
    }

    private void requireMayImport(String subject, int id) {
        Subjects.require(state, access, AclOperation.WRITE, subject);
        access.requireCluster(AclOperation.ALTER);
        if (id < 1 || id > MAX_IMPORTED_ID) {
            throw invalid("the id is " + id + "; allowed: 1 to " + MAX_IMPORTED_ID);
        }
    }

    private Change<SchemaVersion> imported(
            String subject, RegisterSchema.Request request, int id, OfferedSchema offered) {
        Optional<StoredSchema> stored = state.schema(id);
        if (stored.isPresent() && !offered.isImportedAs(stored.get())) {
            throw notPermitted("id " + id + " means another schema");
        }
        if (stored.isEmpty()
                && !request.has(SchemaOption.FORCE)
                && state.mayHaveMeantAnother(id, offered.stored().hash())) {
            throw notPermitted("id " + id
                    + " meant another schema until that was deleted permanently, so records that still have the id would be misread;"
                    + " if there are none, import it with force (mini-kafka schemas import --force)");
        }
        Optional<Version> known = request.version.isPresent()
                ? state.version(subject, request.version.getAsInt())
                : reads.live(subject).stream()
                        .filter(version -> version.id() == id)
                        .findFirst();
        if (known.isEmpty()) {
            return add(
                    subject,
                    request.version.orElseGet(() -> nextVersion(subject)),
                    stored.orElse(offered.stored().withId(id)),
                    state.ids().afterImport(id, host.nowMs()));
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

    /** @param ids what is stored with the schema, if that is new */
    private Change<SchemaVersion> add(String subject, int number, StoredSchema stored, SchemaIds ids) {
        List<StateRecord> records = new ArrayList<>();
        long bytes = SchemaState.ENTRY_BYTES;
        boolean isNew = state.schema(stored.id()).isEmpty();
        if (isNew) {
            bytes += StoredSchema.bytesOf(stored.schema());
            records.add(SchemaRecords.of(ids));
            records.add(SchemaRecords.of(stored));
        }
        requireRoom(state, bytes, maxBytes);
        Version version = new Version(subject, number, stored.id(), false);
        records.add(SchemaRecords.of(version));
        return new Change<>(stored.describe(version).withoutText(), records);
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
        int last =
                state.versions(subject).stream().mapToInt(Version::number).max().orElse(0);
        requireSuccessor(last, "version");
        return last + 1;
    }

    private static void requireSuccessor(int last, String what) {
        if (last == Integer.MAX_VALUE) {
            throw notPermitted("there is no " + what + " after " + last);
        }
    }

    SchemaVersion find(FindSchema.Request request) {
        String subject = Contexts.subject(state, request.subject);
        Subjects.requireRead(state, access, subject);
        boolean withDeleted = request.has(SchemaOption.DELETED);
        reads.versions(subject, withDeleted); // an unknown subject has its own error
        OfferedSchema offered = offered(subject, request, request.schema, true);
        return offered.find(subject, withDeleted)
                .or(() -> offered.findOld(subject, withDeleted))
                .map(state::describe)
                .orElseThrow(() -> BrokerException.ofElement(
                        ErrorCode.SCHEMA_NOT_FOUND,
                        "no version of subject " + subject + " has this schema"
                                + offered.findWithOtherIndexes(subject, withDeleted)
                                        .map(
                                                other -> "; version " + other.number()
                                                        + " differs only in how it declares maps, which gives the messages after them other indexes."
                                                        + " Register this form too, or declare the map fields after the nested messages")
                                        .orElse("")));
    }

    CheckSchema.Result check(CheckSchema.Request request) {
        String subject = Contexts.subject(state, request.subject);
        Subjects.requireRead(state, access, subject);
        Contexts.requireDefault(state, subject);
        List<Version> live = reads.live(subject);
        boolean isForOne = request.version > 0;
        if (isForOne && live.isEmpty()) {
            throw BrokerException.ofElement(
                    ErrorCode.VERSION_NOT_FOUND, "subject " + subject + " has no version " + request.version);
        }
        List<Version> compared = request.version == SchemaVersion.ALL || live.isEmpty()
                ? live
                : List.of(reads.version(subject, request.version, false));
        OfferedSchema offered = offered(subject, request, request.schema, false);
        requireValid(subject, offered);
        boolean isRegistered = request.version == SchemaVersion.ALL
                && request.compatibility.isEmpty()
                && offered.find(subject, false)
                        .or(() -> offered.findOld(subject, false))
                        .isPresent();
        return new CheckSchema.Result(
                isRegistered
                        ? List.of()
                        : reasons(offered, request.compatibility.orElse(level(subject)), policy(subject), compared));
    }

    /**
     * A schema that is stored stays valid, in all subjects. A new version may keep the violations of the latest one, unless it is a .proto
     * file: only its first violation is known, which could hide any new one.
     */
    private void requireValid(String subject, OfferedSchema offered) {
        if (offered.isStored()) {
            return;
        }
        try {
            List<String> violations = offered.parsed().violations();
            List<Version> live = reads.live(subject);
            if (!violations.isEmpty() && !live.isEmpty() && offered.parsed().type() != SchemaType.PROTOBUF) {
                violations = offered.parsed().newViolations(parse(state.describe(reads.latest(live))));
            }
            if (!violations.isEmpty()) {
                throw new FormatException(violations.stream()
                        .distinct()
                        .limit(ParsedSchema.MAX_REASONS)
                        .collect(Collectors.joining("; ")));
            }
        } catch (FormatException e) {
            throw invalid("invalid " + offered.parsed().type() + " schema: " + e.getMessage());
        }
    }

    /** The reasons may quote the references of the schema, so they need the permission to read those. */
    SchemaValidity validity(SchemaVersion version) {
        SchemaValidity validity;
        try {
            validity = validityOf(parse(version));
        } catch (BrokerException e) { // for example, it is too large for the heap of this broker
            validity = new SchemaValidity(List.of(), Optional.of(e.getMessage()));
        }
        if (reads.referenced(version.schema).stream().allMatch(to -> Subjects.mayRead(state, access, to.subject))) {
            return validity;
        }
        String hidden = "the reason needs the permission to read its references";
        return new SchemaValidity(
                validity.violations.isEmpty() ? List.of() : List.of(hidden), validity.unusable.map(reason -> hidden));
    }

    private static SchemaValidity validityOf(ParsedSchema parsed) {
        try {
            return new SchemaValidity(
                    parsed.violations().stream().limit(ParsedSchema.MAX_REASONS).toList(), parsed.whyUnusable());
        } catch (FormatException e) {
            return new SchemaValidity(List.of(e.getMessage()), parsed.whyUnusable());
        }
    }

    private Compatibility level(String subject) {
        return state.effective(subject).compatibility.orElseThrow();
    }

    private CompatibilityPolicy policy(String subject) {
        return state.effective(subject).policy.orElse(CompatibilityPolicy.STRICT);
    }

    private List<String> reasons(
            OfferedSchema offered, Compatibility level, CompatibilityPolicy policy, List<Version> versions) {
        return verdicts.reasons(new CompatibilityCheck(reads, offered, level, policy, versions), parser);
    }

    /** Whether the request asks for another text than the stored one. */
    static boolean needsFormatting(SchemaVersion version, SchemaRequest<?> request) {
        Schema schema = version.schema;
        return !schema.text.isEmpty()
                && ((schema.type == SchemaType.PROTOBUF && request.has(SchemaOption.SERIALIZED))
                        || (schema.type == SchemaType.AVRO && request.has(SchemaOption.RESOLVED)));
    }

    /** The same version, with the text that the request asks for. */
    SchemaVersion formatted(SchemaVersion version, SchemaRequest<?> request) {
        if (!needsFormatting(version, request)) {
            return version;
        }
        Schema schema = version.schema;
        String text = schema.type == SchemaType.PROTOBUF
                ? parse(version).serialized()
                : parse(version).resolved();
        return version.withSchema(new Schema(schema.type, text, schema.references));
    }

    private ParsedSchema parse(SchemaVersion version) {
        return parser.parse(version, reads.referenced(version.schema));
    }

    /** The setting {@code normalize} says nothing about the indexes that the client writes, so it never changes a text. */
    private OfferedSchema offered(String subject, SchemaRequest<?> request, Schema sent, boolean withDeleted) {
        OfferedSchema offered = OfferedSchema.of(reads, parser, sent, request.has(SchemaOption.NORMALIZE), withDeleted);
        return state.effective(subject).normalize.orElse(false) ? offered.comparedNormalized() : offered;
    }

    static BrokerException invalid(String message) {
        return BrokerException.ofElement(ErrorCode.INVALID_SCHEMA, message);
    }

    static BrokerException notPermitted(String message) {
        return BrokerException.ofElement(ErrorCode.SCHEMA_OPERATION_NOT_PERMITTED, message);
    }
}

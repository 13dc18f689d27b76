package io.minikafka.broker.feature.schema;

import io.minikafka.broker.filter.PayloadDecoder;
import io.minikafka.broker.filter.RecordCheck;
import io.minikafka.broker.filter.RecordSchemas;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.common.api.GetSchema;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.formats.SchemaId;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Finds the schemas that records name, in any broker of a cluster. It caches a positive answer for a minute, and a negative
 * answer or a failure for a second. A write never gets a cached negative answer, because its schema may have been registered
 * since.
 *
 * <p>Threads: any. A future is done at once if the answer is remembered. It fails with COORDINATOR_NOT_AVAILABLE if the registry
 * cannot be asked.
 */
public final class SchemaLookup implements RecordSchemas {
    private static final long YES_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long NO_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MEMBERSHIP_BYTES = 4 << 20;
    private static final int TEXT_BYTES = 2 << 20;
    private static final Set<ErrorCode> UNKNOWN = Set.of(
            ErrorCode.SCHEMA_NOT_FOUND,
            ErrorCode.SUBJECT_NOT_FOUND,
            ErrorCode.VERSION_NOT_FOUND,
            ErrorCode.INVALID_SUBJECT);

    private final Source source;
    private final FormatsThread formats;
    private final LongSupplier nanoTime;
    private final LruCache<Membership, Answer<Boolean>> memberships = new LruCache<>(MEMBERSHIP_BYTES);
    private final LruCache<SchemaId, Answer<Optional<KnownSchema>>> schemas = new LruCache<>(TEXT_BYTES);

    /** Asks the registry, wherever it is, with the permissions of a broker. */
    public interface Source {
        CompletableFuture<GetSchema.Result> get(GetSchema.Request request);
    }

    private record Membership(SchemaId id, String subject) {}

    private static final class Answer<T> {
        final CompletableFuture<T> value = new CompletableFuture<>();
        volatile long atNanos; // written before the value is complete
    }

    public SchemaLookup(Source source, FormatsThread formats, LongSupplier nanoTime) {
        this.source = source;
        this.formats = formats;
        this.nanoTime = nanoTime;
    }

    @Override
    public RecordCheck check(Access access, Partition partition, TopicConfig.Validation wanted) {
        return new SchemaCheck(this, access, partition, wanted);
    }

    @Override
    public CompletableFuture<Optional<PayloadDecoder>> decoder(Access access, SchemaId id) {
        return known(access, id).thenApply(schema -> schema.map(PayloadDecoder.class::cast));
    }

    /** Whether a live version of the subject has the schema. Loads no library of a format. */
    public CompletableFuture<Boolean> belongsTo(SchemaId id, String subject) {
        Membership key = new Membership(id, subject);
        Answer<Boolean> last = memberships.get(key);
        return isValid(last, yes -> yes) ? last.value.thenCompose(yes -> yes ? last.value : lookUp(key)) : lookUp(key);
    }

    private CompletableFuture<Boolean> lookUp(Membership key) {
        return remember(
                memberships,
                key,
                yes -> key.subject.length(),
                () -> ask(request(key.id, key.subject)).thenApply(got -> got.isPresent() && !got.get().found.deleted));
    }

    /** Empty if the schema is unknown, or if the client may not read it with its references. */
    public CompletableFuture<Optional<KnownSchema>> known(Access access, SchemaId id) {
        if (id.guid().isEmpty() && id.id() <= 0) { // such as a small number of eight bytes
            return CompletableFuture.completedFuture(Optional.empty());
        }
        Answer<Optional<KnownSchema>> last = schemas.get(id);
        return isValid(last, known -> visible(access, known).isPresent())
                ? last.value.thenApply(known -> visible(access, known))
                : lookUp(access, id);
    }

    /** As {@link #known}, for a write: it asks the registry again before it returns empty. */
    public CompletableFuture<Optional<KnownSchema>> knownNow(Access access, SchemaId id) {
        return known(access, id)
                .thenCompose(
                        known -> known.isPresent() ? CompletableFuture.completedFuture(known) : lookUp(access, id));
    }

    private CompletableFuture<Optional<KnownSchema>> lookUp(Access access, SchemaId id) {
        return remember(
                        schemas,
                        id,
                        known -> known.map(KnownSchema::textBytes).orElse(0L),
                        () -> ask(request(id, "", SchemaOption.WITH_REFERENCES))
                                .thenCompose(got -> got.isEmpty()
                                        ? CompletableFuture.completedFuture(Optional.empty())
                                        : parse(access, got.get()).thenApply(Optional::of)))
                .thenApply(known -> visible(access, known));
    }

    private static Optional<KnownSchema> visible(Access access, Optional<KnownSchema> known) {
        return known.filter(found -> found.isVisibleTo(access));
    }

    /** Asks the registry in any case, and fails as {@code getSchema} does. */
    CompletableFuture<KnownSchema> fresh(Access access, GetSchema.Request named) {
        if (!named.subject.isEmpty()) {
            Subjects.requireReadByName(access, Contexts.withoutDefault(named.subject));
        }
        return source.get(new GetSchema.Request(
                        named.subject, named.version, named.id, named.guid, SchemaOption.WITH_REFERENCES))
                .exceptionallyCompose(failure -> requireReadOfMissing(access, named.subject, failure)
                        .thenCompose(mayRead -> CompletableFuture.failedFuture(failure)))
                .thenCompose(got -> {
                    if (!named.subject.isEmpty()) {
                        Subjects.requireRead(
                                got.topics, access, got.found.subject); // it may have the context in its name
                    }
                    if (got.subjects.stream().noneMatch(subject -> Subjects.mayRead(got.topics, access, subject))) {
                        throw Subjects.refusalOfId(access, got.found.subject, "that id");
                    }
                    got.referenced.forEach(version -> Subjects.requireRead(got.topics, access, version.subject));
                    return parse(access, got);
                });
    }

    /** Only those who may read a subject learn which versions and ids it lacks. */
    private CompletableFuture<Void> requireReadOfMissing(Access access, String subject, Throwable failure) {
        if (subject.isEmpty() || !UNKNOWN.contains(BrokerException.of(failure).code())) {
            return CompletableFuture.completedFuture(null);
        }
        return ask(GetSchema.Request.ofVersion(
                        subject, SchemaVersion.LATEST, SchemaOption.DELETED, SchemaOption.WITH_REFERENCES))
                .thenAccept(
                        latest -> latest.ifPresent(got -> Subjects.requireRead(got.topics, access, got.found.subject)));
    }

    private CompletableFuture<KnownSchema> parse(Access access, GetSchema.Result got) {
        return formats.call(access, KnownSchema.textBytes(got), parser -> KnownSchema.of(got, parser));
    }

    private static GetSchema.Request request(SchemaId id, String subject, SchemaOption... options) {
        OptionalInt number = id.guid().isPresent() ? OptionalInt.empty() : OptionalInt.of(id.id());
        return new GetSchema.Request(
                subject, SchemaVersion.LATEST, number, id.guid().map(UUID::toString), options);
    }

    private CompletableFuture<Optional<GetSchema.Result>> ask(GetSchema.Request request) {
        return source.get(request).handle((got, failure) -> {
            if (failure == null || UNKNOWN.contains(BrokerException.of(failure).code())) {
                return Optional.ofNullable(got);
            }
            throw BrokerException.of(failure);
        });
    }

    private <T> boolean isValid(Answer<T> answer, Predicate<T> isYes) {
        if (answer == null || !answer.value.isDone()) {
            return answer != null;
        }
        long ageNanos = nanoTime.getAsLong() - answer.atNanos;
        return ageNanos < NO_NANOS
                || (ageNanos < YES_NANOS
                        && !answer.value.isCompletedExceptionally()
                        && isYes.test(answer.value.join()));
    }

    private <K, T> CompletableFuture<T> remember(
            LruCache<K, Answer<T>> cache, K key, ToLongFunction<T> bytes, Supplier<CompletableFuture<T>> asking) {
        Answer<T> answer = new Answer<>();
        cache.put(key, answer, 0);
        CompletableFuture.completedFuture(asking).thenCompose(Supplier::get).whenComplete((value, failure) -> {
            answer.atNanos = nanoTime.getAsLong();
            if (failure == null) {
                cache.put(key, answer, bytes.applyAsLong(value));
                answer.value.complete(value);
            } else {
                answer.value.completeExceptionally(BrokerException.ofElement(
                        ErrorCode.COORDINATOR_NOT_AVAILABLE,
                        "the schema registry is not available: "
                                + BrokerException.of(failure).getMessage()));
            }
        });
        return answer.value;
    }
}

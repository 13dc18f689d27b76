package io.minikafka.broker.feature.schema;

import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.security.Access;
import io.minikafka.common.api.AlterSubjects;
import io.minikafka.common.api.ChangeSchemas;
import io.minikafka.common.api.CheckSchema;
import io.minikafka.common.api.CheckSchemaImport;
import io.minikafka.common.api.DeleteSchemas;
import io.minikafka.common.api.DescribeSubjects;
import io.minikafka.common.api.FindSchema;
import io.minikafka.common.api.GetSchema;
import io.minikafka.common.api.ListSchemas;
import io.minikafka.common.api.RegisterSchema;
import io.minikafka.common.api.SchemaRequest;
import io.minikafka.common.api.SchemaValidity;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Serves the methods of the registry, if this broker leads {@code __schemas}. Every response, even an error, waits until all
 * earlier writes are settled.
 *
 * <p>Threads: any may call. The futures fail with the errors of the registry, or with those of {@link CoordinatorRuntime}. The
 * shard's thread writes the state, and answers what needs no parser. All other requests, and so all changes, are decided one after the
 * other on the thread of the formats. That thread may read the state, because the state changes only when it hands over a change,
 * and it begins each request with a round trip through the same queue. A slow compatibility check runs on a third thread, which
 * never reads the state; see {@link Verdicts}.
 */
public final class Schemas {
    private static final int MAX_TRIES_FOR_AN_ID = 20;
    /** The changes of other clients wait for the steps of a request. */
    private static final long MAX_STEPS_MS = 1000;

    private final SchemaTopic topic;
    private final SchemaHost host;
    private final FormatsThread formats;
    private final long maxBytes;
    private final CoordinatorRuntime<SchemaShard> runtime;
    /** For each subject, how many of its requests are in the queue of the slow checks. */
    private final Map<String, Integer> waiting = new ConcurrentHashMap<>();

    private volatile Load load; // null before the first; a race only repeats a call that the runtime ignores
    private volatile SchemaStats stats = SchemaStats.NONE; // written by the shard's thread

    private record Load(int leaderEpoch, CompletableFuture<Void> done) {}

    private interface Rule<T> {
        Change<T> decide(SchemaState state, SchemaParser parser, Verdicts verdicts);
    }

    /** @param heldBytes what it keeps in memory while it waits */
    private record Request<T>(Access access, String subject, long heldBytes, Turn turn, Rule<T> rule) {
        Request {
            subject = Contexts.withoutDefault(subject); // both names wait in one line
        }
    }

    /** When a request waits for the earlier ones of its subject. */
    private enum Turn {
        NONE,
        /** A refusal waits too, since an earlier request may remove its cause. */
        UNLESS_REGISTERED,
        ALWAYS;

        boolean isNeededFor(Supplier<? extends Change<?>> decided) {
            try {
                return this == ALWAYS
                        || (this == UNLESS_REGISTERED
                                && !decided.get().records().isEmpty());
            } catch (BrokerException e) {
                return true;
            }
        }
    }

    /** @param maxBytes {@code schema.registry.max.bytes} */
    public Schemas(SchemaTopic topic, SchemaHost host, EventExecutor owner, FormatsThread formats, long maxBytes) {
        this(topic, host, owner, formats, maxBytes, SchemaState::new);
    }

    Schemas(
            SchemaTopic topic,
            SchemaHost host,
            EventExecutor owner,
            FormatsThread formats,
            long maxBytes,
            Supplier<SchemaState> states) {
        this.topic = topic;
        this.host = host;
        this.formats = formats;
        this.maxBytes = maxBytes;
        this.runtime = new CoordinatorRuntime<>(
                "schema registry",
                topic.logs(),
                log -> new SchemaShard(log, states.get(), host, owner, now -> stats = now),
                owner);
    }

    public CompletableFuture<SchemaVersion> register(Access access, RegisterSchema.Request request) {
        return register(access, request, 1);
    }

    /** Waits some seconds for an id that is not due, since the clients of a registry seldom try again. */
    private CompletableFuture<SchemaVersion> register(Access access, RegisterSchema.Request request, int tries) {
        return decide(new Request<>(
                        access,
                        request.subject,
                        charsOf(request, request.schema),
                        Turn.UNLESS_REGISTERED,
                        (state, parser, verdicts) ->
                                new SchemaRules(state, access, parser, verdicts, host, maxBytes).register(request)))
                .exceptionallyCompose(failure -> BrokerException.of(failure) instanceof SchemaRules.IdNotDueException
                                && tries < MAX_TRIES_FOR_AN_ID
                        ? CompletableFuture.runAsync(() -> {}, host::later)
                                .thenCompose(waited -> register(access, request, tries + 1))
                        : CompletableFuture.failedFuture(failure));
    }

    public CompletableFuture<SchemaVersion> find(Access access, FindSchema.Request request) {
        return parse(
                access,
                request.subject,
                charsOf(request, request.schema),
                rules -> rules.formatted(rules.find(request), request));
    }

    public CompletableFuture<CheckSchema.Result> check(Access access, CheckSchema.Request request) {
        return parse(access, request.subject, charsOf(request, request.schema), rules -> rules.check(request));
    }

    public CompletableFuture<CheckSchemaImport.Result> checkImport(Access access, CheckSchemaImport.Request request) {
        long heldBytes = request.versions.stream()
                .mapToLong(one -> charsOf(request, one.schema))
                .sum();
        return parse(access, request.subject, heldBytes, rules -> rules.checkImport(request));
    }

    public CompletableFuture<GetSchema.Result> get(Access access, GetSchema.Request request) {
        return read(access, reads -> reads.get(request))
                .thenCompose(got ->
                        SchemaRules.needsFormatting(got.found, request) || request.has(SchemaOption.WITH_VIOLATIONS)
                                ? parse(
                                        access,
                                        "",
                                        0,
                                        rules -> new GetSchema.Result(
                                                rules.formatted(got.found, request),
                                                got.referenced.stream()
                                                        .map(version -> rules.formatted(version, request))
                                                        .toList(),
                                                got.subjects,
                                                got.topics,
                                                request.has(SchemaOption.WITH_VIOLATIONS)
                                                        ? rules.validity(got.found)
                                                        : SchemaValidity.VALID))
                                : CompletableFuture.completedFuture(got));
    }

    public CompletableFuture<ListSchemas.Result> list(Access access, ListSchemas.Request request) {
        return read(access, reads -> reads.list(request))
                .thenCompose(listed ->
                        listed.versions.stream().anyMatch(version -> SchemaRules.needsFormatting(version, request))
                                ? parse(
                                        access,
                                        "",
                                        0,
                                        rules -> new ListSchemas.Result(listed.versions.stream()
                                                .map(version -> rules.formatted(version, request))
                                                .toList()))
                                : CompletableFuture.completedFuture(listed));
    }

    public CompletableFuture<DeleteSchemas.Result> delete(Access access, DeleteSchemas.Request request) {
        return change(access, request.subject, rules -> rules.delete(request));
    }

    public CompletableFuture<DescribeSubjects.Result> describe(Access access, DescribeSubjects.Request request) {
        return read(access, reads -> reads.describe(request));
    }

    public CompletableFuture<SubjectSettings> alter(Access access, AlterSubjects.Request request) {
        return change(access, request.subject, rules -> rules.alter(request));
    }

    public CompletableFuture<ChangeSchemas.Result> takeSteps(Access access, ChangeSchemas.Request request) {
        Rule<ChangeSchemas.Result> rule =
                (state, parser, verdicts) -> takeSteps(access, request.steps, state.copy(), parser, verdicts);
        return decide(new Request<>(access, "", Json.text(request).length(), Turn.NONE, rule));
    }

    /** Each step is decided on the draft, which has the earlier ones. */
    private Change<ChangeSchemas.Result> takeSteps(
            Access access, List<ChangeSchemas.Step> steps, SchemaState draft, SchemaParser parser, Verdicts verdicts) {
        SchemaRules rules = new SchemaRules(draft, access, parser, verdicts, host, maxBytes);
        SubjectRules subjects = new SubjectRules(draft, access, maxBytes);
        List<ChangeSchemas.Outcome> outcomes = new ArrayList<>();
        List<StateRecord> records = new ArrayList<>();
        long endMs = host.nowMs() + MAX_STEPS_MS;
        try {
            for (int i = 0; i < steps.size() && (i == 0 || host.nowMs() < endMs); i++) {
                Change<?> change = decide(steps.get(i), rules, subjects);
                for (StateRecord record : change.records()) {
                    SchemaRecords.apply(record.key(), record.value().orElse(null), draft);
                }
                if (change.result() instanceof SchemaVersion added) {
                    Version version = new Version(added.subject, added.version, added.id, false);
                    outcomes.add(new ChangeSchemas.Outcome(added.guid, rules.validity(draft.describe(version))));
                } else {
                    outcomes.add(ChangeSchemas.Outcome.DONE);
                }
                records.addAll(change.records());
            }
        } catch (BrokerException | Verdicts.SlowCheckException e) {
            if (outcomes.isEmpty()) {
                throw e;
            }
        }
        return new Change<>(new ChangeSchemas.Result(outcomes), records);
    }

    private static Change<?> decide(ChangeSchemas.Step step, SchemaRules rules, SubjectRules subjects) {
        // A policy may need a new format. A cluster may repeat the request, and another version is the latest then.
        if (Collections.frequency(List.of(step.register, step.delete, step.alter), Optional.empty()) != 2
                || step.alter.flatMap(alter -> alter.settings.policy).isPresent()
                || step.delete
                        .filter(one -> one.version == SchemaVersion.LATEST)
                        .isPresent()) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    "a step needs one of register, delete and alter, and cannot set a policy or delete the version -1");
        }
        return step.register.isPresent()
                ? rules.register(step.register.get())
                : step.delete.isPresent() ? subjects.delete(step.delete.get()) : subjects.alter(step.alter.get());
    }

    private static long charsOf(SchemaRequest<?> request, Schema schema) {
        return request.subject.length()
                + schema.text.length()
                + schema.references.stream()
                        .mapToLong(to -> 64L + to.name.length() + to.subject.length())
                        .sum();
    }

    private <T> CompletableFuture<T> read(Access access, Function<SchemaReads, T> reading) {
        Function<SchemaState, Supplier<T>> outcome =
                state -> outcome(() -> reading.apply(new SchemaReads(state, access)));
        if (isUnused()) {
            return CompletableFuture.completedFuture(outcome.apply(new SchemaState()))
                    .thenApply(Supplier::get);
        }
        return open().thenCompose(loaded -> runtime.call(
                        access, "", shard -> CompletableFuture.completedFuture(outcome.apply(shard.state())), () -> {}))
                .thenApply(Supplier::get);
    }

    private <T> CompletableFuture<T> parse(
            Access access, String subject, long heldBytes, Function<SchemaRules, T> reading) {
        return decide(new Request<>(
                access,
                subject,
                heldBytes,
                Turn.NONE,
                (state, parser, verdicts) ->
                        Change.none(reading.apply(new SchemaRules(state, access, parser, verdicts, host, maxBytes)))));
    }

    private <T> CompletableFuture<T> change(Access access, String subject, Function<SubjectRules, Change<T>> rule) {
        return decide(new Request<>(
                access,
                subject,
                subject.length(),
                Turn.ALWAYS,
                (state, parser, verdicts) -> rule.apply(new SubjectRules(state, access, maxBytes))));
    }

    private <T> CompletableFuture<T> decide(Request<T> request) {
        if (!isUnused()) {
            return decideStored(request);
        }
        return formats.call(
                        request.access,
                        request.heldBytes,
                        parser -> request.rule.decide(new SchemaState(), parser, new Verdicts()))
                .thenCompose(change -> change.records().isEmpty()
                        ? CompletableFuture.completedFuture(change.result())
                        : decideStored(request));
    }

    private <T> CompletableFuture<T> decideStored(Request<T> request) {
        return open().thenCompose(loaded -> formats.call(request.access, request.heldBytes, parser -> {
                    try {
                        return decideNow(request, parser, new Verdicts(), waiting.containsKey(request.subject))
                                .orElseGet(() -> decideLater(request));
                    } catch (Verdicts.SlowCheckException e) {
                        return decideLater(request);
                    }
                }))
                .thenCompose(written -> written);
    }

    /**
     * Runs on the thread of the formats. Returns nothing if the request has to wait for its turn.
     *
     * @param isBehind whether earlier requests for the subject are not decided yet
     */
    private <T> Optional<CompletableFuture<T>> decideNow(
            Request<T> request, SchemaParser parser, Verdicts verdicts, boolean isBehind) {
        SchemaShard shard = runtime.call(() -> runtime.shard("")).join();
        Supplier<Change<T>> decided = outcome(() -> request.rule.decide(shard.stateForDecision(), parser, verdicts));
        if (isBehind && request.turn.isNeededFor(decided)) {
            return Optional.empty();
        }
        return Optional.of(write(shard, decided));
    }

    /** Puts the request in the queue of the slow checks. Later changes of its subject follow it there, which keeps their order. */
    private <T> CompletableFuture<T> decideLater(Request<T> request) {
        waiting.merge(request.subject, 1, Integer::sum);
        return formats.callSlow(request.access, request.heldBytes, parser -> decideSlowly(request, parser))
                .whenComplete((decided, failure) ->
                        waiting.computeIfPresent(request.subject, (subject, count) -> count == 1 ? null : count - 1))
                .thenCompose(written -> written);
    }

    /** Runs on the thread of the checks. It checks again only if the level or a reference has changed meanwhile. */
    private <T> CompletableFuture<T> decideSlowly(Request<T> request, SchemaParser parser) {
        Verdicts verdicts = new Verdicts();
        while (true) {
            try {
                return formats.call(request.access, 0, same -> decideNow(request, parser, verdicts, false))
                        .join()
                        .orElseThrow();
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof Verdicts.SlowCheckException slow)) {
                    throw e;
                }
                verdicts.add(slow.check, parser);
            }
        }
    }

    private <T> CompletableFuture<T> write(SchemaShard decidedOn, Supplier<Change<T>> change) {
        return runtime.call(0, shard -> {
                    if (shard != decidedOn) {
                        throw BrokerException.ofElement(
                                ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
                                "the schema registry was loaded again meanwhile");
                    }
                    return CompletableFuture.completedFuture(outcome(() -> {
                        shard.write(change.get().records());
                        return change.get().result();
                    }));
                })
                .thenApply(Supplier::get);
    }

    /** Turns a refusal into a result, because the runtime lets only results wait until the log is settled. */
    private static <T> Supplier<T> outcome(Supplier<T> rule) {
        try {
            T result = rule.get();
            return () -> result;
        } catch (BrokerException e) {
            return () -> {
                throw e;
            };
        }
    }

    /** Only a change creates the topic of a single broker. In a cluster, it may exist although this broker does not know it yet. */
    private boolean isUnused() {
        return !topic.isCluster() && topic.logs().partitionCount() == 0;
    }

    /** Completes when the topic exists and this broker has loaded it. */
    private CompletableFuture<Void> open() {
        CompletableFuture<Void> exists = topic.logs().partitionCount() > 0
                ? CompletableFuture.completedFuture(null)
                : topic.creation().get();
        return exists.thenCompose(created -> {
            if (topic.isForeign().getAsBoolean()) {
                throw SchemaRules.notPermitted(
                        "the schema registry needs the name __schemas, which a topic from an earlier version has;"
                                + " copy its records to another topic and delete it");
            }
            topic.logs().refusal(0).ifPresent(refusal -> {
                throw refusal;
            });
            Load last = load;
            int epoch = topic.logs().leaderEpoch(0);
            return last != null && last.leaderEpoch == epoch && !last.done.isCompletedExceptionally()
                    ? last.done
                    : elected(epoch);
        });
    }

    /** Loads the registry when this broker leads {@code __schemas} in a new epoch. A request that notices a new epoch calls this too. */
    public CompletableFuture<Void> elected(int leaderEpoch) {
        Load next = new Load(leaderEpoch, runtime.load(0, leaderEpoch));
        load = next;
        return next.done;
    }

    public CompletableFuture<Void> deposed() {
        return runtime.unload(0);
    }

    /** All zero unless this broker leads the topic and has loaded it. */
    public SchemaStats stats() {
        return stats;
    }

    /** Writes nothing. Requests are refused from then on. */
    public CompletableFuture<Void> close() {
        return runtime.close();
    }
}

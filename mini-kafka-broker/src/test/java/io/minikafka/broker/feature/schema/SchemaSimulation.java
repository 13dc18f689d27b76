package io.minikafka.broker.feature.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.security.Access;
import io.minikafka.common.api.AlterSubjects;
import io.minikafka.common.api.DeleteSchemas;
import io.minikafka.common.api.GetSchema;
import io.minikafka.common.api.RegisterSchema;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.schema.Compatibility;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaMode;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaReference;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Clients register, read, delete and import schemas at random. The leader ends between any two steps, also in the middle of a
 * decision. The next one has all committed batches and some others, or, rarely, has lost committed ones, with or
 * without a trace in the log.
 */
final class SchemaSimulation {
    private static final int STEPS = 400;
    private static final List<String> SUBJECTS = List.of("a-value", "b-value", "common");
    private static final List<String> TEXTS = List.of("x", "x y", "y x", "x y z");
    private static final String IMPORTED = "imported";

    enum Invariant {
        ONE_SCHEMA_FOR_AN_ID,
        IDS_NEVER_RETURN,
        ANSWERED_IS_KEPT,
        REFERENCES_RESOLVE,
        REPLAY_EQUALS_MEMORY
    }

    enum Mutant {
        NONE,
        ANSWERS_BEFORE_SETTLED,
        LAST_ID_NOT_WRITTEN,
        DELETED_VERSION_COUNTS,
        HARD_DELETE_IGNORES_REFERENCES,
        IDS_DO_NOT_JUMP
    }

    private final Random random;
    private final Mutant mutant;
    private final Topic topic = new Topic();
    private final TestHost host = new TestHost();
    private final Queue<Runnable> formatsTasks = new ArrayDeque<>();
    private final Schemas schemas;
    private final Map<Invariant, String> violations = new EnumMap<>(Invariant.class);
    private final Map<Integer, String> meanings = new HashMap<>(); // of the ids in all answers
    private final Set<String> committedSchemas = new HashSet<>(); // the keys, also of those that are gone
    private final List<Throwable> bugs = new ArrayList<>();
    private SchemaState memory = new SchemaState(); // of the latest shard
    private SchemaState committed = new SchemaState();
    private int highestId;
    private int importedId = STEPS;
    private int registered;
    private boolean mayHaveJumped; // in memory, which the next write stores

    SchemaSimulation(long seed, Mutant mutant) {
        this.random = new Random(seed);
        this.mutant = mutant;
        FormatsThread formats = new FormatsThread(
                formatsTasks::add,
                formatsTasks::add,
                () -> (type, text, references, mode, heap) ->
                        new WordsSchema(type, text, references, this::mayFailOver),
                Long.MAX_VALUE,
                Long.MAX_VALUE);
        this.schemas = new Schemas(
                topic.topic(),
                host,
                ImmediateEventExecutor.INSTANCE,
                formats,
                Long.MAX_VALUE,
                () -> memory = new State());
    }

    private final class State extends SchemaState {
        @Override
        boolean isLive(Version version) {
            return mutant == Mutant.DELETED_VERSION_COUNTS || super.isLive(version);
        }

        @Override
        Stream<Version> referrers(Version version) {
            return mutant == Mutant.HARD_DELETE_IGNORES_REFERENCES && version.deleted()
                    ? Stream.empty()
                    : super.referrers(version);
        }
    }

    private final class Topic extends MemoryTopic {
        @Override
        void append(List<StateRecord> batch) {
            super.append(batch.stream()
                    .filter(record ->
                            mutant != Mutant.LAST_ID_NOT_WRITTEN || !key(record).contains("lastId"))
                    .toList());
        }

        @Override
        CompletableFuture<Void> settled() {
            return mutant == Mutant.ANSWERS_BEFORE_SETTLED ? CompletableFuture.completedFuture(null) : super.settled();
        }
    }

    /** Returns the first violation of each invariant. */
    Map<Invariant, String> run() {
        topic.exists = true;
        topic.commitsAtOnce = false;
        for (int step = 0; step < STEPS; step++) {
            int choice = random.nextInt(100);
            host.nowMs += random.nextInt(50);
            if (choice < 30) {
                request();
            } else if (choice < 70 && !formatsTasks.isEmpty()) {
                formatsTasks.remove().run();
            } else if (choice < 96 && topic.committed < topic.batches.size()) {
                commit();
            } else if (choice >= 96) {
                failOver();
            }
        }
        checkReplay();
        assertThat(bugs).isEmpty();
        return violations;
    }

    int registered() {
        return registered;
    }

    private void request() {
        String subject = any(SUBJECTS);
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> register(new RegisterSchema.Request(subject, new Schema(SchemaType.AVRO, any(TEXTS))));
            case 3, 4 ->
                register(new RegisterSchema.Request(
                        subject,
                        new Schema(
                                SchemaType.AVRO,
                                any(TEXTS),
                                List.of(new SchemaReference("r", any(SUBJECTS), SchemaVersion.LATEST)))));
            case 5, 6 ->
                onAnswer(
                        schemas.delete(Access.BROKER, new DeleteSchemas.Request(subject, random.nextInt(-1, 3))),
                        deleted -> {});
            case 7, 8 ->
                onAnswer(
                        schemas.delete(
                                Access.BROKER,
                                new DeleteSchemas.Request(subject, random.nextInt(-1, 3), SchemaOption.PERMANENT)),
                        deleted -> {});
            case 9 -> alter(subject, SubjectSettings.of(any(List.of(Compatibility.values()))));
            case 10 ->
                read(
                        random.nextBoolean()
                                ? GetSchema.Request.ofId(highestId + random.nextInt(-2, 2))
                                : GetSchema.Request.ofVersion(subject, SchemaVersion.LATEST));
            default -> {
                alter(IMPORTED, SubjectSettings.of(SchemaMode.IMPORT));
                int id = ++importedId; // another registry's, above those that requests get before the first import
                register(new RegisterSchema.Request(
                        IMPORTED, new Schema(SchemaType.JSON, "i" + id), OptionalInt.of(id), OptionalInt.empty()));
            }
        }
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void alter(String subject, SubjectSettings settings) {
        onAnswer(
                schemas.alter(Access.BROKER, new AlterSubjects.Request(subject, settings)),
                before -> check(
                        Invariant.ANSWERED_IS_KEPT,
                        settings.or(committed.settings(subject)).equals(committed.settings(subject)),
                        subject + " " + settings));
    }

    /** Batches are committed one by one, so an answer has to tell exactly what is committed when it comes. */
    private void register(RegisterSchema.Request request) {
        onAnswer(schemas.register(Access.BROKER, request), answer -> {
            registered++;
            learn(answer.id, request.schema);
            check(
                    Invariant.ANSWERED_IS_KEPT,
                    committed
                            .version(answer.subject, answer.version)
                            .equals(Optional.of(new Version(request.subject, answer.version, answer.id, false))),
                    answer);
        });
    }

    private void read(GetSchema.Request request) {
        schemas.get(Access.BROKER, request).whenComplete((answer, failure) -> {
            if (failure == null) {
                learn(answer.found.id, answer.found.schema);
            } else if (BrokerException.of(failure).retriable()) {
                return;
            }
            String kept;
            try {
                kept = Json.text(new SchemaReads(committed, Access.BROKER).get(request));
            } catch (BrokerException e) {
                kept = e.getMessage();
            }
            String told = failure == null
                    ? Json.text(answer)
                    : BrokerException.of(failure).getMessage();
            check(Invariant.ANSWERED_IS_KEPT, told.equals(kept), told + " instead of " + kept);
        });
    }

    private <T> void onAnswer(CompletableFuture<T> answer, Consumer<T> checking) {
        answer.thenAccept(checking).whenComplete((checked, failure) -> {
            if (failure != null
                    && BrokerException.of(failure).code() == ErrorCode.INTERNAL_ERROR
                    && mutant == Mutant.NONE) {
                bugs.add(failure);
            }
        });
    }

    private void learn(int id, Schema schema) {
        highestId = Math.max(highestId, id);
        String meaning = schema.type + " " + new TreeSet<>(List.of(schema.text.split(" ")));
        check(
                Invariant.ONE_SCHEMA_FOR_AN_ID,
                meanings.computeIfAbsent(id, first -> meaning).equals(meaning),
                "id " + id);
    }

    private void commit() {
        for (StateRecord record : topic.batches.get(topic.committed)) {
            apply(record, committed);
            String key = MemoryTopic.key(record);
            if (key.contains("\"schema\"") && record.value().isPresent()) {
                check(Invariant.IDS_NEVER_RETURN, committedSchemas.add(key), key);
            }
        }
        committed.versions().forEach(version -> check(Invariant.REFERENCES_RESOLVE, resolves(version), version));
        topic.commitNext();
    }

    private boolean resolves(Version version) {
        return committed
                .schema(version.id())
                .filter(stored -> stored.schema().references.stream()
                        .allMatch(to -> committed
                                .version(to.subject, to.version)
                                .filter(referenced -> version.deleted() || !referenced.deleted())
                                .isPresent()))
                .isPresent();
    }

    private void mayFailOver() {
        if (random.nextInt(40) == 0) {
            failOver();
        }
    }

    private void failOver() {
        checkReplay();
        boolean loses = topic.committed > 0 && random.nextInt(10) == 0;
        topic.failOver(
                loses ? random.nextInt(topic.committed) : random.nextInt(topic.committed, topic.batches.size() + 1));
        if (loses) {
            committed = replayed();
            topic.hasLost = mutant != Mutant.IDS_DO_NOT_JUMP && random.nextBoolean();
            if (!topic.hasLost && mutant != Mutant.IDS_DO_NOT_JUMP) {
                host.unknownUntilMs = OptionalLong.of(host.nowMs);
            }
            mayHaveJumped = true;
        }
        schemas.elected(topic.epoch);
    }

    private SchemaState replayed() {
        SchemaState state = new SchemaState();
        topic.compacted().forEach(record -> apply(record, state));
        return state;
    }

    private static void apply(StateRecord record, SchemaState state) {
        SchemaRecords.apply(record.key(), record.value().orElse(null), state);
    }

    private void checkReplay() {
        SchemaState replayed = replayed();
        check(
                Invariant.REPLAY_EQUALS_MEMORY,
                content(replayed).equals(content(memory)),
                content(replayed) + " instead of " + content(memory));
        check(Invariant.REPLAY_EQUALS_MEMORY, mayHaveJumped || replayed.ids().equals(memory.ids()), replayed.ids());
    }

    private static List<Object> content(SchemaState state) {
        return List.of(
                state.stats(),
                state.settings(),
                state.versions()
                        .map(version -> List.of(
                                version,
                                state.schema(version.id()),
                                state.withId(version.id()).toList(),
                                state.referrers(version).toList()))
                        .toList());
    }

    private void check(Invariant invariant, boolean holds, Object what) {
        if (!holds) {
            violations.putIfAbsent(invariant, what.toString());
        }
    }
}

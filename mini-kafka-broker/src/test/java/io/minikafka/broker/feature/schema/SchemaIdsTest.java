package io.minikafka.broker.feature.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.common.api.RegisterSchema;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SchemaIdsTest extends TestRegistry {
    private final List<Integer> given = new ArrayList<>();

    private int registerNew() {
        given.add(register("s" + given.size(), "x" + given.size()).id);
        return given.get(given.size() - 1);
    }

    private void importId(int id, SchemaOption... more) {
        SchemaOption[] options = Arrays.copyOf(more, more.length + 1);
        options[more.length] = SchemaOption.IMPORT;
        now(schemas.register(
                access,
                new RegisterSchema.Request(
                        "i" + id, schema("i" + id), OptionalInt.of(id), OptionalInt.empty(), options)));
    }

    /** The log does not know that it has lost anything. */
    private void restore(List<List<StateRecord>> backup) {
        topic.failOver(backup.size());
        topic.hasLost = false;
        host.unknownUntilMs = OptionalLong.of(host.nowMs);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7, 25_000_000, 1_000_000_000})
    void oneBackupMayBeRestoredAgainAndAgainWithoutAPause(int importedId) {
        registerNew();
        if (importedId > 0) {
            importId(importedId);
        }
        List<List<StateRecord>> backup = List.copyOf(topic.batches);

        for (int life = 0; life < 4; life++) {
            for (int i = 0; i < 30; i++) {
                registerNew();
            }
            restore(backup);
        }

        assertThat(given).doesNotHaveDuplicates().isSorted();
    }

    @Test
    void aSecondLossMayTakeTheRecordOfTheJump() {
        registerNew();
        for (int loss = 0; loss < 3; loss++) {
            registerNew();
            topic.failOver(1);
        }
        registerNew();

        assertThat(given).doesNotHaveDuplicates();
    }

    @Test
    void idsJumpOnlyOnceForARestoreAndDoNotWaitOnceTheClockIsAhead() {
        registerNew();
        restore(List.copyOf(topic.batches));
        host.nowMs += 60_000;
        long beginMs = host.nowMs;

        int first = registerNew();
        topic.failOver(topic.committed);

        assertThat(registerNew()).isEqualTo(first + 1);
        assertThat(host.nowMs).isEqualTo(beginMs);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1970-01-02T00:00:00Z", "2026-02-01T00:00:00Z", "2200-01-01T00:00:00Z"})
    void aWrongClockStopsNoRegistration(String time) {
        registerNew();
        restore(List.copyOf(topic.batches));
        registerNew();
        host.nowMs = Instant.parse(time).toEpochMilli();
        registerNew();
        restore(List.copyOf(topic.batches));
        registerNew();

        assertThat(given).doesNotHaveDuplicates().isSorted();
    }

    @Test
    void anImportLeavesRoomForTheIdsThatTheOtherRegistryHasDeletedOrGivesOutLater() {
        importId(7);
        assertThat(registerNew()).isGreaterThan(SchemaIds.FIRST_APART);

        importId(30_000_000);
        assertThat(registerNew()).isGreaterThan(30_000_000 + SchemaIds.GAP);
    }

    @Test
    void anImportGivesAPermanentlyDeletedIdToAnotherSchemaOnlyByForce() {
        register("a", "i1");
        register("b", "other");
        for (String subject : List.of("a", "b")) {
            delete(subject, SchemaVersion.ALL);
            delete(subject, SchemaVersion.ALL, SchemaOption.PERMANENT);
        }
        topic.failOver(topic.committed);

        importId(1);
        assertThat(refused(ErrorCode.SCHEMA_OPERATION_NOT_PERMITTED, () -> importId(2)))
                .startsWith("id 2 meant another schema");
        importId(2, SchemaOption.FORCE);
    }

    @Test
    void anyFreeIdMayHaveBeenDeletedOnceTheTableOfDeletedIdsIsFull() {
        SchemaState state = new SchemaState();
        int last = SchemaState.MAX_DELETED_IDS + 1;
        state.put(SchemaIds.NONE.atLeast(last));
        assertThat(state.mayHaveMeantAnother(last, 7)).isFalse();

        IntStream.range(1, last).forEach(id -> state.putDeleted(id, 7));

        assertThat(IntStream.of(1, last, last + 1).filter(id -> state.mayHaveMeantAnother(id, 7)))
                .containsExactly(last);
    }

    @Test
    void aMirrorLeavesTheSmallIdsToItsSourceBeforeItHasCopiedAny() {
        host.hasMirror = true;

        assertThat(registerNew()).isGreaterThan(SchemaIds.FIRST_APART);
        importId(1);
    }
}

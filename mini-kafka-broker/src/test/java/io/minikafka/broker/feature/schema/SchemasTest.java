package io.minikafka.broker.feature.schema;

import static io.minikafka.common.error.ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
import static io.minikafka.common.error.ErrorCode.INCOMPATIBLE_SCHEMA;
import static io.minikafka.common.error.ErrorCode.INVALID_SCHEMA;
import static io.minikafka.common.error.ErrorCode.INVALID_SUBJECT;
import static io.minikafka.common.error.ErrorCode.SCHEMA_NOT_FOUND;
import static io.minikafka.common.error.ErrorCode.SCHEMA_OPERATION_NOT_PERMITTED;
import static io.minikafka.common.error.ErrorCode.SCHEMA_REFERENCED;
import static io.minikafka.common.error.ErrorCode.SCHEMA_TOO_LARGE;
import static io.minikafka.common.error.ErrorCode.SUBJECT_NOT_FOUND;
import static io.minikafka.common.error.ErrorCode.SUBJECT_NOT_SOFT_DELETED;
import static io.minikafka.common.error.ErrorCode.SUBJECT_SOFT_DELETED;
import static io.minikafka.common.error.ErrorCode.TOPIC_AUTHORIZATION_FAILED;
import static io.minikafka.common.error.ErrorCode.VERSION_NOT_FOUND;
import static io.minikafka.common.error.ErrorCode.VERSION_NOT_SOFT_DELETED;
import static io.minikafka.common.error.ErrorCode.VERSION_SOFT_DELETED;
import static io.minikafka.common.schema.SchemaOption.DELETED;
import static io.minikafka.common.schema.SchemaOption.DELETED_ONLY;
import static io.minikafka.common.schema.SchemaOption.FORCE;
import static io.minikafka.common.schema.SchemaOption.LATEST_ONLY;
import static io.minikafka.common.schema.SchemaOption.NORMALIZE;
import static io.minikafka.common.schema.SchemaOption.PERMANENT;
import static io.minikafka.common.schema.SchemaOption.RESET_MODE;
import static io.minikafka.common.schema.SchemaOption.SERIALIZED;
import static io.minikafka.common.schema.SchemaOption.WITH_REFERENCES;
import static io.minikafka.common.schema.SchemaVersion.ALL;
import static io.minikafka.common.schema.SchemaVersion.LATEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.common.api.CheckSchema;
import io.minikafka.common.api.DeleteSchemas;
import io.minikafka.common.api.DescribeSubjects;
import io.minikafka.common.api.FindSchema;
import io.minikafka.common.api.GetSchema;
import io.minikafka.common.api.ListSchemas;
import io.minikafka.common.api.RegisterSchema;
import io.minikafka.common.formats.Formats;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.Compatibility;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaMode;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaReference;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SchemasTest extends TestRegistry {

    private SchemaVersion find(String subject, Schema schema, SchemaOption... options) {
        return now(schemas.find(access, new FindSchema.Request(subject, schema, options)));
    }

    private List<String> check(String subject, int version, String text) {
        return now(schemas.check(access, new CheckSchema.Request(subject, version, schema(text), Optional.empty())))
                .reasons;
    }

    private List<String> list(ListSchemas.Request request) {
        return now(schemas.list(access, request)).versions.stream()
                .map(version -> version.subject + ":" + version.version)
                .toList();
    }

    private DescribeSubjects.Result describe(String subject) {
        return now(schemas.describe(access, new DescribeSubjects.Request(subject)));
    }

    private SchemaVersion importAs(String subject, int version, int id, String text) {
        return now(schemas.register(
                access,
                new RegisterSchema.Request(subject, schema(text), OptionalInt.of(id), OptionalInt.of(version))));
    }

    @Test
    void oneSchemaHasOneIdInAllSubjectsAndKeepsItsFirstText() {
        SchemaVersion first = register("a", " x y ");

        assertThat(register("a", "y x").version).isEqualTo(1);
        assertThat(register("b", "y x").id).isEqualTo(first.id).isEqualTo(1);
        assertThat(register("c", new Schema(SchemaType.JSON, "x y")).id).isEqualTo(2);
        assertThat(register("d", "x y", "a").id).isEqualTo(3);
        assertThat(get(GetSchema.Request.ofVersion("b", LATEST)).found.schema.text)
                .isEqualTo("x y");
        assertThat(get(GetSchema.Request.ofGuid(first.guid)).found.id).isEqualTo(1);
        assertThat(topic.batches).hasSize(4);
    }

    /** The values are those of {@code printf 'x' | md5sum} and {@code printf 'yaa\0\0\0\1' | md5sum}. */
    @Test
    void theGuidIsTheMd5OfTextAndReferences() {
        assertThat(register("a", "x").guid).isEqualTo("9dd4e461-268c-8034-f5c8-564e155c67a6");
        assertThat(register("b", "y", "a").guid).isEqualTo("eee69333-a629-3121-5385-2920dbe4bcbe");
    }

    @Test
    void normalizeFindsMore() {
        register("a", "x");

        refused(SCHEMA_NOT_FOUND, () -> find("a", schema("x ~")));
        assertThat(find("a", schema("x ~"), NORMALIZE).version).isEqualTo(1);
        assertThat(register("b", schema("x ~"), NORMALIZE).id).isEqualTo(1);
        assertThat(register("c", schema("x ~")).id).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({ // the versions are "x y" and "x z"
        "BACKWARD, z, x y z",
        "BACKWARD_TRANSITIVE, x, z",
        "FORWARD, x z w, x",
        "FORWARD_TRANSITIVE, x y z, x z w",
        "FULL, z x, x",
        "FULL, z x, x y z"
    })
    void eachLevelTakesAndRefusesItsOwn(Compatibility level, String taken, String other) {
        alter("", SubjectSettings.of(Compatibility.NONE));
        register("a", "x y");
        register("a", "x z");
        alter("a", SubjectSettings.of(level));

        assertThat(check("a", ALL, other)).isNotEmpty();
        assertThat(refused(INCOMPATIBLE_SCHEMA, () -> register("a", other))).contains(level.name(), " is missing");
        assertThat(check("a", ALL, taken)).isEmpty();
        register("a", taken);
    }

    @Test
    void aCheckTakesOneVersionAndANewSubjectTakesAnything() {
        assertThat(check("a", LATEST, "x")).isEmpty();
        refused(VERSION_NOT_FOUND, () -> check("a", 1, "x"));
        register("a", "x y");
        register("a", "x");

        assertThat(check("a", 1, "y")).isEmpty();
        assertThat(check("a", LATEST, "y")).containsExactly("it cannot read version 2: y is missing");
        refused(INCOMPATIBLE_SCHEMA, () -> register("a", new Schema(SchemaType.JSON, "x")));
    }

    @Test
    void aSoftDeletedVersionIsHiddenButItsIdAndNumberStay() {
        register("a", "x");
        refused(VERSION_NOT_SOFT_DELETED, () -> delete("a", 1, PERMANENT));
        refused(SUBJECT_NOT_SOFT_DELETED, () -> delete("a", ALL, PERMANENT));

        assertThat(delete("a", LATEST)).containsExactly(1);

        refused(VERSION_SOFT_DELETED, () -> delete("a", 1));
        refused(SUBJECT_SOFT_DELETED, () -> delete("a", ALL));
        refused(SUBJECT_NOT_FOUND, () -> get(GetSchema.Request.ofVersion("a", 1)));
        assertThat(get(GetSchema.Request.ofId(1)).found.deleted).isTrue();
        assertThat(find("a", schema("x"), DELETED).version).isEqualTo(1);
        assertThat(register("a", "y x").version).isEqualTo(2);
        refused(VERSION_NOT_FOUND, () -> get(GetSchema.Request.ofVersion("a", 1)));
        assertThat(register("a", "x")).extracting("version", "id").containsExactly(3, 1);
    }

    @Test
    void aHardDeleteRemovesSettingsAndUnusedSchemasButNoIdReturns() {
        register("a", "x y");
        register("a", "x");
        register("b", "x y");
        alter("a", SubjectSettings.of(Compatibility.FULL));
        delete("a", ALL);
        assertThat(describe("a").subjects).containsKey("a");

        assertThat(delete("a", ALL, PERMANENT)).containsExactly(1, 2);
        topic.failOver(topic.committed);

        assertThat(describe("").subjects).isEmpty();
        assertThat(get(GetSchema.Request.ofId(1)).found.subject).isEqualTo("b");
        refused(SCHEMA_NOT_FOUND, () -> get(GetSchema.Request.ofId(2)));
        assertThat(register("a", "x")).extracting("version", "id").containsExactly(1, 3);
    }

    @Test
    void referencesAreResolvedAtOnceAndProtectTheirVersions() {
        refused(INVALID_SCHEMA, () -> register("b", "y", "a"));
        register("a", "x");
        register("b", "y", "a");
        register("c", "z", "b", "a");

        assertThat(get(GetSchema.Request.ofId(2)).found.schema.references)
                .containsExactly(new SchemaReference("a", "a", 1));
        assertThat(get(GetSchema.Request.ofId(3, WITH_REFERENCES)).referenced)
                .extracting("subject")
                .containsExactly("a", "b");
        assertThat(register("c", "z", "a", "b").version).isEqualTo(1);
        assertThat(find("c", schema("z")).id).isEqualTo(3);
        assertThat(list(new ListSchemas.Request("a", "", OptionalInt.empty(), 1, 0, 10)))
                .containsExactly("b:1", "c:1");
        assertThat(refused(SCHEMA_REFERENCED, () -> delete("b", 1))).contains("version 1 of subject c");
        delete("c", ALL);
        delete("b", ALL);
        refused(INVALID_SCHEMA, () -> register("d", "y", "b"));
        refused(SCHEMA_REFERENCED, () -> delete("b", ALL, PERMANENT));
    }

    @Test
    void aSubjectMayBeDeletedWithItsReferencesToItself() {
        register("a", "x y");
        register("a", "x", "a");

        refused(SCHEMA_REFERENCED, () -> delete("a", 1));
        assertThat(delete("a", ALL)).containsExactly(1, 2);
        assertThat(delete("a", ALL, PERMANENT)).containsExactly(1, 2);
        assertThat(schemas.stats()).isEqualTo(SchemaStats.NONE);
    }

    @Test
    void listsAreFilteredAndThenPaged() {
        register("ab", "x y");
        register("ab", "x");
        register("ac", "x");
        register("b", "x");
        delete("ab", 2);

        assertThat(list(new ListSchemas.Request(""))).containsExactly("ab:1", "ac:1", "b:1");
        assertThat(list(new ListSchemas.Request("", DELETED_ONLY))).containsExactly("ab:2");
        assertThat(list(new ListSchemas.Request("ab", DELETED, LATEST_ONLY))).containsExactly("ab:1");
        assertThat(list(new ListSchemas.Request("", "a", OptionalInt.empty(), ALL, 1, 5, DELETED)))
                .containsExactly("ab:2", "ac:1");
        assertThat(list(new ListSchemas.Request("", "", OptionalInt.of(2), ALL, 0, 1)))
                .containsExactly("ac:1");
        refused(SUBJECT_NOT_FOUND, () -> list(new ListSchemas.Request("c")));
    }

    @Test
    void onlyProtobufHasASerializedForm() {
        register("a", "x");
        register("b", new Schema(SchemaType.PROTOBUF, "x"));

        assertThat(get(GetSchema.Request.ofId(1, SERIALIZED)).found.schema.text).isEqualTo("x");
        assertThat(get(GetSchema.Request.ofId(2, SERIALIZED)).found.schema.text).isEqualTo("serialized x");
    }

    @Test
    void readOnlyStillFindsWhatIsThereAndASubjectsModeGoesFirst() {
        register("a", "x y");
        alter("", SubjectSettings.of(SchemaMode.READONLY));

        assertThat(register("a", "x y").version).isEqualTo(1);
        refused(SCHEMA_OPERATION_NOT_PERMITTED, () -> register("a", "x"));
        refused(SCHEMA_OPERATION_NOT_PERMITTED, () -> delete("a", 1));
        refused(SCHEMA_OPERATION_NOT_PERMITTED, () -> alter("a", SubjectSettings.of(Compatibility.NONE)));
        alter("a", SubjectSettings.of(SchemaMode.READWRITE));
        assertThat(register("a", "x").version).isEqualTo(2);
        assertThat(alter("a", SubjectSettings.NONE, RESET_MODE).mode).contains(SchemaMode.READWRITE);
        assertThat(describe("a").subjects).isEmpty();
    }

    @Test
    void anImportNamesIdsAndVersionsAndKeepsTheText() {
        register("old", "x");
        refused(SCHEMA_OPERATION_NOT_PERMITTED, () -> importAs("a", 1, 70, "y"));
        refused(SCHEMA_OPERATION_NOT_PERMITTED, () -> alter("", SubjectSettings.of(SchemaMode.IMPORT)));
        alter("", SubjectSettings.of(SchemaMode.IMPORT), FORCE);

        importAs("a", 9, 70, " y ");
        importAs("a", 4, 20, "z");

        assertThat(importAs("a", 9, 70, "y").version).isEqualTo(9);
        assertThat(get(GetSchema.Request.ofVersion("a", LATEST)).found.schema.text)
                .isEqualTo(" y ");
        refused(SCHEMA_OPERATION_NOT_PERMITTED, () -> importAs("b", 1, 70, "z"));
        refused(SCHEMA_OPERATION_NOT_PERMITTED, () -> importAs("a", 9, 20, "z"));
        refused(SCHEMA_OPERATION_NOT_PERMITTED, () -> register("b", "w"));
        refused(INVALID_SCHEMA, () -> importAs("b", 1, 2_000_000_001, "w"));
        alter("", SubjectSettings.NONE, RESET_MODE);
        assertThat(register("b", "w").id).isGreaterThanOrEqualTo(SchemaIds.FIRST_APART);
    }

    @Test
    void onlyStoredAndImportedSchemasMayHaveViolations() {
        assertThat(refused(INVALID_SCHEMA, () -> register("a", "x y ?old"))).endsWith("?old");
        refused(INVALID_SCHEMA, () -> check("a", ALL, "x y ?old"));
        alter("a", SubjectSettings.of(SchemaMode.IMPORT));
        importAs("a", 1, 7, "x y ?old");
        alter("a", SubjectSettings.of(Compatibility.NONE), RESET_MODE);

        assertThat(find("a", schema("?old x y")).id).isEqualTo(7);
        assertThat(register("a", "?old x y").version).isEqualTo(1);
        assertThat(register("b", "?old x y").id).isEqualTo(7);
        assertThat(check("a", ALL, "x ?old")).isEmpty();
        assertThat(register("a", "x ?old").version).isEqualTo(2);
        assertThat(refused(INVALID_SCHEMA, () -> register("a", "x ?old ?new"))).endsWith(": ?new");
    }

    @Test
    void aSubjectHasThePermissionsOfItsTopic() {
        register("common", "c");
        register("orders-value", "x y", "common");
        register("secret-key", "s");

        access = user("DESCRIBE orders");
        assertThat(list(new ListSchemas.Request(""))).containsExactly("common:1", "orders-value:1");
        assertThat(register("orders-value", "x y", "common").id).isEqualTo(2);
        assertThat(refused(TOPIC_AUTHORIZATION_FAILED, () -> get(GetSchema.Request.ofId(3))))
                .doesNotContain("secret");
        List.<Runnable>of(
                        () -> register("orders-value", "x"),
                        () -> register("common", "d"),
                        () -> find("orders-value", schema("x", "secret-key")),
                        () -> check("secret-key", ALL, "s"),
                        () -> describe("secret-key"),
                        () -> get(GetSchema.Request.ofVersion("unknown-value", 1)),
                        () -> delete("orders-value", 1),
                        () -> alter("orders-value", SubjectSettings.of(Compatibility.NONE)))
                .forEach(request -> refused(TOPIC_AUTHORIZATION_FAILED, request));

        access = user("DESCRIBE orders", "WRITE orders", "DELETE orders", "ALTER_CONFIGS orders");
        register("orders-value", "x");
        delete("orders-value", ALL);
        alter("orders-value", SubjectSettings.of(Compatibility.NONE));
        refused(CLUSTER_AUTHORIZATION_FAILED, () -> alter("", SubjectSettings.of(Compatibility.NONE)));
        refused(CLUSTER_AUTHORIZATION_FAILED, () -> alter("orders-value", SubjectSettings.of(SchemaMode.IMPORT)));
    }

    @Test
    void onlyAChangeThatIsTakenCreatesTheTopic() {
        list(new ListSchemas.Request(""));
        check("a", ALL, "x");
        refused(INVALID_SCHEMA, () -> register("a", "!"));
        refused(SUBJECT_NOT_FOUND, () -> delete("a", ALL));
        assertThat(topic.exists).isFalse();

        register("a", "x");

        assertThat(topic.exists).isTrue();
    }

    @Test
    void namesAndSizesAreBounded() {
        register("é".repeat(256), "x");
        refused(INVALID_SUBJECT, () -> register("é".repeat(257), "x"));
        refused(INVALID_SUBJECT, () -> register("a\nb", "x"));
        refused(SCHEMA_TOO_LARGE, () -> register("a", "x".repeat(Formats.MAX_SCHEMA_BYTES + 1)));
        String[] large = IntStream.range(0, 16).mapToObj(i -> "large" + i).toArray(String[]::new);
        Stream.of(large).forEach(subject -> register(subject, subject + "x".repeat(500_000)));

        assertThat(refused(SCHEMA_TOO_LARGE, () -> register("a", "y", large))).contains("allowed: 4194304");
        assertThat(refused(SCHEMA_TOO_LARGE, () -> register("a", "x".repeat(500_000))))
                .contains("schema.registry.max.bytes");
        delete("large0", ALL);
        delete("large0", ALL, PERMANENT);
        register("a", "x".repeat(500_000));
    }

    @Test
    void referencesAreBounded() {
        List<String> groups = new ArrayList<>();
        for (int group = 0; group < 5; group++) {
            int first = 100 * group;
            String[] members = IntStream.range(first, first + 100)
                    .mapToObj(i -> register("s" + i, "x").subject)
                    .toArray(String[]::new);
            groups.add(register("group" + group, "g", members).subject);
        }

        assertThat(refused(INVALID_SCHEMA, () -> register("a", "x", groups.toArray(String[]::new))))
                .contains("505", "allowed: 500");
        String[] many = IntStream.rangeClosed(0, 100).mapToObj(i -> "s" + i).toArray(String[]::new);
        assertThat(refused(INVALID_SCHEMA, () -> register("a", "x", many))).contains("allowed: 100");
    }

    @Test
    void idsJumpOnceAfterALoss() {
        register("a", "x");
        register("b", "y");
        topic.failOver(1);

        assertThat(describe("").idJumpedAt).isEqualTo(1);
        alter("a", SubjectSettings.of(Compatibility.NONE));
        topic.failOver(topic.committed);

        assertThat(register("c", "z").id).isGreaterThan(20_000_000);
        assertThat(describe("").idJumpedAt).isEqualTo(1);
    }

    @Test
    void aLogThatHasLostABatchServesWhatIsLeft() {
        register("a", "x");
        register("b", "y");
        register("c", "y");
        topic.batches.set(
                1,
                List.of(new StateRecord(
                        "{\"type\":\"later\"}".getBytes(StandardCharsets.UTF_8), Optional.of(new byte[1]))));
        topic.hasLost = true;
        topic.failOver(3);

        assertThat(list(new ListSchemas.Request(""))).containsExactly("a:1");
        assertThat(register("d", "z").id).isGreaterThan(20_000_000);
    }

    @Test
    void aRefusalWaitsUntilItsCauseIsSettled() {
        register("a", "x");
        topic.commitsAtOnce = false;
        schemas.delete(access, new DeleteSchemas.Request("a", ALL));

        CompletableFuture<GetSchema.Result> read = schemas.get(access, GetSchema.Request.ofVersion("a", 1));

        assertThat(read).isNotDone();
        topic.commitNext();
        refused(SUBJECT_NOT_FOUND, () -> now(read));
    }
}

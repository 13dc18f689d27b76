package io.minikafka.broker.feature.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.security.Access;
import io.minikafka.common.api.DecodeRecords;
import io.minikafka.common.api.EncodeRecords;
import io.minikafka.common.api.GetSchema;
import io.minikafka.common.api.JsonRecord;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.formats.SchemaId;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.Compatibility;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SchemaLookupTest extends TestRegistry {
    private static final SchemaId FIRST = SchemaId.of(1);

    private long nanos;
    private int asked;
    private boolean isAway;
    private final SchemaLookup lookup = new SchemaLookup(this::ask, formats, () -> nanos);
    private final RecordCodec codec = new RecordCodec(lookup, formats);

    private CompletableFuture<GetSchema.Result> ask(GetSchema.Request request) {
        asked++;
        return isAway
                ? CompletableFuture.failedFuture(new BrokerException(ErrorCode.NETWORK_EXCEPTION, "away"))
                : schemas.get(Access.BROKER, request).thenApply(got -> request.readResult(asFromAnotherBroker(got)));
    }

    private static JsonObject asFromAnotherBroker(GetSchema.Result got) {
        return Json.readTrustedObject(
                "result", new ByteArrayInputStream(Json.text(got).getBytes(StandardCharsets.UTF_8)));
    }

    private void pass(int seconds) {
        nanos += TimeUnit.SECONDS.toNanos(seconds);
    }

    private static JsonRecord record(int id, String payload) {
        return new JsonRecord(0, 0, null, WireFormat.write(id, payload.getBytes(StandardCharsets.UTF_8)), List.of());
    }

    @Test
    void aNoThatIsInFlightDoesNotAnswerALaterQuestion() {
        CompletableFuture<Void> network = new CompletableFuture<>();
        SchemaLookup slow = new SchemaLookup(
                request -> {
                    CompletableFuture<GetSchema.Result> answer = ask(request);
                    return network.thenCompose(arrived -> answer);
                },
                formats,
                () -> nanos);
        CompletableFuture<Boolean> before = slow.belongsTo(FIRST, "a");
        register("a", "x");
        CompletableFuture<Boolean> after = slow.belongsTo(FIRST, "a");

        network.complete(null);

        assertThat(List.of(now(before), now(after))).containsExactly(false, true);
    }

    @Test
    void aSchemaThatWasUnknownAMomentAgoIsFoundForAWrite() {
        assertThat(now(lookup.known(access, FIRST))).isEmpty();
        register("a", "x");

        assertThat(now(lookup.known(access, FIRST))).isEmpty();
        assertThat(now(lookup.knownNow(access, FIRST))).isPresent();
    }

    @Test
    void aMembershipAppliesAtOnceAndIsRememberedForAMinute() {
        assertThat(now(lookup.belongsTo(FIRST, "a"))).isFalse();
        register("a", "x");
        assertThat(now(lookup.belongsTo(FIRST, "a"))).isTrue();
        assertThat(now(lookup.belongsTo(FIRST, "b"))).isFalse();

        delete("a", 1);

        pass(59);
        assertThat(now(lookup.belongsTo(FIRST, "a"))).isTrue();
        pass(1);
        assertThat(now(lookup.belongsTo(FIRST, "a"))).isFalse();
        assertThat(now(lookup.known(access, FIRST))).isPresent();
    }

    @Test
    void aFailureIsRememberedForASecond() {
        register("a", "x");
        isAway = true;

        refused(ErrorCode.COORDINATOR_NOT_AVAILABLE, () -> now(lookup.known(access, FIRST)));
        isAway = false;
        refused(ErrorCode.COORDINATOR_NOT_AVAILABLE, () -> now(lookup.known(access, FIRST)));
        pass(1);

        assertThat(now(lookup.known(access, FIRST))).isPresent();
        assertThat(asked).isEqualTo(2);
    }

    @Test
    void aRememberedSchemaIsOnlyForThoseWhoMayReadItAndItsReferences() {
        register("secret-value", "s");
        SchemaId id = SchemaId.of(UUID.fromString(register("orders-value", "x", "secret-value").guid));
        assertThat(now(lookup.known(access, id)).orElseThrow().id()).isEqualTo(2);

        assertThat(now(lookup.known(user("DESCRIBE secret"), id))).isEmpty();
        assertThat(now(lookup.known(user("DESCRIBE orders"), id))).isEmpty();
        assertThat(now(lookup.known(user("DESCRIBE orders", "DESCRIBE secret"), id)))
                .isPresent();
        assertThat(asked).isEqualTo(1);
    }

    @Test
    void allVersionsOfASubjectDecideWhoMayReadOneOfThemOrRefersToIt() {
        alter("", new SubjectSettings(Optional.of(Compatibility.NONE), Optional.empty()));
        register("pay-Salary", "{\"name\":\"Salary\"}");
        int renamed = register("pay-Salary", "{\"name\":\"Wage\"}").id;
        int referring = register("shared", "x", "pay-Salary").id;

        for (int id : List.of(renamed, referring)) {
            assertThat(now(lookup.known(user("DESCRIBE pay"), SchemaId.of(id)))).isPresent();
            assertThat(now(lookup.known(user(), SchemaId.of(id)))).isEmpty();
            refused(ErrorCode.TOPIC_AUTHORIZATION_FAILED, () -> encode(user(), GetSchema.Request.ofId(id), "7"));
        }
        GetSchema.Request missing = GetSchema.Request.ofVersion("pay-Salary", 9);
        refused(ErrorCode.TOPIC_AUTHORIZATION_FAILED, () -> encode(user(), missing, "7"));
        refused(ErrorCode.VERSION_NOT_FOUND, () -> encode(user("DESCRIBE pay"), missing, "7"));
    }

    @Test
    void largeSchemasPushOthersOut() {
        for (int i = 1; i <= 5; i++) {
            register("s" + i, i + "x".repeat(500_000));
            now(lookup.known(access, SchemaId.of(i)));
        }

        now(lookup.known(access, SchemaId.of(2)));
        assertThat(asked).isEqualTo(5);
        now(lookup.known(access, FIRST));
        assertThat(asked).isEqualTo(6);
    }

    @Test
    void whoeverKeepsSchemasKeepsOnlyThoseParsedThatFitTheCache() {
        List<KnownSchema> kept = new ArrayList<>();
        for (int i = 1; i <= 9; i++) {
            register("s" + i, i + " x".repeat(MAX_PARSED_BYTES / BYTES_OF_A_WORD / 3));
            kept.add(now(lookup.known(access, SchemaId.of(i))).orElseThrow());
        }

        await().untilAsserted(() -> {
            System.gc();
            assertThat(parsed).filteredOn(schema -> schema.get() != null).hasSize(2);
        });
        assertThat(kept.get(0).parsed().text()).startsWith("1 x");
    }

    @Test
    void aSchemaThatNeedsTooMuchHeapWithItsReferencesIsRefused() {
        String half = " x".repeat(MAX_PARSED_BYTES / BYTES_OF_A_WORD / 2);
        register("a", "a" + half);

        assertThat(refused(ErrorCode.SCHEMA_TOO_LARGE, () -> register("b", "b" + half, "a")))
                .contains("33554432 bytes of the heap");
    }

    @Test
    void eachRecordIsDecodedOrHasItsReason() {
        register("a", "x");
        List<JsonRecord> records = new ArrayList<>(
                List.of(record(2, "1"), record(1, ""), new JsonRecord(0, 0, null, new byte[] {'a'}, List.of())));
        IntStream.range(0, 40).forEach(i -> records.add(record(1, "" + i)));

        List<DecodeRecords.Decoded> decoded = now(codec.decode(access, new DecodeRecords.Request(records))).records;

        assertThat(decoded.subList(0, 3))
                .extracting(one -> one.reason.orElse("none"))
                .containsExactly("value: there is no schema with id 2 that you may read", "value: no bytes", "none");
        assertThat(decoded.subList(3, 43))
                .extracting(one -> one.value.orElseThrow().json)
                .isEqualTo(IntStream.range(0, 40).mapToObj(Integer::toString).toList());
    }

    @Test
    void aRequestIsDecodedToSixteenMebibytes() {
        register("a", "x");

        List<DecodeRecords.Decoded> decoded = now(codec.decode(
                        access, new DecodeRecords.Request(Collections.nCopies(17, record(1, "1".repeat(1 << 20))))))
                .records;

        assertThat(decoded.get(15).value).isPresent();
        assertThat(decoded.get(16).reason.orElseThrow()).contains("at most 16777216 bytes");
    }

    @Test
    void allValuesAreEncodedOrNone() {
        register("a-value", "x");
        GetSchema.Request latest = GetSchema.Request.ofVersion("a-value", SchemaVersion.LATEST);

        assertThat(encode(access, latest, "7").values).containsExactly(new byte[] {0, 0, 0, 0, 1, '7'});
        assertThat(refused(ErrorCode.INVALID_RECORD, () -> encode(access, latest, "7", "")))
                .startsWith("values[1]");
        refused(ErrorCode.TOPIC_AUTHORIZATION_FAILED, () -> encode(user(), latest, "7"));
        refused(ErrorCode.TOPIC_AUTHORIZATION_FAILED, () -> encode(user(), GetSchema.Request.ofId(1), "7"));
    }

    private EncodeRecords.Result encode(Access user, GetSchema.Request schema, String... values) {
        return now(codec.encode(user, new EncodeRecords.Request(schema, Optional.empty(), List.of(values))));
    }
}

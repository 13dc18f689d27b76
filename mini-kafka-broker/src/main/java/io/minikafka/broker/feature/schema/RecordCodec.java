package io.minikafka.broker.feature.schema;

import io.minikafka.broker.overload.Budget;
import io.minikafka.broker.security.Access;
import io.minikafka.common.api.DecodeRecords;
import io.minikafka.common.api.EncodeRecords;
import io.minikafka.common.api.JsonRecord;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaId;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.common.rpc.Futures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * {@code decodeRecords} and {@code encodeRecords}, in any broker.
 *
 * <p>Threads: any may call. The work is done on the thread of the formats, a few records in each turn.
 */
public record RecordCodec(SchemaLookup lookup, FormatsThread formats) {
    private static final int RECORDS_IN_A_TURN = 16;

    public CompletableFuture<DecodeRecords.Result> decode(Access access, DecodeRecords.Request request) {
        Decoding decoding = new Decoding();
        return inTurns(
                        access,
                        request.records,
                        record -> size(record.key) + size(record.value),
                        some -> decoding.lookUp(access, some),
                        decoding::decode)
                .thenApply(DecodeRecords.Result::new);
    }

    private static long size(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    public CompletableFuture<EncodeRecords.Result> encode(Access access, EncodeRecords.Request request) {
        List<Integer> indexes =
                IntStream.range(0, request.values.size()).boxed().toList();
        Budget encoded = new Budget(ParsedSchema.MAX_JSON_BYTES); // defaults can make a short value long
        return lookup.fresh(access, request.schema)
                .thenCompose(known -> inTurns(
                                access,
                                indexes,
                                index -> request.values.get(index).length(),
                                some -> CompletableFuture.completedFuture(null),
                                index -> encode(known, request, index, encoded))
                        .thenApply(values -> new EncodeRecords.Result(known.id(), values)));
    }

    private static byte[] encode(KnownSchema known, EncodeRecords.Request request, int index, Budget encoded) {
        try {
            byte[] value = WireFormat.write(
                    known.id(), known.parsed().encode(request.values.get(index), request.message.orElse("")));
            if (encoded.add(value.length) > encoded.limit()) {
                throw BrokerException.ofElement(
                        ErrorCode.MESSAGE_TOO_LARGE,
                        "the encoded values have more than the " + encoded.limit() + " bytes that are allowed");
            }
            return value;
        } catch (FormatException e) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_RECORD,
                    "values[" + index + "] does not fit the schema with id " + known.id() + ": " + e.getMessage());
        }
    }

    /** @param before prepares each turn, and does not block the thread of the formats */
    private <E, R> CompletableFuture<List<R>> inTurns(
            Access access,
            List<E> elements,
            ToLongFunction<E> bytes,
            Function<List<E>, CompletableFuture<Void>> before,
            Function<E, R> step) {
        List<R> results = new ArrayList<>();
        CompletableFuture<?> done = CompletableFuture.completedFuture(null);
        for (int start = 0; start < elements.size(); start += RECORDS_IN_A_TURN) {
            List<E> some = elements.subList(start, Math.min(elements.size(), start + RECORDS_IN_A_TURN));
            done = done.thenCompose(last -> before.apply(some))
                    .thenCompose(ready -> formats.call(
                            access,
                            some.stream().mapToLong(bytes).sum(),
                            parser -> results.addAll(some.stream().map(step).toList())));
        }
        return done.thenApply(last -> results);
    }

    /** One request. Its steps follow each other. */
    private final class Decoding {
        private final Budget json = new Budget(ParsedSchema.MAX_JSON_BYTES);
        private final Map<SchemaId, CompletableFuture<Optional<KnownSchema>>> schemas = new HashMap<>(); // of this turn

        CompletableFuture<Void> lookUp(Access access, List<JsonRecord> records) {
            schemas.clear();
            for (JsonRecord record : records) {
                Stream.of(
                                WireFormat.KEY.read(record.key, record.headers),
                                WireFormat.VALUE.read(record.value, record.headers))
                        .flatMap(Optional::stream)
                        .forEach(framed -> schemas.computeIfAbsent(framed.schema, id -> lookup.known(access, id)));
            }
            return Futures.allOf(schemas.values());
        }

        DecodeRecords.Decoded decode(JsonRecord record) {
            List<String> reasons = new ArrayList<>();
            Optional<DecodeRecords.Part> key =
                    WireFormat.KEY.read(record.key, record.headers).flatMap(framed -> decode(framed, "key", reasons));
            Optional<DecodeRecords.Part> value = WireFormat.VALUE
                    .read(record.value, record.headers)
                    .flatMap(framed -> decode(framed, "value", reasons));
            return new DecodeRecords.Decoded(
                    key, value, reasons.stream().reduce((first, second) -> first + "; " + second));
        }

        private Optional<DecodeRecords.Part> decode(WireFormat.Framed framed, String part, List<String> reasons) {
            try {
                requireRoom(0);
                KnownSchema known = schemas.get(framed.schema)
                        .join()
                        .orElseThrow(() ->
                                new FormatException("there is no schema with " + framed.schema + " that you may read"));
                DecodeRecords.Part decoded = known.decode(framed.payload);
                requireRoom(StoredSchema.utf8Bytes(decoded.json));
                return Optional.of(decoded);
            } catch (FormatException e) {
                json.add(e.getMessage().length());
                reasons.add(part + ": " + e.getMessage());
                return Optional.empty();
            }
        }

        private void requireRoom(long bytes) {
            if (json.add(bytes) > json.limit()) {
                throw new FormatException("one request is decoded to at most " + json.limit() + " bytes");
            }
        }
    }
}

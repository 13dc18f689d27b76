package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** {@code acknowledge}: says what has become of records that {@link Receive} has returned. */
public final class Acknowledge {
    /** As {@code delayMs}: a released record waits for the backoff of its group. */
    public static final long BACKOFF = -1;

    /** As {@code delayMs} of a range: a released record is available at once, and its delivery does not count. */
    public static final long UNTRIED = -2;

    /** 366 days. */
    public static final long MAX_DELAY_MS = 366 * 24 * 3_600_000L;

    private Acknowledge() {}

    /** What happens to a record. */
    public enum Type {
        /** It is finished. */
        ACCEPT,
        /** It has failed, and is delivered again. */
        RELEASE,
        /** It is dead. */
        REJECT,
        /** Its lock begins again. */
        RENEW,
        /** The batch has no record at this offset. Only for ranges. */
        GAP;

        /** As the type of a range, and as the name of a list of receipts. */
        public String wireName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The offsets from {@code first} to {@code last}, which the connection holds. */
    public static final class Range implements ApiMessage {
        public final long first;
        public final long last;
        public final Type type;
        /** For a release: how long the records wait, {@link #BACKOFF} or {@link #UNTRIED}. */
        public final long delayMs;
        /** For a reject, or the release of a last allowed delivery: the message of the dead letters. It may be empty. */
        public final String reason;

        public Range(long first, long last, Type type, long delayMs, String reason) {
            this.first = first;
            this.last = last;
            this.type = type;
            this.delayMs = delayMs;
            this.reason = reason;
        }

        static Range read(JsonObject in) {
            long first = in.int64("first", 0, Long.MAX_VALUE - 1);
            return new Range(
                    first,
                    in.int64("last", first, Long.MAX_VALUE - 1),
                    in.oneOf("type", Type.class),
                    in.bool("untried", false) ? UNTRIED : readDelay(in),
                    in.string("reason", ""));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeNumberField("first", first);
            out.writeNumberField("last", last);
            out.writeStringField("type", type.wireName());
            writeDetails(out, delayMs, reason);
        }
    }

    /** The ranges of one partition, ascending. They apply all or not at all. */
    public static final class Partition implements ApiMessage {
        public final TopicIdPartition id;
        public final List<Range> ranges;

        public Partition(TopicIdPartition id, List<Range> ranges) {
            this.id = id;
            this.ranges = List.copyOf(ranges);
        }

        static Partition read(JsonObject in) {
            return new Partition(TopicIdPartition.read(in), in.list("ranges", Range::read));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            id.writeFields(out);
            Lists.write(out, "ranges", ranges);
        }
    }

    /** Receipts, or ranges of partitions that the asked broker leads. */
    public static final class Request implements ApiRequest<Result> {
        /** The types that have a list of receipts, in the order of the result. */
        private static final List<Type> LISTS = List.of(Type.ACCEPT, Type.RELEASE, Type.REJECT, Type.RENEW);

        public final String group;
        public final Map<Type, List<String>> receipts;
        /** For all receipts, as in a {@link Range}. */
        public final long delayMs;

        public final String reason;
        public final List<Partition> partitions;

        /** Acknowledges ranges. */
        public Request(String group, List<Partition> partitions) {
            this(group, Map.of(), BACKOFF, "", partitions);
        }

        public Request(
                String group,
                Map<Type, List<String>> receipts,
                long delayMs,
                String reason,
                List<Partition> partitions) {
            this.group = group;
            this.receipts = Map.copyOf(receipts);
            this.delayMs = delayMs;
            this.reason = reason;
            this.partitions = Lists.checkPartitions(List.copyOf(partitions), element -> element.id.partition);
        }

        static Request read(JsonObject in) {
            Map<Type, List<String>> receipts = new EnumMap<>(Type.class);
            LISTS.stream()
                    .filter(type -> in.has(type.wireName()))
                    .forEach(type -> receipts.put(type, in.strings(type.wireName())));
            if (receipts.isEmpty() != in.has("partitions")) { // a typing error must not look like a success
                throw in.wrong("accept", "receipts in accept, release, reject or renew; or else ranges in partitions");
            }
            List<Partition> partitions = in.listOrEmpty("partitions", Partition::read);
            int count = receipts.values().stream().mapToInt(List::size).sum()
                    + partitions.stream()
                            .mapToInt(element -> element.ranges.size())
                            .sum();
            if (count > Receive.MAX_RECORDS) {
                throw new BrokerException(
                        ErrorCode.KAFKA_INVALID_REQUEST,
                        "the request has " + count + " receipts or ranges; allowed: " + Receive.MAX_RECORDS);
            }
            return new Request(in.string("group"), receipts, readDelay(in), in.string("reason", ""), partitions);
        }

        /** Whether {@link #reason} describes the receipts of this type: the rejected ones, or the released ones if none is rejected. */
        public boolean hasReasonFor(Type type) {
            return type == (receipts.getOrDefault(Type.REJECT, List.of()).isEmpty() ? Type.RELEASE : Type.REJECT);
        }

        /** The request for some of its receipts, in which the reason describes the same records as in this one. */
        public Request part(Map<Type, List<String>> some) {
            boolean hasReason = some.keySet().stream().anyMatch(this::hasReasonFor);
            return new Request(group, some, delayMs, hasReason ? reason : "", List.of());
        }

        /** The result that has the error of each receipt. */
        public Result result(Function<String, Optional<RpcError>> errors, int lockMs) {
            List<Outcome> outcomes = LISTS.stream()
                    .flatMap(type -> receipts.getOrDefault(type, List.of()).stream())
                    .map(receipt -> new Outcome(receipt, errors.apply(receipt)))
                    .collect(Collectors.toList());
            return new Result(outcomes, List.of(), lockMs);
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.ACKNOWLEDGE;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("group", group);
            for (Map.Entry<Type, List<String>> list : receipts.entrySet()) {
                Lists.writeStrings(out, list.getKey().wireName(), list.getValue());
            }
            writeDetails(out, delayMs, reason);
            if (receipts.isEmpty()) {
                Lists.write(out, "partitions", partitions);
            }
        }
    }

    /** The result for one receipt. */
    public static final class Outcome implements ApiMessage {
        public final String receipt;
        public final Optional<RpcError> error;

        public Outcome(String receipt, Optional<RpcError> error) {
            this.receipt = receipt;
            this.error = error;
        }

        static Outcome read(JsonObject in) {
            return new Outcome(in.string("receipt"), RpcError.readFrom(in));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("receipt", receipt);
            RpcError.writeInto(out, error);
        }
    }

    /** An element for each receipt or partition, in the order of the request. One without an error is stored. */
    public static final class Result implements ApiMessage {
        public final List<Outcome> receipts;
        public final List<PartitionOutcomes.Outcome> partitions;
        /** How long renewed locks last. */
        public final int lockMs;

        public Result(List<Outcome> receipts, List<PartitionOutcomes.Outcome> partitions, int lockMs) {
            this.receipts = List.copyOf(receipts);
            this.partitions = List.copyOf(partitions);
            this.lockMs = lockMs;
        }

        static Result read(JsonObject in) {
            return new Result(
                    in.listOrEmpty("receipts", Outcome::read),
                    in.listOrEmpty("partitions", PartitionOutcomes.Outcome::read),
                    in.int32("lockMs"));
        }

        @Override
        public Optional<ErrorCode> firstError() {
            return partitions.isEmpty()
                    ? Lists.firstError(receipts, element -> element.error)
                    : Lists.firstError(partitions, element -> element.error);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            if (partitions.isEmpty()) {
                Lists.write(out, "receipts", receipts);
            } else {
                Lists.write(out, "partitions", partitions);
            }
            out.writeNumberField("lockMs", lockMs);
        }
    }

    private static long readDelay(JsonObject in) {
        return in.int64("delayMs", 0, MAX_DELAY_MS, BACKOFF);
    }

    private static void writeDetails(JsonGenerator out, long delayMs, String reason) throws IOException {
        if (delayMs == UNTRIED) {
            out.writeBooleanField("untried", true);
        } else if (delayMs != BACKOFF) {
            out.writeNumberField("delayMs", delayMs);
        }
        if (!reason.isEmpty()) {
            out.writeStringField("reason", reason);
        }
    }
}

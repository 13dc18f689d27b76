package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.filter.Search;
import io.minikafka.common.record.AbortedTransaction;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** {@code fetch}: reads records, as record batches in the attachment or as JSON. */
public final class Fetch {
    private Fetch() {}

    /** A partition and the offset from which to read. */
    public static final class Partition implements ApiMessage {
        public final TopicPartition partition;
        /** The id of the topic that the offset belongs to. If it is empty, the topic name decides. */
        public final Optional<String> topicId;

        public final long offset;
        public final int maxBytes;
        public final Epochs epochs;
        /** Of a follower: the end of what it has on its disk. -1 if that does not matter. */
        public final long durableOffset;
        /** The log start offset on a follower's disk, or -1 from consumers and older brokers. */
        public final long logStartOffset;

        public Partition(TopicPartition partition, Optional<String> topicId, long offset, int maxBytes) {
            this(partition, topicId, offset, maxBytes, Epochs.UNKNOWN, -1);
        }

        public Partition(
                TopicPartition partition,
                Optional<String> topicId,
                long offset,
                int maxBytes,
                Epochs epochs,
                long durableOffset) {
            this(partition, topicId, offset, maxBytes, epochs, durableOffset, -1);
        }

        public Partition(
                TopicPartition partition,
                Optional<String> topicId,
                long offset,
                int maxBytes,
                Epochs epochs,
                long durableOffset,
                long logStartOffset) {
            this.partition = partition;
            this.topicId = topicId;
            this.offset = offset;
            this.maxBytes = maxBytes;
            this.epochs = epochs;
            this.durableOffset = durableOffset;
            this.logStartOffset = logStartOffset;
        }

        static Partition read(JsonObject in) {
            return new Partition(
                    Lists.readPartition(in),
                    Lists.readTopicId(in),
                    in.int64("offset"),
                    in.int32("maxBytes", 0, Integer.MAX_VALUE, 1 << 20),
                    Epochs.read(in),
                    in.int64("durableOffset", -1, Long.MAX_VALUE, -1),
                    in.int64("logStartOffset", -1, Long.MAX_VALUE, -1));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writePartition(out, partition);
            Lists.writeTopicId(out, topicId);
            FieldName.OFFSET.write(out, offset);
            FieldName.MAX_BYTES.write(out, maxBytes);
            epochs.writeFields(out);
            if (durableOffset >= 0) {
                FieldName.DURABLE_OFFSET.write(out, durableOffset);
            }
            if (logStartOffset >= 0) {
                FieldName.LOG_START_OFFSET.write(out, logStartOffset);
            }
        }
    }

    /** The leader epochs that a reader knows. With them the leader finds out whether the reader has seen another log. */
    public static final class Epochs {
        public static final Epochs UNKNOWN = new Epochs(-1, -1);

        /** Of the leader that the reader means to ask; -1 if it does not know. */
        public final int current;
        /** Of the last batch before the offset; -1 if there is none, or if the reader does not know. */
        public final int last;

        public Epochs(int current, int last) {
            this.current = current;
            this.last = last;
        }

        static Epochs read(JsonObject in) {
            int current = Lists.readLeaderEpoch(in);
            int last = in.int32("lastEpoch", -1, Integer.MAX_VALUE, -1);
            return current < 0 && last < 0 ? UNKNOWN : new Epochs(current, last);
        }

        private void writeFields(JsonGenerator out) throws IOException {
            Lists.writeLeaderEpoch(out, current);
            if (last >= 0) {
                FieldName.LAST_EPOCH.write(out, last);
            }
        }
    }

    /** The follower that asks for records. It gets them up to the end of the log. */
    public static final class Replica {
        public final int brokerId;
        public final long brokerEpoch;
        /** Partitions that the follower does not fetch any more on this connection. */
        public final List<TopicPartition> forget;

        public Replica(int brokerId, long brokerEpoch, List<TopicPartition> forget) {
            this.brokerId = brokerId;
            this.brokerEpoch = brokerEpoch;
            this.forget = List.copyOf(forget);
        }

        static Optional<Replica> read(JsonObject params) {
            if (!params.has("replica")) {
                return Optional.empty();
            }
            JsonObject in = params.object("replica");
            return Optional.of(
                    new Replica(in.int32("id"), in.int64("epoch"), in.listOrEmpty("forget", Lists::readPartition)));
        }

        private void writeInto(JsonGenerator out) throws IOException {
            out.writeObjectFieldStart("replica");
            out.writeNumberField("id", brokerId);
            out.writeNumberField("epoch", brokerEpoch);
            if (!forget.isEmpty()) {
                Lists.writePartitions(out, "forget", forget);
            }
            out.writeEndObject();
        }
    }

    /** The partitions to read, and how long to wait for records. */
    public static final class Request implements ApiRequest<Result> {
        public final int maxWaitMs;
        public final int minBytes;
        public final int maxBytes;
        public final IsolationLevel isolationLevel;
        public final boolean json;
        /**
         * Empty for consumers. A follower names only partitions whose fetch changes, and the answer only those with news, for as
         * long as the connection lasts.
         */
        public final Optional<Replica> replica;
        /** Where a consumer is that wants to read from a replica nearby. */
        public final Optional<String> rack;
        /** Only with {@link #json}. */
        public final Optional<Search> search;

        public final List<Partition> partitions;

        public Request(
                int maxWaitMs,
                int minBytes,
                int maxBytes,
                IsolationLevel isolationLevel,
                boolean json,
                List<Partition> partitions) {
            this(maxWaitMs, minBytes, maxBytes, isolationLevel, json, null, null, null, partitions);
        }

        /** The fetch of a consumer that wants record batches. */
        public static Request ofConsumer(
                int maxWaitMs,
                int minBytes,
                int maxBytes,
                IsolationLevel isolationLevel,
                Optional<String> rack,
                List<Partition> partitions) {
            return new Request(
                    maxWaitMs, minBytes, maxBytes, isolationLevel, false, null, rack.orElse(null), null, partitions);
        }

        /** The fetch of a follower. */
        public static Request ofReplica(Replica replica, int maxWaitMs, int maxBytes, List<Partition> partitions) {
            IsolationLevel all = IsolationLevel.READ_UNCOMMITTED;
            return new Request(maxWaitMs, 1, maxBytes, all, false, replica, null, null, partitions);
        }

        private Request(
                int maxWaitMs,
                int minBytes,
                int maxBytes,
                IsolationLevel isolationLevel,
                boolean json,
                Replica replica,
                String rack,
                Search search,
                List<Partition> partitions) {
            this.search = Optional.ofNullable(search);
            this.replica = Optional.ofNullable(replica);
            this.rack = Optional.ofNullable(rack);
            this.maxWaitMs = maxWaitMs;
            this.minBytes = minBytes;
            this.maxBytes = maxBytes;
            this.isolationLevel = isolationLevel;
            this.json = json;
            this.partitions = Lists.checkPartitions(List.copyOf(partitions), element -> element.partition);
        }

        /** The same limits for these partitions. */
        public Request withPartitions(List<Partition> others) {
            return new Request(
                    maxWaitMs,
                    minBytes,
                    maxBytes,
                    isolationLevel,
                    json,
                    replica.orElse(null),
                    rack.orElse(null),
                    search.orElse(null),
                    others);
        }

        /** Asks the leaders for only the records that match, in JSON. */
        public Request searching(Search wanted) {
            return new Request(maxWaitMs, minBytes, maxBytes, isolationLevel, true, null, null, wanted, partitions);
        }

        static Request read(JsonObject in) {
            return new Request(
                    in.int32("maxWaitMs", 0, Integer.MAX_VALUE, 500),
                    in.int32("minBytes", 0, Integer.MAX_VALUE, 1),
                    in.int32("maxBytes", 0, Integer.MAX_VALUE, 50 << 20),
                    readJson(in) && !in.has("isolationLevel")
                            ? IsolationLevel.READ_COMMITTED
                            : Lists.readIsolationLevel(in),
                    readJson(in),
                    Replica.read(in).orElse(null),
                    in.string("rack", null),
                    isSearch(in) ? Search.read(in) : null,
                    in.list("partitions", Partition::read));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.FETCH;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public int maxWaitMs() {
            return maxWaitMs;
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            FieldName.MAX_WAIT_MS.write(out, maxWaitMs);
            FieldName.MIN_BYTES.write(out, minBytes);
            FieldName.MAX_BYTES.write(out, maxBytes);
            if (json
                    || isolationLevel
                            != IsolationLevel.READ_UNCOMMITTED) { // the default for JSON differs among releases
                out.writeStringField("isolationLevel", isolationLevel.toString());
            }
            FieldName.FORMAT.write(out, json ? "json" : "batches");
            if (replica.isPresent()) {
                replica.get().writeInto(out);
            }
            Json.writeIfPresent(out, "rack", rack);
            if (search.isPresent()) {
                search.get().writeFields(out);
            }
            FieldName.PARTITIONS.write(out, partitions);
        }

        private static boolean isSearch(JsonObject in) {
            return in.has("search") || in.has("where");
        }

        private static boolean readJson(JsonObject in) {
            String format = in.string("format", "batches");
            if (!format.equals("json") && (!format.equals("batches") || isSearch(in))) {
                throw in.wrong("format", isSearch(in) ? "\"json\" for a search" : "\"batches\" or \"json\"");
            }
            return format.equals("json");
        }
    }

    /** The offsets that limit what can be read from a partition. All are -1 if the partition does not exist. */
    public static final class Offsets {
        public static final Offsets UNKNOWN = new Offsets(-1, -1, -1);

        public final long highWatermark;
        /** The offset of the first record of an open transaction; without one, the high watermark. */
        public final long lastStableOffset;

        public final long logStartOffset;

        public Offsets(long highWatermark, long lastStableOffset, long logStartOffset) {
            this.highWatermark = highWatermark;
            this.lastStableOffset = lastStableOffset;
            this.logStartOffset = logStartOffset;
        }

        static Offsets read(JsonObject in) {
            long highWatermark = in.int64("highWatermark", -1, Long.MAX_VALUE, -1);
            return new Offsets(
                    highWatermark,
                    in.int64("lastStableOffset", -1, Long.MAX_VALUE, highWatermark),
                    in.int64("logStartOffset", -1, Long.MAX_VALUE, -1));
        }

        void writeFields(JsonGenerator out) throws IOException {
            FieldName.HIGH_WATERMARK.write(out, highWatermark);
            FieldName.LAST_STABLE_OFFSET.write(out, lastStableOffset);
            FieldName.LOG_START_OFFSET.write(out, logStartOffset);
        }
    }

    /** Where the reader's log differs from the leader's: it has to go back there. */
    public static final class Diverging {
        /** The last leader epoch that both logs may have. */
        public final int epoch;

        public final long endOffset;

        public Diverging(int epoch, long endOffset) {
            this.epoch = epoch;
            this.endOffset = endOffset;
        }

        static Optional<Diverging> readFrom(JsonObject element) {
            if (!element.has("diverging")) {
                return Optional.empty();
            }
            JsonObject in = element.object("diverging");
            return Optional.of(new Diverging(in.int32("epoch"), in.int64("endOffset")));
        }

        void writeInto(JsonGenerator out) throws IOException {
            out.writeObjectFieldStart("diverging");
            out.writeNumberField("epoch", epoch);
            out.writeNumberField("endOffset", endOffset);
            out.writeEndObject();
        }
    }

    /** The records of one partition: {@code size} bytes of the attachment, or JSON records. */
    public static final class Records implements ApiMessage {
        public final TopicPartition partition;
        public final Offsets offsets;
        public final int size;
        /** For {@code read_committed}: the aborted transactions with records in the attachment. */
        public final List<AbortedTransaction> abortedTransactions;

        public final Optional<List<JsonRecord>> records;
        /** Instead of records. */
        public final Optional<Diverging> diverging;
        /** Instead of records: the broker in the consumer's rack that has them. */
        public final OptionalInt preferredReplica;
        /** Only if a search has got further. */
        public final Optional<Search.Progress> searched;
        /** Only for a follower that has to begin again: the leader epoch of the record before the log start offset, or -1. */
        public final int epochBefore;
        /** Only for a follower: expired tombstones or markers may have been removed at or after the offset of its fetch. */
        public final boolean mayLackTombstones;

        public final Optional<RpcError> error;

        Records(
                TopicPartition partition,
                Offsets offsets,
                int size,
                List<AbortedTransaction> abortedTransactions,
                List<JsonRecord> records,
                Diverging diverging,
                OptionalInt preferredReplica,
                Search.Progress searched,
                RpcError error,
                int epochBefore,
                boolean mayLackTombstones) {
            this.mayLackTombstones = mayLackTombstones;
            this.epochBefore = epochBefore;
            this.diverging = Optional.ofNullable(diverging);
            this.searched = Optional.ofNullable(searched);
            this.preferredReplica = preferredReplica;
            this.partition = partition;
            this.offsets = offsets;
            this.size = size;
            this.abortedTransactions = List.copyOf(abortedTransactions);
            this.records = Optional.ofNullable(records);
            this.error = Optional.ofNullable(error);
        }

        /** {@code size} bytes of record batches. */
        public static Records ofBatches(
                TopicPartition partition, Offsets offsets, int size, List<AbortedTransaction> abortedTransactions) {
            return new Records(
                    partition,
                    offsets,
                    size,
                    abortedTransactions,
                    null,
                    null,
                    OptionalInt.empty(),
                    null,
                    null,
                    -1,
                    false);
        }

        /** {@code size} bytes of record batches for a follower. */
        public static Records ofReplica(
                TopicPartition partition, Offsets offsets, int size, boolean mayLackTombstones) {
            return new Records(
                    partition,
                    offsets,
                    size,
                    List.of(),
                    null,
                    null,
                    OptionalInt.empty(),
                    null,
                    null,
                    -1,
                    mayLackTombstones);
        }

        public static Records ofDiverging(TopicPartition partition, Offsets offsets, Diverging diverging) {
            return new Records(
                    partition, offsets, 0, List.of(), null, diverging, OptionalInt.empty(), null, null, -1, false);
        }

        public static Records ofPreferredReplica(TopicPartition partition, Offsets offsets, int brokerId) {
            return new Records(
                    partition, offsets, 0, List.of(), null, null, OptionalInt.of(brokerId), null, null, -1, false);
        }

        public static Records ofJson(TopicPartition partition, Offsets offsets, List<JsonRecord> records) {
            return new Records(
                    partition, offsets, 0, List.of(), records, null, OptionalInt.empty(), null, null, -1, false);
        }

        /** The same element as the result of a search. */
        public Records with(Search.Progress progress) {
            return new Records(
                    partition, offsets, 0, List.of(), records.get(), null, preferredReplica, progress, null, -1, false);
        }

        /** Tells a follower to begin again at the log start offset. */
        public static Records ofRestart(TopicPartition partition, Offsets offsets, RpcError error, int epochBefore) {
            return new Records(
                    partition, offsets, 0, List.of(), null, null, OptionalInt.empty(), null, error, epochBefore, false);
        }

        /** An element without records. {@code json} tells whether the request wants them in JSON. */
        public static Records failed(TopicPartition partition, Offsets offsets, boolean json, RpcError error) {
            List<JsonRecord> none = json ? List.of() : null;
            return new Records(
                    partition, offsets, 0, List.of(), none, null, OptionalInt.empty(), null, error, -1, false);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            FetchRecordsJson.write(out, this);
        }
    }

    /** The partitions are in the order of the request. */
    public static final class Result implements ApiMessage {
        public final List<Records> partitions;

        public Result(List<Records> partitions) {
            this.partitions = List.copyOf(partitions);
        }

        static Result read(JsonObject in) {
            return new Result(in.list("partitions", FetchRecordsJson::read));
        }

        @Override
        public Optional<ErrorCode> firstError() {
            return Lists.firstError(partitions, element -> element.error);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            FieldName.PARTITIONS.write(out, partitions);
        }
    }
}

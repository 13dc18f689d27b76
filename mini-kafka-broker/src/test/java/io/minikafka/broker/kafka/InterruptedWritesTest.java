package io.minikafka.broker.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.connection.MemoryBudget;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.TestPeer;
import io.minikafka.broker.connection.TestShares;
import io.minikafka.broker.kafka.api.ProduceApi;
import io.minikafka.broker.log.Batches;
import io.minikafka.broker.log.TestLogs;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.records.BatchWriter;
import io.minikafka.broker.records.RecordHandlers;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.request.WaitingRequests;
import io.minikafka.broker.rpc.JsonRpc;
import io.minikafka.broker.rpc.RpcService;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.stats.RequestStats;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.transaction.OpenTransactionCheck;
import io.minikafka.broker.transaction.TransactionEntry;
import io.minikafka.broker.transaction.TransactionPartition;
import io.minikafka.broker.transaction.TransactionSender;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.KeyHash;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Interrupts each kind of produce request at each of its elements, in each way. Element i goes to partition i. The test's thread plays the
 * event loop and all other threads, one task at a time.
 */
@Tag("slow")
final class InterruptedWritesTest {
    private static final int ELEMENTS = 3;
    private static final int PRODUCER_ID = 7;
    private static final Pattern JSON_ELEMENT = Pattern.compile("\"partition\":(\\d+),\"baseOffset\":(-?\\d+)");

    enum Protocol {
        KAFKA,
        JSON_RPC
    }

    enum Kind {
        PLAIN,
        IDEMPOTENT,
        TRANSACTIONAL,
        COMPRESSED,
        /** One element of JSON records, which the broker divides among the partitions, and compresses. */
        RECORDS
    }

    enum Interruption {
        NONE,
        DISK,
        BUDGET,
        HAND_OFF
    }

    private final Deque<Runnable> otherThreads = new ArrayDeque<>();
    private final EmbeddedChannel producer = TestShares.channel();
    private final long nowMs = BrokerClock.system().millis();
    private ServedTopics topics;
    private Protocol protocol;
    private Kind kind;

    @BeforeEach
    void open(@TempDir Path folder) {
        topics = new ServedTopics(folder, otherThreads::add);
    }

    @AfterEach
    void close() {
        producer.finishAndReleaseAll();
        topics.close();
    }

    /** One interruption, or a different one at each element. */
    static Stream<List<Interruption>> plans() {
        List<List<Interruption>> plans = new ArrayList<>();
        for (int at = 0; at < ELEMENTS; at++) {
            List<Interruption> all =
                    new ArrayList<>(List.of(Interruption.DISK, Interruption.BUDGET, Interruption.HAND_OFF));
            for (Interruption one : all) {
                List<Interruption> plan = new ArrayList<>(Collections.nCopies(ELEMENTS, Interruption.NONE));
                plan.set(at, one);
                plans.add(plan);
            }
            Collections.rotate(all, at);
            plans.add(all);
        }
        return plans.stream();
    }

    static Stream<Arguments> requests() {
        return Stream.of(Protocol.values())
                .flatMap(protocol -> Stream.of(Kind.values())
                        .filter(kind -> kind != Kind.RECORDS || protocol == Protocol.JSON_RPC)
                        .flatMap(kind -> plans().map(plan -> Arguments.of(protocol, kind, plan))));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void eachElementIsWrittenAndAnsweredOnceAndInOrder(Protocol by, Kind ofKind, List<Interruption> plan) {
        serve(by, ofKind, plan, TestProduce.MAX_BYTES);
        int longBytes = kind == Kind.RECORDS
                ? 2 * Cost.MAX_INLINE_RECOMPRESSED_BYTES
                : Math.max(Cost.MAX_INLINE_WRITTEN_BYTES, Cost.MAX_INLINE_INFLATED_BYTES);
        List<String> first = IntStream.range(0, ELEMENTS)
                .mapToObj(i -> "first " + i + " ".repeat(plan.get(i) == Interruption.BUDGET ? longBytes : 0))
                .toList();

        producer.writeInbound(request(0, first), request(1, Collections.nCopies(ELEMENTS, "second")));
        Set<Integer> stops = runToTheEnd();

        assertThat(responses()).containsExactly("0@1", "1@1", "2@1", "0@2", "1@2", "2@2");
        for (int i = 0; i < ELEMENTS; i++) {
            assertThat(stored(i)).containsExactly("earlier", "first " + i, "second");
            if (plan.get(i) != Interruption.NONE) {
                assertThat(stops).as("the elements before which it has stopped").contains(i);
            }
        }
    }

    static Stream<Arguments> waits() {
        return Stream.of(Protocol.values())
                .flatMap(protocol -> plans().filter(plan -> !plan.contains(Interruption.BUDGET))
                        .map(plan -> Arguments.of(protocol, plan)));
    }

    @ParameterizedTest
    @MethodSource("waits")
    void whatARequestHasDecompressedStillCountsAfterAWait(Protocol by, List<Interruption> plan) {
        serve(by, Kind.COMPRESSED, plan, 250_000);

        producer.writeInbound(request(0, Collections.nCopies(ELEMENTS, " ".repeat(100_000))));
        runToTheEnd();

        assertThat(responses()).containsExactly("0@1", "1@1", "2@-1");
        assertThat(stored(2)).containsExactly("earlier");
    }

    @ParameterizedTest
    @EnumSource
    void aFinishedHandOffIsReportedAlthoughItsTopicHasGone(Protocol by) {
        serve(by, Kind.PLAIN, List.of(Interruption.HAND_OFF), TestProduce.MAX_BYTES);
        producer.writeInbound(request(0, List.of("first")));

        otherThreads.remove().run();
        topics.delete("t");
        runToTheEnd();

        assertThat(responses()).containsExactly("0@1");
    }

    /** Each partition gets one record, which decides whether the next append has to roll the segment on an appender thread. */
    private void serve(Protocol by, Kind ofKind, List<Interruption> plan, int maxRequestBytes) {
        protocol = by;
        kind = ofKind;
        String codec = kind == Kind.RECORDS ? "gzip" : "producer";
        topics.create("t", plan.size(), Map.of("max.message.bytes", "8000000", "compression.type", codec));
        for (int i = 0; i < plan.size(); i++) {
            long ageMs =
                    plan.get(i) == Interruption.HAND_OFF ? Duration.ofDays(8).toMillis() : 0;
            partition(i).append(Batches.batch(nowMs - ageMs, "earlier"));
            if (plan.get(i) == Interruption.DISK) {
                TestLogs.presumeFlood(partition(i).log());
            }
        }
        BrokerClock clock = BrokerClock.system();
        BatchWriter writer =
                new BatchWriter(maxRequestBytes, clock, List.of(otherThreads::add), otherThreads::add, Long.MAX_VALUE);
        Dispatcher dispatcher = new Dispatcher(
                new RequestStats(() -> 0),
                new Offload(List.of(Runnable::run), Runnable::run),
                new WaitingRequests(Long.MAX_VALUE));
        if (protocol == Protocol.KAFKA) {
            TestProduce.serve(producer, dispatcher, new ProduceApi(topics.registry, writer, new Coordinator(), 0));
        } else {
            RecordHandlers.RecordLimits limits =
                    new RecordHandlers.RecordLimits(false, maxRequestBytes, () -> 1L << 30);
            dispatcher.with(new RecordHandlers(null, topics.registry, writer, new Coordinator(), limits, clock));
            Peer peer = TestPeer.of(producer);
            new RpcService(new JsonRpc(dispatcher), TestProduce.MAX_BYTES)
                    .open(producer, peer, new ConnectionMemory(producer, peer, new MemoryBudget(-1)));
        }
    }

    /** Returns how many elements of the first request were written each time that the event loop had to wait. */
    private Set<Integer> runToTheEnd() {
        Set<Integer> stops = new HashSet<>();
        for (producer.runPendingTasks(); !otherThreads.isEmpty(); producer.runPendingTasks()) {
            stops.add((int) topics.registry.partitions().stream()
                    .filter(partition -> partition.log().logEndOffset() > 1)
                    .count());
            otherThreads.remove().run();
        }
        return stops;
    }

    private Partition partition(int number) {
        return topics.registry.replica(new TopicPartition("t", number)).orElseThrow();
    }

    private List<String> stored(int partition) {
        return Batches.values(Batches.readAll(partition(partition).log(), TestProduce.MAX_BYTES)).stream()
                .map(String::strip)
                .toList();
    }

    /** {@code number} is the id of the request, and the sequence of its batches. */
    private ByteBuf request(int number, List<String> values) {
        if (kind == Kind.RECORDS) {
            String records = IntStream.range(0, values.size())
                    .mapToObj(i -> "{'key':'" + keyOf(i) + "','value':'" + values.get(i) + "'}")
                    .collect(Collectors.joining(","));
            return jsonRpc(number, "'partitions':[{'topic':'t','records':[" + records + "]}]", List.of());
        }
        List<ByteBuffer> batches =
                values.stream().map(value -> batch(number, value)).toList();
        if (protocol == Protocol.KAFKA) {
            return kafka(number, batches);
        }
        List<String> elements = IntStream.range(0, batches.size())
                .mapToObj(i -> "{'topic':'t','partition':" + i + ",'size':"
                        + batches.get(i).remaining() + "}")
                .toList();
        return jsonRpc(
                number,
                (kind == Kind.TRANSACTIONAL ? "'transactionalId':'x'," : "") + "'partitions':" + elements,
                batches);
    }

    private static String keyOf(int partition) {
        return IntStream.range(0, 100)
                .mapToObj(String::valueOf)
                .filter(key -> KeyHash.partitionFor(key.getBytes(UTF_8), ELEMENTS) == partition)
                .findFirst()
                .orElseThrow();
    }

    private ByteBuffer batch(int sequence, String value) {
        RecordBatchBuilder builder =
                new RecordBatchBuilder(new byte[512], kind == Kind.COMPRESSED ? Compression.GZIP : Compression.NONE);
        builder.append(nowMs, null, value.getBytes(UTF_8), List.of());
        return switch (kind) {
            case IDEMPOTENT -> builder.build(PRODUCER_ID, (short) 0, sequence);
            case TRANSACTIONAL -> builder.buildTransactional(PRODUCER_ID, (short) 0, sequence);
            case PLAIN, COMPRESSED, RECORDS ->
                builder.build(RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH, RecordBatch.NO_SEQUENCE);
        };
    }

    /** In version 3. */
    private ByteBuf kafka(int id, List<ByteBuffer> batches) {
        ByteBuf frame = Unpooled.buffer().writeInt(0);
        frame.writeShort(KafkaApi.PRODUCE.key).writeShort(3).writeInt(id).writeShort(-1); // without a client id
        if (kind == Kind.TRANSACTIONAL) {
            frame.writeShort(1).writeByte('x');
        } else {
            frame.writeShort(-1);
        }
        frame.writeShort(-1).writeInt(60_000); // acks=all, timeout
        frame.writeInt(1).writeShort(1).writeByte('t').writeInt(batches.size());
        for (int i = 0; i < batches.size(); i++) {
            frame.writeInt(i).writeInt(batches.get(i).remaining()).writeBytes(batches.get(i));
        }
        return frame.setInt(0, frame.readableBytes() - Integer.BYTES);
    }

    private static ByteBuf jsonRpc(int id, String params, List<ByteBuffer> batches) {
        String text = "{'jsonrpc':'2.0','id':" + id + ",'method':'produce','params':{" + params + "}}";
        byte[] envelope = text.replace('\'', '"').getBytes(UTF_8);
        ByteBuf frame = Unpooled.buffer().writeInt(0).writeInt(envelope.length).writeBytes(envelope);
        batches.forEach(frame::writeBytes);
        return frame.setInt(0, frame.readableBytes() - Integer.BYTES);
    }

    /** The elements of all responses so far, as partition@offset. A refused one has offset -1. */
    private List<String> responses() {
        ByteBuf all = Unpooled.buffer();
        producer.outboundMessages().forEach(part -> all.writeBytes(((ByteBuf) part).duplicate()));
        if (protocol == Protocol.JSON_RPC) {
            return JSON_ELEMENT
                    .matcher(all.toString(UTF_8))
                    .results()
                    .map(element -> element.group(1) + "@" + element.group(2))
                    .toList();
        }
        List<String> elements = new ArrayList<>();
        while (all.isReadable()) {
            ByteBuf response = all.readSlice(all.readInt()).skipBytes(11); // the id, and a list with topic t
            for (int left = response.readInt(); left > 0; left--) {
                elements.add(response.readInt() + "@"
                        + response.skipBytes(Short.BYTES).readLong());
                response.skipBytes(Long.BYTES); // the time of the append
            }
        }
        return List.copyOf(elements);
    }

    /** Lets each transaction begin after a wait, and has the responses wait for a sync. */
    private final class Coordinator implements TransactionEntry {
        @Override
        public CompletableFuture<Void> enter(
                Access access, TransactionSender sender, Collection<TransactionPartition> partitions) {
            return CompletableFuture.runAsync(() -> {}, otherThreads::add);
        }

        @Override
        public boolean syncsAllPartitions() {
            return true;
        }

        @Override
        public CompletableFuture<Void> enterOffsets(Access access, TransactionSender sender, String groupId) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Optional<TransactionMarker>> markerFor(OpenTransactionCheck.Found open) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Boolean> abort(Access access, long producerId) {
            throw new UnsupportedOperationException();
        }
    }
}

package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Acknowledge;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.FindCoordinator;
import io.minikafka.common.api.PartitionOutcomes;
import io.minikafka.common.api.Receive;
import io.minikafka.common.api.ShareGroupHeartbeat;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.common.serialization.Deserializer;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.doubles.ScriptedCall;
import io.minikafka.doubles.ScriptedServer;
import io.minikafka.doubles.ScriptedTopics;
import io.netty.buffer.Unpooled;
import io.netty.util.LeakPresenceDetector;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** A worker, and a server that hands out what the test has put in, and notes what it is told. */
@Timeout(60)
abstract class ShareConsumerTestBase {
    static final Duration LONG = Duration.ofSeconds(30);
    static final TopicPartition JOBS = new TopicPartition("jobs", 0);

    final ScriptedServer server = new ScriptedServer();
    final ScriptedTopics topics = new ScriptedTopics(server);
    private final Queue<Receive.Range> ready = new ArrayDeque<>(); // on the server's thread
    final List<String> acknowledged = new CopyOnWriteArrayList<>();
    final List<Integer> epochs = new CopyOnWriteArrayList<>();
    final List<Receive.Request> receives = new CopyOnWriteArrayList<>();
    final List<Runnable> withheld = new CopyOnWriteArrayList<>(); // the answers to acknowledgements while silent
    volatile Optional<RpcError> refusal = Optional.empty();
    volatile boolean silent;
    volatile boolean receiveAcknowledges;
    volatile boolean refusesReceive;
    volatile int lockMs = 600_000;
    MiniKafkaShareConsumer<String, String> worker;

    @BeforeEach
    void startServer() {
        server.answer(
                ApiMethod.FIND_COORDINATOR,
                FindCoordinator.Request.class,
                request -> new FindCoordinator.Result(1, "127.0.0.1", server.port()));
        server.answer(ApiMethod.SHARE_GROUP_HEARTBEAT, ShareGroupHeartbeat.Request.class, request -> {
            epochs.add(request.memberEpoch);
            return new ConsumerGroupHeartbeat.Result(request.memberId, 1, 10, Optional.empty());
        });
        server.serve(ApiMethod.RECEIVE, Receive.Request.class, this::receive);
        server.serve(ApiMethod.ACKNOWLEDGE, Acknowledge.Request.class, this::acknowledge);
        server.listen();
        server.run(() -> topics.create("jobs", 1));
    }

    @AfterEach
    void closeAndLookForLeaks() {
        if (worker != null) {
            worker.close(Duration.ZERO);
        }
        server.close();
        LeakPresenceDetector.check();
    }

    void start(String mode, long first, long last) {
        start(Map.of("share.acknowledgement.mode", mode), new StringDeserializer());
        offer(first, last);
    }

    void start(Map<String, String> own, Deserializer<String> values) {
        Map<String, String> settings =
                new HashMap<>(Map.of("bootstrap.servers", server.address(), "group.id", "mailers"));
        settings.putAll(own);
        worker = new MiniKafkaShareConsumer<>(settings, new StringDeserializer(), values);
        worker.subscribe(List.of("jobs"));
    }

    void offer(long first, long last) {
        server.on(() -> ready.add(new Receive.Range(first, last, 2)));
    }

    List<ConsumerRecord<String, String>> poll() {
        return worker.poll(LONG).records(JOBS);
    }

    private void receive(Receive.Request request, ScriptedCall call) {
        receives.add(request);
        if (refusesReceive) {
            throw new RpcError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "another topic is missing").exception();
        }
        if (silent && !request.acknowledge.isEmpty()) {
            withheld.add(() -> receive(request, call));
            return;
        }
        Optional<List<PartitionOutcomes.Outcome>> outcomes = Optional.of(
                        Collections.nCopies(request.acknowledge.size(), new PartitionOutcomes.Outcome(JOBS, refusal)))
                .filter(all -> receiveAcknowledges);
        Receive.Range range = ready.poll();
        if (range == null) {
            call.result(new Receive.Result(List.of(), List.of(), lockMs, outcomes));
            return;
        }
        ByteBuffer batch = DeliveryReaderTest.batch(range.first, (int) (range.last - range.first + 1), false);
        Receive.Partition part = new Receive.Partition(
                new TopicIdPartition(JOBS, topics.id("jobs").orElseThrow()),
                batch.remaining(),
                List.of(range),
                Optional.empty());
        call.result(new Receive.Result(List.of(), List.of(part), lockMs, outcomes), Unpooled.wrappedBuffer(batch));
    }

    private void acknowledge(Acknowledge.Request request, ScriptedCall call) {
        for (Acknowledge.Range range : request.partitions.get(0).ranges) {
            String detail = range.delayMs == Acknowledge.BACKOFF ? range.reason : Long.toString(range.delayMs);
            acknowledged.add((range.first + "-" + range.last + " " + range.type.wireName() + " " + detail).strip());
        }
        Runnable answer = () -> call.result(
                new Acknowledge.Result(List.of(), List.of(new PartitionOutcomes.Outcome(JOBS, refusal)), lockMs));
        if (silent) {
            withheld.add(answer);
        } else {
            answer.run();
        }
    }
}

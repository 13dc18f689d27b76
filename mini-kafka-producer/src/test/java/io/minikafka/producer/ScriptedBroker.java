package io.minikafka.producer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.InitProducerId;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.api.Produce;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.doubles.ScriptedCall;
import io.minikafka.doubles.ScriptedServer;
import io.minikafka.doubles.ScriptedServer.Verdict;
import io.minikafka.doubles.ScriptedTopics;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A broker that speaks the protocol as far as producers need it, keeps what it is sent in memory, checks sequences as
 * the real one does, and fails as its script says. Everything happens on its one thread.
 */
final class ScriptedBroker implements AutoCloseable {
    private final ScriptedServer server = new ScriptedServer();
    private final ScriptedTopics topics = new ScriptedTopics(server);
    private final FakeCoordinator coordinator = new FakeCoordinator(server);
    private final Map<TopicPartition, FakeLog> logs = new HashMap<>();
    private final Map<Channel, Integer> unanswered = new HashMap<>();
    private final List<Seen> seen = new CopyOnWriteArrayList<>();
    private final List<String> methods = new CopyOnWriteArrayList<>();
    private volatile Function<ScriptedCall, Verdict> verdicts = call -> Verdict.SERVE;
    private volatile Function<Seen, Plan> script = request -> new Plan();
    private long lastProducerId = 1000;
    private volatile short firstEpoch;

    /** What is to happen with one produce request. */
    static final class Plan {
        private boolean cutBefore;
        private boolean cutAfter;
        private boolean answered = true;
        private long delayMs;
        private CompletableFuture<?> applied = CompletableFuture.completedFuture(null);
        private CompletableFuture<?> released = CompletableFuture.completedFuture(null);
        private Function<TopicPartition, Optional<ErrorCode>> errors = partition -> Optional.empty();

        Plan cutBeforeApplying() {
            cutBefore = true;
            return this;
        }

        Plan cutAfterApplying() {
            cutAfter = true;
            return this;
        }

        Plan neverAnswer() {
            answered = false;
            return this;
        }

        Plan answerAfterMs(long ms) {
            delayMs = ms;
            return this;
        }

        /** The answer waits for the test. */
        Plan answerAfter(CompletableFuture<?> event) {
            released = event;
            return this;
        }

        /** The request comes as late as the test says, as if it had been held up on the way. */
        Plan applyAfter(CompletableFuture<?> event) {
            applied = event;
            return this;
        }

        Plan fail(Function<TopicPartition, Optional<ErrorCode>> how) {
            errors = how;
            return this;
        }

        Plan failAll(ErrorCode code) {
            return fail(partition -> Optional.of(code));
        }
    }

    /** A produce request that came. */
    static final class Seen {
        final int number;
        final Produce.Request request;
        final int attachmentBytes;
        /** Requests that are not answered, this one included. */
        final int unanswered;

        Seen(int number, Produce.Request request, int attachmentBytes, int unanswered) {
            this.number = number;
            this.request = request;
            this.attachmentBytes = attachmentBytes;
            this.unanswered = unanswered;
        }
    }

    static ScriptedBroker start() {
        ScriptedBroker broker = new ScriptedBroker();
        broker.topics.autoCreate(1);
        broker.server.script(call -> {
            broker.methods.add(call.method());
            return broker.verdicts.apply(call);
        });
        broker.server.serve(ApiMethod.PRODUCE, Produce.Request.class, broker::produce);
        broker.server.answer(
                ApiMethod.INIT_PRODUCER_ID,
                InitProducerId.Request.class,
                request -> request.transactionalId.isPresent()
                        ? broker.coordinator.init()
                        : new InitProducerId.Result(++broker.lastProducerId, broker.firstEpoch));
        broker.server.listen();
        return broker;
    }

    String address() {
        return server.address();
    }

    void script(Function<Seen, Plan> newScript) {
        script = newScript;
    }

    /** What becomes of each request, before the script for {@code produce} sees it. */
    void verdicts(Function<ScriptedCall, Verdict> newVerdicts) {
        verdicts = newVerdicts;
    }

    /** Requests for which this names a code are answered with it. */
    void fail(Function<ScriptedCall, Optional<ErrorCode>> failures) {
        server.fail(failures);
    }

    FakeCoordinator coordinator() {
        return coordinator;
    }

    void run(Runnable action) {
        server.run(action);
    }

    void metadataErrors(Function<String, Optional<ErrorCode>> errors) {
        server.run(() -> topics.fail(errors));
    }

    /** From now on, metadata shows only this topic, in which each partition has a leader or not. */
    void showLeaders(String topic, boolean... led) {
        List<Metadata.Partition> partitions = IntStream.range(0, led.length)
                .mapToObj(i -> new Metadata.Partition(i, led[i] ? 1 : -1, 0, List.of(1), List.of(1), List.of()))
                .toList();
        Metadata.Result result = new Metadata.Result(
                "test",
                1,
                List.of(new Metadata.Broker(1, "127.0.0.1", server.port())),
                List.of(new Metadata.Topic(
                        topic, Optional.of(topicId(topic)), false, 1, partitions, Optional.empty())));
        server.run(() -> server.answer(ApiMethod.METADATA, Metadata.Request.class, request -> result));
    }

    /** Topics that are asked for get so many partitions; 0: are not created. */
    void autoCreate(int partitions) {
        server.run(() -> topics.autoCreate(partitions));
    }

    void maxBatchBytes(int bytes) {
        server.run(() -> topics.maxBatchBytes(bytes));
    }

    /** Producer ids are given out with this epoch. */
    void firstEpoch(short epoch) {
        firstEpoch = epoch;
    }

    void createTopic(String name, int partitions) {
        server.run(() -> topics.create(name, partitions));
    }

    /** Of the topic that has the name now. */
    String topicId(String name) {
        return server.on(() -> topics.id(name).orElseThrow());
    }

    void deleteTopic(String name) {
        server.run(() -> deleteOnThread(name));
    }

    /** Deletes and creates it; for scripts. */
    void recreateOnThread(String name, int partitions) {
        deleteOnThread(name);
        topics.create(name, partitions);
    }

    /** As {@link #deleteTopic}, for scripts. */
    void deleteOnThread(String name) {
        topics.delete(name);
        logs.keySet().removeIf(partition -> partition.topic().equals(name));
    }

    /** Cuts all connections and does not listen any more. */
    void stop() {
        server.stopListening();
    }

    /** Listens again, on the same port. */
    void restart() {
        server.listen();
    }

    void loseRecords(String topic, int partition, int count) {
        server.run(() -> logs.get(new TopicPartition(topic, partition)).lose(count));
    }

    /** Why batches were refused, without what the script wanted. */
    List<ErrorCode> refusals() {
        return server.on(() ->
                logs.values().stream().flatMap(log -> log.refusals().stream()).toList());
    }

    void forgetProducers() {
        server.run(() -> logs.values().forEach(FakeLog::forgetProducers));
    }

    List<Seen> seen() {
        return seen;
    }

    long calls(String method) {
        return methods.stream().filter(method::equals).count();
    }

    List<FakeLog.Stored> records(String topic, int partition) {
        return server.on(() -> {
            FakeLog log = logs.get(new TopicPartition(topic, partition));
            return log == null ? List.<FakeLog.Stored>of() : List.copyOf(log.records());
        });
    }

    @Override
    public void close() {
        server.close();
    }

    private void produce(Produce.Request request, ScriptedCall call) {
        int waiting = unanswered.merge(call.channel(), 1, Integer::sum);
        Seen came = new Seen(seen.size(), request, call.attachment().readableBytes(), waiting);
        seen.add(came);
        Plan plan = script.apply(came);
        if (plan.cutBefore) {
            call.hangUp();
        } else if (!call.channel().isActive()) {
            return; // cut by this script: what came with it is lost
        } else {
            call.attachment().retain();
            whenDone(plan.applied, () -> {
                apply(request, call, plan);
                call.attachment().release();
            });
        }
    }

    private void apply(Produce.Request request, ScriptedCall call, Plan plan) {
        List<Produce.Written> written = new ArrayList<>();
        for (Produce.Partition partition : request.partitions) {
            written.add(append(
                    partition,
                    request.transaction.isPresent(),
                    call.attachment().readSlice(partition.size),
                    plan));
        }
        Runnable answer = () -> {
            unanswered.merge(call.channel(), -1, Integer::sum);
            call.result(new Produce.Result(written));
        };
        if (plan.cutAfter) {
            call.hangUp();
        } else if (plan.answered && plan.delayMs == 0) {
            whenDone(plan.released, answer);
        } else if (plan.answered) {
            server.schedule(answer, plan.delayMs);
        }
    }

    /** At once if the event has happened. */
    private void whenDone(CompletableFuture<?> event, Runnable action) {
        if (event.isDone()) {
            action.run();
        } else {
            event.thenRun(() -> server.run(action));
        }
    }

    private Produce.Written append(Produce.Partition element, boolean transactional, ByteBuf batch, Plan plan) {
        TopicPartition partition = new TopicPartition(element.topic, element.partition);
        try {
            plan.errors.apply(partition).ifPresent(code -> {
                throw new BrokerException(code, "scripted for " + partition);
            });
            topics.check(partition, element.topicId);
            if (transactional) {
                coordinator.checkBatch(batch.getShort(batch.readerIndex() + RecordBatch.PRODUCER_EPOCH_AT));
            }
            return logs.computeIfAbsent(partition, FakeLog::new).append(batch);
        } catch (BrokerException e) {
            return new Produce.Written(partition, -1, 0, -1, Optional.of(RpcError.of(e)));
        }
    }
}

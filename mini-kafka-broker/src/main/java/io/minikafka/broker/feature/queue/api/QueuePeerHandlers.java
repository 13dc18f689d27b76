package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.feature.queue.Appender;
import io.minikafka.broker.feature.queue.Queues;
import io.minikafka.broker.feature.queue.group.QueueJson;
import io.minikafka.broker.records.WriteOrder;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.request.SlowWriteException;
import io.minikafka.broker.security.Access;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.QueueState;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.JsonObject;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * What the leaders of a queue's partitions ask of other leaders: {@code reserveWorker} and {@code writeDeadLetter}.
 *
 * @param own writes to the partitions that this broker leads
 */
public record QueuePeerHandlers(Supplier<Queues> queues, Appender own, WriteOrder order) implements HandlerSet {
    private static final QueueState.Fields NOTHING = new QueueState.Fields(out -> {});

    @Override
    public void addTo(Dispatcher dispatcher) {
        Handler<QueueState.Request, QueueState.Fields> reserve =
                Handler.of((access, request) -> reserve(access, request.fields.json));
        Handler<QueueState.Request, QueueState.Fields> write =
                (request, exchange) -> order.add(exchange, new Letter(request.fields.json, exchange, own));
        dispatcher.with(ApiMethod.RESERVE_WORKER, reserve).with(ApiMethod.WRITE_DEAD_LETTER, write);
    }

    private CompletableFuture<QueueState.Fields> reserve(Access access, JsonObject in) {
        String group = in.string("groupId");
        String member = in.string("memberId");
        int broker = in.int32("brokerId");
        if (member.isEmpty()) {
            throw in.wrong("memberId", "the id of a member");
        }
        if (in.bool("release", false)) {
            queues.get().release(access, broker, group, member);
            return CompletableFuture.completedFuture(NOTHING);
        }
        return queues.get()
                .reserve(access, broker, group, member)
                .thenApply(isFree -> new QueueState.Fields(out -> out.writeBooleanField("free", isFree)));
    }

    /** The dead letters of one connection keep their order, in which a redrive puts them back. */
    private record Letter(JsonObject in, Exchange<QueueState.Fields> exchange, Appender own)
            implements WriteOrder.Writes {
        @Override
        public boolean outliveClient() {
            return false;
        }

        @Override
        public CompletableFuture<?> prepare() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public Runnable write(WriteOrder.Slice slice) throws SlowWriteException {
            if (slice == WriteOrder.Slice.INLINE) {
                throw new SlowWriteException(); // it may have to be decompressed
            }
            try {
                CompletableFuture<Void> safe = own.append(
                        QueueJson.partition(in),
                        exchange.attachment().nioBuffer().slice());
                return () -> {
                    exchange.releaseAttachment();
                    exchange.replyWith(safe.thenApply(done -> NOTHING));
                };
            } catch (BrokerException e) {
                return () -> exchange.fail(e);
            }
        }
    }
}

package io.minikafka.broker.request;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.connection.OffloadQueue;
import io.minikafka.common.rpc.LongJsonException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Offload: writes responses in JSON, inline if possible. The size of one is known only when it is written. So the event loop begins, and
 * if the response grows large, the worker's thread writes it again from the start.
 *
 * <p>Threads: the client's event loop.
 */
public final class LargeResponses {
    private final OffloadQueue worker;

    LargeResponses(OffloadQueue worker) {
        this.worker = worker;
    }

    /**
     * Has {@code writing} write a response, and {@code sending} send it, on the event loop. Until a large one is sent, the client
     * gets no further ones. Other brokers need no such limit: they call for many clients, which would wait for each other.
     *
     * @param writing is called with the number of bytes that it may write, and throws a {@link LongJsonException} if there are more
     * @param sending gets what {@code writing} returns or throws; no bytes if the client has disconnected
     */
    public void write(Client client, IntFunction<ByteBuf> writing, Consumer<Supplier<ByteBuf>> sending) {
        Supplier<ByteBuf> written;
        try {
            written = written(writing, client.isBroker() ? Integer.MAX_VALUE : Cost.MAX_INLINE_JSON_BYTES);
        } catch (LongJsonException e) {
            offload(client, writing, sending);
            return;
        }
        sending.accept(written);
    }

    private void offload(Client client, IntFunction<ByteBuf> writing, Consumer<Supplier<ByteBuf>> sending) {
        client.inFlight().beginLargeResponse();
        Runnable task = () -> {
            Supplier<ByteBuf> written =
                    client.isOpen() ? written(writing, Integer.MAX_VALUE) : () -> Unpooled.EMPTY_BUFFER;
            client.onLoopNow(() -> {
                try {
                    sending.accept(written);
                } finally {
                    client.inFlight().endLargeResponse();
                }
            });
        };
        worker.writing(client.loopShare()).execute(task);
    }

    private static Supplier<ByteBuf> written(IntFunction<ByteBuf> writing, int maxBytes) {
        try {
            ByteBuf response = writing.apply(maxBytes);
            return () -> response;
        } catch (LongJsonException e) {
            throw e;
        } catch (RuntimeException | Error e) { // errors too: memory that ran out for one response is there for the next
            return () -> {
                throw e;
            };
        }
    }
}

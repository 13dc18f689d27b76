package io.minikafka.broker.start;

import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.ProtocolService;
import io.minikafka.broker.connection.ServedConnection;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.channel.Channel;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Creates a protocol with its first connection: until then a broker starts and runs without loading a class of it.
 *
 * <p>Threads: any event loop; the thread that starts the broker calls {@link #createWith}.
 */
final class LazyProtocol implements ProtocolService {
    private final AtomicReference<ProtocolService> service = new AtomicReference<>();
    private volatile Supplier<ProtocolService> factory; // null while a broker of a cluster starts

    void createWith(Supplier<ProtocolService> newFactory) {
        factory = newFactory;
    }

    /** @throws BrokerException if the broker is not ready; the connection is closed, and the client tries again */
    @Override
    public ServedConnection open(Channel channel, Peer peer, ConnectionMemory memory) {
        if (service.get() == null) {
            if (factory == null) {
                throw new BrokerException(ErrorCode.LEADER_NOT_AVAILABLE, "the broker is starting");
            }
            service.compareAndSet(null, factory.get()); // if two threads create one, both use the first
        }
        return service.get().open(channel, peer, memory);
    }
}

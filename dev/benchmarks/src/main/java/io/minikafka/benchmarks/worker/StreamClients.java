package io.minikafka.benchmarks.worker;

import java.io.IOException;
import java.util.function.Consumer;

/** A sender and a receiver of one new stream of records. Each has its own connection, and is used by one thread. */
interface StreamClients extends AutoCloseable {
    /** Creates the stream, and connects to it. */
    static StreamClients create(String system, String address, String stream) throws Exception {
        return switch (system) {
            case "redis" -> new RedisStream(address, stream);
            case "nats" -> NatsStream.create(address, stream);
            default -> TopicStream.create(Clients.of(system), address, stream);
        };
    }

    void send(byte[] value);

    /** Passes on the next records. Waits up to a second for the first one. */
    void receive(Consumer<byte[]> values) throws InterruptedException;

    /** Fails if the server has refused a record. */
    @Override
    void close() throws IOException;
}

package io.minikafka.consumer;

import io.minikafka.common.api.Receive;
import io.minikafka.common.rpc.Connection;
import io.minikafka.common.rpc.Reply;

/** A response to {@code receive} that has records, and the connection that holds their locks. Owns the reply. */
final class ShareResponse implements AutoCloseable {
    final Connection connection;
    final Reply<Receive.Result> reply;
    final long arrivedNanos;

    ShareResponse(Connection connection, Reply<Receive.Result> reply, long arrivedNanos) {
        this.connection = connection;
        this.reply = reply;
        this.arrivedNanos = arrivedNanos;
    }

    @Override
    public void close() {
        reply.close();
    }
}

package io.minikafka.broker.connection;

import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;

/** A connection that only gets the reason why it is not served. */
public record BriefConnection(Channel channel) implements ServedConnection {
    @Override
    public void drain() {
        channel.close();
    }

    @Override
    public Future<Void> ended() {
        return channel.closeFuture();
    }
}

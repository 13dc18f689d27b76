package io.minikafka.broker.tls;

import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.overload.TwoLevelExecutor;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;

/**
 * Computes for the handshakes of TLS, which takes milliseconds each. The thread does nothing else, so handshakes and logins do not
 * wait for each other, and addresses take turns.
 *
 * <p>Threads: any.
 */
public final class Handshakes {
    /** Of one address; the connections of further ones are closed. */
    private static final int MAX_WAITING = 1000;

    private final TwoLevelExecutor<ClientKey> executor; // by site, then by network

    public Handshakes(Executor worker) {
        executor = TwoLevelExecutor.byCount(worker, MAX_WAITING);
    }

    /** For the handshake of one connection. */
    Executor of(Channel channel) {
        ClientKey client = ClientKey.of(channel.remoteAddress());
        return task -> {
            if (channel.pipeline().get(SslHandler.class).handshakeFuture().isDone()) {
                channel.close(); // with TLS 1.2, a client could begin further ones as often as it likes
            } else {
                executor.of(client.site(), client).execute(() -> {
                    if (channel.isOpen()) { // it may have waited for too long
                        task.run();
                    }
                });
            }
        };
    }
}

package io.minikafka.broker.connection;

import io.netty.channel.Channel;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.TimeUnit;

/** Closes connections on which bytes may be unread: closing such a socket at once would reset it, and the peer may not see the answer. */
public final class Linger {
    private static final int SECONDS = 1;

    private Linger() {}

    /** Says that nothing more comes, and gives the peer time to read what was written. On the channel's event loop. */
    public static void close(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            ((SocketChannel) channel).shutdownOutput();
        } else {
            tls.closeOutbound();
        }
        channel.eventLoop().schedule(() -> channel.close(), SECONDS, TimeUnit.SECONDS);
    }
}

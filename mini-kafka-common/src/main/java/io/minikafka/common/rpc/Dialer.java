package io.minikafka.common.rpc;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/** Opens one TCP connection to a host. It tries the host's addresses in their order, until one accepts. */
final class Dialer {
    private final Bootstrap bootstrap;
    private final Consumer<ChannelFuture> onDone;

    /** @param onDone gets the attempt that succeeded, or else the first one */
    Dialer(Bootstrap bootstrap, Consumer<ChannelFuture> onDone) {
        this.bootstrap = bootstrap;
        this.onDone = onDone;
    }

    /** The first attempt creates its channel on the calling thread, before the name is looked up. */
    void connect(InetSocketAddress host) {
        ChannelFuture first = bootstrap.option(ChannelOption.TCP_NODELAY, true).connect(host);
        first.addListener(done -> {
            if (done.cause() instanceof SocketException && host.isUnresolved()) {
                tryOthers(host, first);
            } else {
                finish(first);
            }
        });
    }

    private void finish(ChannelFuture attempt) {
        if (attempt.isSuccess()) {
            TcpKeepAlive.OUTGOING.enable(attempt.channel());
        }
        onDone.accept(attempt);
    }

    private void tryOthers(InetSocketAddress host, ChannelFuture first) {
        Future<? extends List<? extends SocketAddress>> all;
        try {
            all = bootstrap.config().resolver().getResolver(loop()).resolveAll(host);
        } catch (IllegalStateException e) { // the event loop is ending
            onDone.accept(first);
            return;
        }
        all.addListener(found -> {
            if (found.isSuccess()) {
                tryNext(all.getNow().listIterator(1), first);
            } else {
                onDone.accept(first);
            }
        });
    }

    private void tryNext(Iterator<? extends SocketAddress> addresses, ChannelFuture first) {
        if (!addresses.hasNext() || loop().isShuttingDown()) {
            onDone.accept(first);
            return;
        }
        ChannelFuture attempt = bootstrap.connect(addresses.next());
        attempt.addListener(done -> {
            if (done.isSuccess()) {
                finish(attempt);
            } else {
                tryNext(addresses, first);
            }
        });
    }

    private EventLoop loop() {
        return bootstrap.config().group().next();
    }
}

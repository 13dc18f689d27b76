package io.minikafka.common.rpc;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Opens one TCP connection to a host. It tries the host's addresses in their order: the next one when one has failed or takes long, while
 * the earlier ones go on (RFC 8305). On the event loop, except for the start.
 */
final class Dialer {
    private static final long PATIENCE_MS = 250;

    private final Bootstrap bootstrap;
    private final Consumer<ChannelFuture> onDone;
    private final List<ChannelFuture> attempts = new ArrayList<>();
    private InetSocketAddress host;
    private Iterator<? extends SocketAddress> others; // null until they are looked up
    private boolean lookingUp;
    private Future<?> timer; // null before the first
    private boolean done;

    /** @param onDone gets the attempt that succeeded, or else the first one */
    Dialer(Bootstrap bootstrap, Consumer<ChannelFuture> onDone) {
        this.bootstrap = bootstrap;
        this.onDone = onDone;
    }

    /** The first attempt creates its channel on the calling thread, before the name is looked up. */
    void connect(InetSocketAddress address) {
        host = address;
        others = host.isUnresolved() && !isNumber(host.getHostString()) ? null : Collections.emptyIterator();
        watch(bootstrap.option(ChannelOption.TCP_NODELAY, true).connect(host));
    }

    private static boolean isNumber(String host) {
        return NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
    }

    private void watch(ChannelFuture attempt) {
        attempts.add(attempt);
        if ((others == null || others.hasNext()) && !attempt.isDone()) {
            try {
                timer = loop().schedule(this::tryNext, PATIENCE_MS, TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException e) { // the event loop has ended, and the attempt fails
                others = Collections.emptyIterator();
            }
        }
        attempt.addListener(ended -> {
            boolean isUnknownHost = others == null && !(ended.cause() instanceof SocketException);
            if (ended.isSuccess() || isUnknownHost) {
                finish(attempt);
            } else {
                tryNext();
            }
        });
    }

    private void tryNext() {
        if (done || lookingUp) {
            return;
        }
        cancelTimer();
        if (loop().isShuttingDown()) {
            finish(attempts.get(0));
        } else if (others == null) {
            lookUpOthers();
        } else if (others.hasNext()) {
            watch(bootstrap.connect(others.next()));
        } else if (attempts.stream().allMatch(attempt -> attempt.cause() != null)) {
            finish(attempts.get(0));
        }
    }

    private void lookUpOthers() {
        Future<? extends List<? extends SocketAddress>> all;
        try {
            all = bootstrap.config().resolver().getResolver(loop()).resolveAll(host);
        } catch (IllegalStateException e) { // the event loop is ending
            finish(attempts.get(0));
            return;
        }
        lookingUp = true;
        all.addListener(found -> {
            lookingUp = false;
            others = found.isSuccess() ? all.getNow().listIterator(1) : Collections.emptyIterator();
            tryNext();
        });
    }

    private void finish(ChannelFuture result) {
        if (done) {
            return;
        }
        done = true;
        cancelTimer();
        attempts.stream()
                .filter(other -> !other.equals(result) && other.cause() == null)
                .forEach(other -> other.channel().close());
        if (result.isSuccess()) {
            TcpKeepAlive.OUTGOING.enable(result.channel());
        }
        if (result.isDone()) {
            onDone.accept(result);
        } else {
            result.addListener(ended -> onDone.accept(result)); // the event loop is ending, and closes it
        }
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    private EventLoop loop() {
        return bootstrap.config().group().next();
    }
}

package io.minikafka.test;

import io.minikafka.broker.Broker;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** Starts a broker on a daemon thread. Its threads then are daemons too, so a broker that nobody closes lets the process end. */
final class DaemonStart {
    interface Start {
        Broker run() throws IOException;
    }

    private DaemonStart() {}

    /** Waits for the start, and throws what it throws. */
    static Broker of(Start start) throws IOException {
        CompletableFuture<Broker> started = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        started.complete(start.run());
                    } catch (Throwable t) {
                        started.completeExceptionally(t);
                    }
                },
                "mini-kafka-test-start");
        thread.setDaemon(true);
        thread.setContextClassLoader(DaemonStart.class.getClassLoader()); // a framework may close the caller's
        thread.start();
        Throwable failure = started.handle((broker, thrown) -> thrown).join();
        if (failure instanceof IOException e) {
            throw e;
        }
        if (failure instanceof RuntimeException e) {
            throw e;
        }
        if (failure instanceof Error e) {
            throw e;
        }
        return started.join();
    }
}

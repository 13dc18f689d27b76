package io.minikafka.test;

import io.minikafka.broker.network.NetworkConfig;
import io.minikafka.broker.network.NetworkServer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/**
 * Makes the first start in a process faster. Most of its time goes into loading Netty. In the test kit's jar, the
 * settings of Netty have other names, so these do not change the Netty of the tested application.
 */
final class FirstStart {
    private static final AtomicBoolean PREPARED = new AtomicBoolean();

    static {
        // Two threads that did this at once would make SLF4J warn of it in the output of the tests.
        LoggerFactory.getILoggerFactory();
        // Otherwise Netty looks for the network cards of the machine, and for native code that is not in the jar.
        System.setProperty("io.netty.machineId", "00:00:00:00:00:00:00:01");
        System.setProperty("io.netty.processId", "1");
        System.setProperty("io.netty.transport.noNative", "true");
        // Nobody records the buffers of a test with the Flight Recorder, which takes long to load.
        System.setProperty("io.netty.jfr.enabled", "false");
        // Nobody looks for native code, so Netty need not find out which Linux this is.
        System.setProperty("io.netty.osClassifiers", "");
        // Pools pay off after thousands of requests.
        System.setProperty("io.netty.allocator.type", "unpooled");
    }

    private FirstStart() {}

    /** Loads Netty on another thread, while the caller goes on. */
    static void prepare() {
        if (PREPARED.getAndSet(true)) {
            return;
        }
        Thread.ofPlatform()
                .name("mini-kafka-test-loader")
                .daemon()
                .start(() -> NetworkServer.newLoops(new NetworkConfig(1, 1, -1, 1, 1, Duration.ofMinutes(1)))
                        .shutdownGracefully());
    }
}

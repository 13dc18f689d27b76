package io.minikafka.broker.cluster.replica;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executor;

/**
 * Who does the work of followers.
 *
 * @param loops run the connections to the leaders, and append what comes
 * @param offload truncates logs, and does what else waits for the disk
 * @param cleaner the only thread that deletes segments
 */
public record ReplicaThreads(EventLoopGroup loops, Executor offload, Executor cleaner) {
    /** Creates the event loops. Their threads start with their first tasks. */
    public static EventLoopGroup newLoops(int count) {
        return new MultiThreadIoEventLoopGroup(
                count,
                new DefaultThreadFactory(
                        "mini-kafka-replica", Thread.currentThread().isDaemon()),
                NioIoHandler.newFactory());
    }
}

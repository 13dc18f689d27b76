package io.minikafka.broker.request;

import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.storage.DiskWatch;
import io.minikafka.broker.storage.WatchedChannel;
import io.netty.channel.DefaultFileRegion;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Hands a region of a log to the socket, so that the kernel moves the bytes. Owns the region, not its channel. */
final class LogFileRegion extends DefaultFileRegion {
    private final LogRegion region;
    private final EventLoop loop;

    /** @param loop of the socket */
    LogFileRegion(LogRegion region, EventLoop loop) {
        super(WatchedChannel.unwatched(region.channel()), region.position(), region.sizeInBytes());
        this.region = region;
        this.loop = loop;
    }

    /** Netty calls this before each transfer, and nothing after it. So the read counts as running until the event loop runs its next task. */
    @Override
    public void open() throws IOException {
        super.open();
        if (region.channel() instanceof WatchedChannel file && !loop.isShuttingDown()) {
            DiskWatch.Operation read = file.beginRead();
            loop.execute(read::close);
        }
    }

    /** A copy of the records, for tests. */
    ByteBuffer bytes() {
        return region.readFully();
    }

    @Override
    protected void deallocate() {
        if (transferred() < count()) {
            region.transferEnded(transferred());
        }
        region.close();
    }
}

package io.minikafka.broker.simulation.runtime;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelId;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.FileRegion;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.util.concurrent.Future;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** One end of a connection. Its send buffer has no limit. */
final class SimulatedSocket extends AbstractChannel {
    private static final ChannelMetadata METADATA = new ChannelMetadata(false);
    private static final int EPHEMERAL_PORTS = 30_000;
    private static final int READS_PER_SPLIT = 20;

    private final SimulatedProcess process;
    private final ChannelConfig config = new LenientConfig(this);
    private final Queue<ByteBuffer> inFlight = new ArrayDeque<>(); // an empty buffer is the end of the stream
    private final Queue<ByteBuffer> received = new ArrayDeque<>();
    private SocketAddress address;
    private SimulatedSocket peer; // null until it is connected
    private Links.Flow flow; // null until it begins to connect
    private boolean open = true;
    private boolean readPending;

    private record Id(String asShortText) implements ChannelId {
        @Override
        public String asLongText() {
            return asShortText;
        }

        @Override
        public int compareTo(ChannelId other) {
            return asLongText().compareTo(other.asLongText());
        }
    }

    SimulatedSocket(SimulatedProcess process, int number) {
        super(null, new Id(Integer.toString(number)));
        this.process = process;
        this.address = new InetSocketAddress(Network.LOOPBACK, EPHEMERAL_PORTS + number % EPHEMERAL_PORTS);
    }

    SimulatedProcess process() {
        return process;
    }

    void reset() {
        received.clear();
        received.add(ByteBuffer.allocate(0));
        onLoop(this::readReceived);
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public boolean isActive() {
        return open && peer != null;
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return loop instanceof SimulatedThread;
    }

    @Override
    protected SocketAddress localAddress0() {
        return address;
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return peer == null ? null : peer.address;
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new AbstractUnsafe() {
            @Override
            public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
                if (config.getConnectTimeoutMillis() > 0) {
                    Future<?> timeout = eventLoop()
                            .schedule(
                                    () -> promise.tryFailure(new ConnectTimeoutException("connection timed out")),
                                    config.getConnectTimeoutMillis(),
                                    TimeUnit.MILLISECONDS);
                    promise.addListener(done -> timeout.cancel(false));
                }
                closeFuture().addListener(closed -> promise.tryFailure(new ClosedChannelException()));
                flow = new Links.Flow(process.host(), Network.host(remote));
                process.network()
                        .links()
                        .transmit(flow, process.host(), 0, () -> onLoop(() -> establish(remote, promise)));
            }
        };
    }

    @Override
    protected void doBind(SocketAddress local) {
        address = local;
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    protected void doClose() {
        if (isActive()) {
            send(new byte[0]);
        }
        open = false;
        process.network().closed(this);
    }

    @Override
    protected void doBeginRead() {
        readPending = true;
        if (!received.isEmpty()) {
            onLoop(this::readReceived);
        }
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer messages) throws IOException {
        while (messages.current() != null) {
            byte[] bytes = messages.current() instanceof FileRegion region
                    ? copy(region)
                    : ByteBufUtil.getBytes((ByteBuf) messages.current());
            if (bytes.length > 0) {
                send(bytes);
            }
            messages.progress(bytes.length);
            messages.remove();
        }
    }

    private static byte[] copy(FileRegion region) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        while (region.transferred() < region.count()) {
            if (region.transferTo(Channels.newChannel(bytes), region.transferred()) == 0) {
                throw new AssertionError("a file region makes no progress");
            }
        }
        return bytes.toByteArray();
    }

    private void establish(SocketAddress remote, ChannelPromise promise) {
        Optional<SimulatedListener> listener = process.network().listener(Network.host(remote));
        if (listener.isEmpty()) {
            promise.tryFailure(new ConnectException("Connection refused"));
        } else if (!promise.isDone()) {
            peer = listener.get().accept();
            peer.peer = this;
            peer.flow = flow;
            peer.address = remote;
            promise.setSuccess();
            pipeline().fireChannelActive();
        }
    }

    private void send(byte[] bytes) {
        process.scheduler().addToTrace(Arrays.hashCode(bytes));
        inFlight.add(ByteBuffer.wrap(bytes));
        if (inFlight.size() == 1) {
            transmit();
        }
    }

    /** One packet is under way at a time, so that the bytes keep their order. */
    private void transmit() {
        Links links = process.network().links();
        int bytes = Math.min(
                inFlight.stream().mapToInt(ByteBuffer::remaining).sum(),
                links.maxPacketBytes(process.host(), peer.process.host()));
        links.transmit(flow, process.host(), bytes, () -> {
            if (!peer.open) {
                inFlight.clear(); // the other end answers with a reset
                return;
            }
            deliver(bytes);
            peer.onLoop(peer::readReceived);
            if (!inFlight.isEmpty()) {
                transmit();
            }
        });
    }

    private void deliver(int bytes) {
        int left = bytes;
        while (!inFlight.isEmpty() && inFlight.element().remaining() <= left) {
            left -= inFlight.element().remaining();
            peer.received.add(inFlight.remove());
        }
        if (left > 0) {
            ByteBuffer split = inFlight.element();
            peer.received.add(split.slice(split.position(), left));
            split.position(split.position() + left);
        }
    }

    private void onLoop(Runnable task) {
        if (open && isRegistered()) {
            eventLoop().execute(task);
        }
    }

    @SuppressWarnings("deprecation") // Netty offers no other type for the handle
    private void readReceived() {
        if (!isActive() || !readPending || !config.isAutoRead() || received.isEmpty()) {
            return;
        }
        ByteBuffer packet = received.element();
        if (!packet.hasRemaining()) {
            unsafe().close(voidPromise());
            return;
        }
        Random random = process.scheduler().random();
        int available =
                random.nextInt(READS_PER_SPLIT) == 0 ? 1 + random.nextInt(packet.remaining()) : packet.remaining();
        RecvByteBufAllocator.Handle handle = unsafe().recvBufAllocHandle();
        handle.reset(config);
        ByteBuf buffer = handle.allocate(alloc());
        int length = Math.min(available, buffer.writableBytes());
        handle.attemptedBytesRead(buffer.writableBytes());
        buffer.writeBytes(packet.slice(packet.position(), length));
        handle.lastBytesRead(length);
        if (!packet.position(packet.position() + length).hasRemaining()) {
            received.remove();
        }
        readPending = false;
        pipeline().fireChannelRead(buffer);
        handle.readComplete();
        pipeline().fireChannelReadComplete();
    }
}

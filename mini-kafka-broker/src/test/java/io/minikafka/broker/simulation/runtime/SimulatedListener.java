package io.minikafka.broker.simulation.runtime;

import io.netty.channel.AbstractServerChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.EventLoop;
import java.net.SocketAddress;

/** A listening socket. As with a real one, a connection is established even while the process is frozen. */
final class SimulatedListener extends AbstractServerChannel {
    private final SimulatedProcess process;
    private final ChannelConfig config = new LenientConfig(this);
    private SocketAddress address; // null until it is bound
    private boolean open = true;

    SimulatedListener(SimulatedProcess process) {
        this.process = process;
    }

    SimulatedSocket accept() {
        SimulatedSocket socket = process.network().newSocket(process);
        eventLoop().execute(() -> {
            if (open) {
                pipeline().fireChannelRead(socket).fireChannelReadComplete();
            } else {
                socket.doClose();
            }
        });
        return socket;
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public boolean isActive() {
        return open && address != null;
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
    protected void doBind(SocketAddress local) {
        address = local;
        process.network().listen(Network.host(local), this);
    }

    @Override
    protected void doClose() {
        open = false;
    }

    @Override
    protected void doBeginRead() {}
}

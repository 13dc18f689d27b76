package io.minikafka.doubles;

import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Frame;
import io.minikafka.common.rpc.FrameDecoder;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.common.rpc.RpcRequest;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A server on a real socket that speaks JSON-RPC in frames, serves the methods that a test plugs in, and loses requests and
 * answers as the test's script says:
 *
 * <pre>
 * ScriptedServer server = new ScriptedServer();
 * server.answer(ApiMethod.METADATA, Metadata.Request.class, request -&gt; new Metadata.Result(…));
 * server.script(call -&gt; Verdict.SERVE_AND_CUT);
 * server.listen();
 * </pre>
 *
 * <p>Threads: one, its own, runs scripts and methods. The methods of this class are for any other thread, and wait for it.
 */
public final class ScriptedServer implements AutoCloseable {
    static final int MAX_FRAME_BYTES = 64 << 20;

    /** What becomes of a request. */
    public enum Verdict {
        SERVE,
        /** It never arrived. */
        DROP,
        /** It took effect, but the answer is lost. */
        SERVE_SILENTLY,
        /** The connection ends before it has an effect. */
        CUT,
        /** The connection ends after it took effect. */
        SERVE_AND_CUT
    }

    /** Serves the requests of one method. A {@link BrokerException} is the answer that it stands for. */
    public interface Method<R> {
        void serve(R request, ScriptedCall call);
    }

    private final MultiThreadIoEventLoopGroup threads = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final EventLoop loop = threads.next();
    private final Set<Channel> connections = new HashSet<>();
    private final Map<String, Consumer<ScriptedCall>> methods = new HashMap<>();
    private Consumer<ScriptedCall> otherwise = call -> {
        throw new BrokerException(ErrorCode.METHOD_NOT_FOUND, call.method() + " is not scripted");
    };
    private volatile Function<ScriptedCall, Verdict> script = call -> Verdict.SERVE;
    private volatile Function<ScriptedCall, Optional<ErrorCode>> failures = call -> Optional.empty();
    private Channel server;
    private volatile int port;

    /** Plugs in a method; before {@link #listen}. */
    public <R extends ApiRequest<?>> void serve(ApiMethod name, Class<R> type, Method<R> method) {
        methods.put(name.wireName(), call -> method.serve(type.cast(call.apiRequest()), call));
    }

    /** Plugs in a method that answers at once; before {@link #listen}. */
    public <R extends ApiRequest<?>> void answer(ApiMethod name, Class<R> type, Function<R, ApiMessage> method) {
        serve(name, type, (request, call) -> call.result(method.apply(request)));
    }

    /** Serves all requests whose method is not plugged in; before {@link #listen}. */
    public void serveOthers(Consumer<ScriptedCall> method) {
        otherwise = method;
    }

    /** Judges each request that comes from now on. */
    public void script(Function<ScriptedCall, Verdict> newScript) {
        script = newScript;
    }

    /** Requests for which this names a code are answered with it, from now on. */
    public void fail(Function<ScriptedCall, Optional<ErrorCode>> newFailures) {
        failures = newFailures;
    }

    /** Listens on a free port, or again on the port that it had. */
    public void listen() {
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(threads)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(new FrameDecoder(MAX_FRAME_BYTES, MAX_FRAME_BYTES), new Handler());
                    }
                });
        server = StablePort.bind(
                port,
                candidate -> bootstrap.bind(candidate).syncUninterruptibly().channel());
        port = ((InetSocketAddress) server.localAddress()).getPort();
    }

    /** Cuts all connections, and nobody listens: as a broker that has ended. */
    public void stopListening() {
        server.close().syncUninterruptibly();
        cutConnections();
    }

    public void cutConnections() {
        run(() -> List.copyOf(connections).forEach(Channel::close));
    }

    public int port() {
        return port;
    }

    public String address() {
        return "127.0.0.1:" + port;
    }

    /** Runs on the server's thread, and waits for the result. */
    public <T> T on(Callable<T> action) {
        return loop.submit(action).syncUninterruptibly().getNow();
    }

    /** Runs on the server's thread, and waits for its end. */
    public void run(Runnable action) {
        loop.submit(action).syncUninterruptibly();
    }

    /** Runs later on the server's thread. */
    public void schedule(Runnable action, long delayMs) {
        loop.schedule(action, delayMs, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        threads.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private void judge(ScriptedCall call) {
        Verdict verdict = script.apply(call);
        if (verdict == Verdict.SERVE_SILENTLY || verdict == Verdict.SERVE_AND_CUT) {
            call.loseAnswer();
        }
        if (verdict != Verdict.DROP && verdict != Verdict.CUT) {
            serve(call);
        }
        if (verdict == Verdict.CUT || verdict == Verdict.SERVE_AND_CUT) {
            call.hangUp();
        }
    }

    private void serve(ScriptedCall call) {
        try {
            failures.apply(call).ifPresent(code -> {
                throw new BrokerException(code, "as the test wants it");
            });
            methods.getOrDefault(call.method(), otherwise).accept(call);
        } catch (BrokerException e) {
            call.error(RpcError.of(e));
        }
    }

    private final class Handler extends SimpleChannelInboundHandler<Frame> {
        Handler() {
            super(Frame.class, false);
        }

        @Override
        public void channelActive(ChannelHandlerContext ctx) {
            connections.add(ctx.channel());
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            connections.remove(ctx.channel());
        }

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, Frame frame) {
            RpcRequest request = RpcRequest.read(frame);
            ByteBuf attachment = frame.takeAttachment();
            try {
                if (request.id().isPresent()) { // without one it tells who the client is
                    judge(new ScriptedCall(ctx.channel(), request, attachment));
                }
            } finally {
                attachment.release();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            ctx.close();
        }
    }
}

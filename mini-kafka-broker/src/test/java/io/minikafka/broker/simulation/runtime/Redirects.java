package io.minikafka.broker.simulation.runtime;

import io.minikafka.broker.disk.MachineDisk;
import io.minikafka.broker.health.Watchdog;
import io.minikafka.broker.log.sync.FlushThreads;
import io.minikafka.broker.metrics.Sampler;
import io.minikafka.broker.network.NetworkConfig;
import io.netty.bootstrap.AbstractBootstrap;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocal;
import io.netty.util.concurrent.Future;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/** The targets of {@link CallRewriter}. Each has the name and the parameters of the method that it replaces, after the receiver if any. */
public final class Redirects {
    private Redirects() {}

    /** Replaces {@code ClientThread}. */
    public static final class LoopOwner implements AutoCloseable {
        private final SimulatedThread loop = process().newThread();

        public LoopOwner(String name) {}

        public EventLoop loop() {
            return loop;
        }

        @Override
        public void close() {
            awaitUninterruptibly(loop.shutdownGracefully());
        }
    }

    /** Replaces {@code ThreadLocalRandom} and {@code SecureRandom}. */
    public static final class SeededRandom extends Random {
        private static final long serialVersionUID = 1;

        public static SeededRandom current() {
            return new SeededRandom();
        }

        @Override
        protected int next(int bits) {
            return Scheduler.active().random().nextInt() >>> (Integer.SIZE - bits);
        }
    }

    // Time

    public static long nanoTime() {
        return Scheduler.active().nowNanos();
    }

    public static long currentTimeMillis() {
        return process().millis();
    }

    public static Instant now() {
        return process().instant();
    }

    public static InstantSource system() {
        return process();
    }

    public static long getCurrentThreadCpuTime(ThreadMXBean threads) {
        return nanoTime();
    }

    public static <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, long timeout, TimeUnit unit) {
        process().timers().schedule(() -> future.completeExceptionally(new TimeoutException()), timeout, unit);
        return future;
    }

    public static <T> CompletableFuture<T> completeOnTimeout(
            CompletableFuture<T> future, T value, long timeout, TimeUnit unit) {
        process().timers().schedule(() -> future.complete(value), timeout, unit);
        return future;
    }

    // Blocking

    public static <T> T join(CompletableFuture<T> future) {
        Scheduler.active().await(future::isDone);
        return future.join();
    }

    public static <T> T get(CompletableFuture<T> future) throws ExecutionException, InterruptedException {
        Scheduler.active().await(future::isDone);
        return future.get();
    }

    public static <T> T get(CompletableFuture<T> future, long timeout, TimeUnit unit)
            throws ExecutionException, InterruptedException, TimeoutException {
        if (!Scheduler.active().await(future::isDone, timeout, unit)) {
            throw new TimeoutException();
        }
        return future.get();
    }

    public static void sleep(TimeUnit unit, long duration) {
        Scheduler.active().await(() -> false, duration, unit);
    }

    public static void parkNanos(long nanos) {
        sleep(TimeUnit.NANOSECONDS, nanos);
    }

    /** Time stands still unless a thread waits, so one that spins until a deadline would never end. */
    @SuppressWarnings("NamedLikeContextualKeyword") // it has the name of the method that it replaces
    public static void yield() {
        sleep(TimeUnit.MICROSECONDS, 100);
    }

    public static void lock(ReentrantLock lock) {
        while (!lock.tryLock()) {
            Scheduler.active().await(() -> !lock.isLocked());
        }
    }

    /** Runs before each {@code synchronized} block. */
    public static void awaitMonitor(Object monitor) {
        Scheduler.active().awaitMonitor(monitor);
    }

    public static boolean await(Future<?> future, long timeout, TimeUnit unit) {
        return Scheduler.active().await(future::isDone, timeout, unit);
    }

    public static boolean awaitUninterruptibly(Future<?> future, long timeout, TimeUnit unit) {
        return await(future, timeout, unit);
    }

    public static Future<?> awaitUninterruptibly(Future<?> future) {
        Scheduler.active().await(future::isDone);
        return future;
    }

    public static ChannelFuture awaitUninterruptibly(ChannelFuture future) {
        Scheduler.active().await(future::isDone);
        return future;
    }

    public static Future<?> syncUninterruptibly(Future<?> future) {
        return awaitUninterruptibly(future).syncUninterruptibly();
    }

    // Threads

    public static ExecutorService newFixedThreadPool(int count, ThreadFactory factory) {
        return process().newThread().invokingWith(count);
    }

    public static ScheduledExecutorService newSingleThreadScheduledExecutor(ThreadFactory factory) {
        return process().newThread();
    }

    public static ScheduledThreadPoolExecutor threads(String name, int count) {
        return new SimulatedPool(process().newThread());
    }

    public static ExecutorService pool(String name, int count) {
        return process().newThread();
    }

    public static EventLoopGroup newLoops(int count) {
        return process().newThread();
    }

    public static EventLoopGroup newLoops(NetworkConfig config, Consumer<EventExecutor> onStart) {
        return process().newThread();
    }

    public static FlushThreads of(ScheduledExecutorService threads) {
        return FlushThreads.of(process().newThread());
    }

    public static Object get(FastThreadLocal<?> local) {
        return Scheduler.active().current().locals().computeIfAbsent(local, absent -> {
            Object initial = local.get();
            local.remove();
            return initial;
        });
    }

    /** The watchdog observes the real JVM. */
    public static void start(Watchdog watchdog, Duration interval, Watchdog.Port port) {}

    /** The sampler observes the real JVM. */
    public static void runAlways(Sampler sampler) {}

    // Sockets

    public static AbstractBootstrap<?, ?> channel(Bootstrap bootstrap, Class<?> type) {
        SimulatedProcess process = process();
        ChannelFactory<Channel> factory = () -> process.network().newSocket(process);
        return bootstrap.channelFactory(factory);
    }

    public static AbstractBootstrap<?, ?> channel(ServerBootstrap bootstrap, Class<?> type) {
        ChannelFactory<ServerChannel> factory = () -> new SimulatedListener(process());
        return bootstrap.channelFactory(factory);
    }

    public static void requireFreePort(String host, int port) {}

    /** Runs before each call that has no simulated counterpart. The run fails even if the caller catches the error. */
    public static void escape(String call) {
        AssertionError error = new AssertionError("a call of " + call + " escaped the simulation; see CallRewriter");
        Scheduler.active().fail(error);
        throw error;
    }

    // Files

    /** A file that a setting names may be a real one. */
    public static InputStream newInputStream(Path file, OpenOption... options) throws IOException {
        return file.startsWith(MachineDisk.ROOT)
                ? new ByteArrayInputStream(process().disk().read(file))
                : Files.newInputStream(file, options);
    }

    // Identities

    public static UUID randomUUID() {
        Random random = Scheduler.active().random();
        return new UUID(random.nextLong(), random.nextLong());
    }

    public static String bootId() {
        return process().disk().bootId();
    }

    public static long pid(ProcessHandle handle) {
        return process().host();
    }

    /** The time of an inode's last change, by which a broker detects that its directory is a copy. */
    public static FileTime changed(Path file) {
        return FileTime.fromMillis(0);
    }

    /** A simulated file has no inode, and is never a copy. */
    public static String prefixOf(Path mark) {
        return "generation.0.";
    }

    private static SimulatedProcess process() {
        return Scheduler.active().currentProcess();
    }
}

package io.minikafka.cli.connection;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the first of several addresses at which a broker answers. The next one is tried when one has failed or takes long, and the earlier
 * ones go on, so a silent address costs little time.
 *
 * <p>Threads: the caller, and a daemon thread for each attempt if there is a choice.
 *
 * @param asksAlways whether to ask a host even if there is no other choice; otherwise it is enough that it accepts
 */
record FirstAnswer(int timeoutMs, boolean asksAlways) {
    private static final long PATIENCE_MS = 250;

    /** An address that accepts connections and is silent for so long is taken only if there is no better one. */
    private static final int ANSWER_TIMEOUT_MS = 2000;

    /** Every broker answers this, if only with the error that it requires TLS. */
    private static final byte[] QUESTION =
            "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"apiVersions\"}".getBytes(StandardCharsets.UTF_8);

    /** The best comes first. */
    enum Result {
        ANSWERED,
        ACCEPTED,
        FAILED
    }

    /** @param failure null unless the result is {@link Result#FAILED} */
    record Attempt(InetSocketAddress host, InetSocketAddress address, Result result, IOException failure) {}

    /** Returns the attempt that was answered, or else that of each host, in their order. The hosts are not resolved. */
    List<Attempt> among(List<InetSocketAddress> hosts) {
        return race(hosts, host -> at(host, asksAlways || hosts.size() > 1));
    }

    static Attempt best(List<Attempt> attempts) {
        return attempts.stream().min(Comparator.comparing(Attempt::result)).orElseThrow();
    }

    private Attempt at(InetSocketAddress host, boolean asks) {
        try {
            List<InetSocketAddress> all = Stream.of(InetAddress.getAllByName(host.getHostString()))
                    .map(each -> new InetSocketAddress(each, host.getPort()))
                    .toList();
            return best(race(all, address -> connect(host, address, asks)));
        } catch (UnknownHostException e) {
            return new Attempt(
                    host, host, Result.FAILED, new UnknownHostException("unknown host " + host.getHostString()));
        }
    }

    private Attempt connect(InetSocketAddress host, InetSocketAddress address, boolean asks) {
        try (Socket socket = new Socket()) {
            socket.connect(address, timeoutMs);
            return new Attempt(host, address, !asks || answers(socket) ? Result.ANSWERED : Result.ACCEPTED, null);
        } catch (IOException e) {
            return new Attempt(host, address, Result.FAILED, e);
        }
    }

    private boolean answers(Socket socket) {
        try {
            socket.setSoTimeout(Math.min(timeoutMs, ANSWER_TIMEOUT_MS));
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(2 * Integer.BYTES + QUESTION.length)
                            .putInt(Integer.BYTES + QUESTION.length)
                            .putInt(QUESTION.length)
                            .put(QUESTION)
                            .array());
            return socket.getInputStream().read() >= 0;
        } catch (IOException e) {
            return false;
        }
    }

    private static List<Attempt> race(List<InetSocketAddress> addresses, Function<InetSocketAddress, Attempt> attempt) {
        if (addresses.size() == 1) {
            return List.of(attempt.apply(addresses.get(0)));
        }
        List<CompletableFuture<Attempt>> started = new ArrayList<>();
        BlockingQueue<CompletableFuture<Attempt>> ended = new LinkedBlockingQueue<>();
        for (int running = addresses.size(); running > 0; ) {
            if (started.size() < addresses.size()) {
                InetSocketAddress next = addresses.get(started.size());
                CompletableFuture<Attempt> one =
                        CompletableFuture.supplyAsync(() -> attempt.apply(next), FirstAnswer::start);
                one.whenComplete((result, bug) -> ended.add(one));
                started.add(one);
            }
            CompletableFuture<Attempt> done = await(ended);
            if (done != null) {
                running--;
                if (done.join().result() == Result.ANSWERED) {
                    return List.of(done.join());
                }
            }
        }
        return started.stream().map(CompletableFuture::join).toList();
    }

    /** Null if no attempt has ended in time. */
    private static CompletableFuture<Attempt> await(BlockingQueue<CompletableFuture<Attempt>> ended) {
        try {
            return ended.poll(PATIENCE_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while connecting");
        }
    }

    private static void start(Runnable attempt) {
        Thread.ofPlatform().name("mini-kafka-connect").daemon().start(attempt);
    }
}

package io.minikafka.cli.records;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;

/**
 * Reads a pipe or a terminal so that Ctrl-C can end the wait. Java cannot interrupt a read of standard input.
 *
 * <p>Threads: the command's thread hands one read at a time to a daemon thread, and waits for it. Any thread may call {@link #stop}.
 */
final class StoppableInput implements Closeable {
    private final InputStream in;
    private final ExecutorService reader = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("mini-kafka-input").daemon().factory());
    private volatile FutureTask<Integer> pending; // written by the command's thread; null until the first read
    private volatile boolean isStopped; // written by the thread that stops

    StoppableInput(InputStream in) {
        this.in = in;
    }

    /** @throws InterruptedIOException after {@link #stop}, also at the end of the input, since Ctrl-C ends the pipe's writer too */
    int read(byte[] into, int offset, int most) throws IOException {
        FutureTask<Integer> read = new FutureTask<>(() -> in.read(into, offset, most));
        pending = read;
        requireRunning();
        reader.execute(read);
        try {
            int count = read.get();
            requireRunning();
            return count;
        } catch (CancellationException e) {
            throw new InterruptedIOException();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        }
    }

    void stop() {
        isStopped = true;
        FutureTask<Integer> read = pending;
        if (read != null) {
            read.cancel(false);
        }
    }

    /** Leaves a stopped input open, because closing it may wait for the unfinished read. */
    @Override
    public void close() throws IOException {
        reader.shutdown();
        if (!isStopped) {
            in.close();
        }
    }

    private void requireRunning() throws InterruptedIOException {
        if (isStopped) {
            throw new InterruptedIOException();
        }
    }
}

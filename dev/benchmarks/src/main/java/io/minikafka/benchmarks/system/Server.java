package io.minikafka.benchmarks.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A broker in its own process. The process ends with this one at the latest. */
public final class Server implements AutoCloseable {
    private static final int START_SECONDS = 120;
    private static final int STOP_SECONDS = 60;

    private final ProcessBuilder command;
    private final Process process;
    private final int port;
    private final Path log;
    private final Thread hook;

    Server(ProcessBuilder command, int port, Path log) {
        this.command = command;
        this.port = port;
        this.log = log;
        try {
            process = command.redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        hook = new Thread(process::destroyForcibly);
        Runtime.getRuntime().addShutdownHook(hook);
    }

    public int port() {
        return port;
    }

    public String address() {
        return "127.0.0.1:" + port;
    }

    public long pid() {
        return process.pid();
    }

    /** The current values from the operating system. */
    public ProcessFigures figures() {
        return ProcessFigures.of(process.pid());
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns when the broker accepts connections. */
    public Server awaitListening() {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (!isListening()) {
            if (!process.isAlive()) {
                throw new IllegalStateException("a broker ended with " + process.exitValue() + "; see " + log);
            }
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException(
                        "a broker does not accept connections after " + START_SECONDS + " s; see " + log);
            }
            Pause.millis(2);
        }
        return this;
    }

    private boolean isListening() {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1000);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Kills the process like {@code kill -9}, and returns when it has ended. */
    public void kill() {
        process.destroyForcibly();
        await();
    }

    /** Starts the broker again after {@link #kill}, with the same data. Does not wait until it is ready. */
    public Server startAgain() {
        return new Server(command, port, log);
    }

    /** Stops the broker cleanly. */
    @Override
    public void close() {
        process.destroy();
        await();
    }

    private void await() {
        try {
            if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // it ends anyway
        }
    }
}

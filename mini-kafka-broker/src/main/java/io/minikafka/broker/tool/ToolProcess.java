package io.minikafka.broker.tool;

import io.minikafka.common.text.StandardStreams;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;

/** Runs a command as the only work of this process, so that neither a signal nor a full disk ends it silently. */
public final class ToolProcess {
    /** A command of the broker's program. */
    public interface Tool {
        /** Returns the exit status. */
        int run(String[] args, PrintStream out, PrintStream err);
    }

    private ToolProcess() {}

    /** Returns the exit status of the tool, which is not 0 if its output is lost. A closed pipe is no such loss. */
    public static int printing(Tool tool, String[] args) {
        CheckedOutput out = new CheckedOutput();
        int status = tool.run(args, new PrintStream(out, true), System.err);
        if (out.failure == null || StandardStreams.isClosedPipe(out.failure)) {
            return status;
        }
        System.err.println("mini-kafka: the command has run, but standard output cannot be written ("
                + out.failure.getMessage() + "), so its output is incomplete");
        return status == 0 ? ExitStatus.FAILED : status;
    }

    /** Returns the exit status of {@code command}, and prints {@code explanation} if Ctrl-C or SIGTERM ends it early. */
    public static int interruptible(String explanation, IntSupplier command) {
        AtomicBoolean isRunning = new AtomicBoolean(true);
        Runnable explain = () -> {
            if (isRunning.get()) {
                System.err.println((StandardStreams.isTerminal(2) ? "\n" : "") + explanation);
            }
        };
        Runtime.getRuntime().addShutdownHook(new Thread(explain, "mini-kafka-interrupt"));
        try {
            return command.getAsInt();
        } finally {
            isRunning.set(false);
        }
    }

    /** Standard output, which remembers the failure that a {@link PrintStream} hides. */
    private static final class CheckedOutput extends OutputStream {
        private final OutputStream stream = new FileOutputStream(FileDescriptor.out);
        private volatile IOException failure; // null until a write fails; written under the lock of the PrintStream

        @Override
        public void write(int oneByte) {
            write(new byte[] {(byte) oneByte}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            try {
                stream.write(bytes, offset, length);
            } catch (IOException e) {
                failure = e;
            }
        }
    }
}

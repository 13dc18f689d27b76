package io.minikafka.it.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.utils.internals.Exit;

/** Runs one of Kafka's command line tools within this process. */
public final class KafkaTool {
    /** The tool's {@code main}. */
    public interface Main {
        void run(String... args) throws Exception;
    }

    private KafkaTool() {}

    /** Returns all that it prints until it ends, and after that {@code exit STATUS} if that is another one than 0. */
    public static String run(Main tool, String... args) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream captured = new PrintStream(printed, true, UTF_8);
        AtomicReference<String> atExit = new AtomicReference<>();
        Exit.setExitProcedure((status, message) -> {
            String end = status == 0 ? "" : (message == null ? "" : message) + "exit " + status;
            atExit.compareAndSet(null, printed.toString(UTF_8) + end); // a tool may catch this and end once more
            throw new IllegalStateException("the tool ends with " + status);
        });
        System.setOut(captured);
        System.setErr(captured);
        try {
            tool.run(args);
        } catch (Exception e) {
            if (atExit.get() == null) {
                throw new AssertionError("the tool fails after " + printed.toString(UTF_8), e);
            }
        } finally {
            System.setOut(out);
            System.setErr(err);
            Exit.resetExitProcedure();
        }
        return atExit.get() == null ? printed.toString(UTF_8) : atExit.get();
    }
}

package io.minikafka.it.network;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.minikafka.it.soak.Namespaces;
import io.minikafka.testing.Prerequisite;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Runs the tests of a {@link NetworkTestBase} in another process, which has {@link Namespaces} of its own. That process reads the name
 * of a test from a line of its input, and answers with a line. The tests of a class share the process and its cluster, until one
 * fails. The logs of the brokers and clients stay in {@code target/network}.
 */
final class InNamespaces implements BeforeAllCallback, InvocationInterceptor, AfterAllCallback {
    private static final String PASSED = "passed";
    private static final String FAILED = "failed";
    private static final String END_OF_OUTPUT = "the process has ended";

    private Process process; // null before the first test, and after one that has failed
    private BlockingQueue<String> lines;
    private Path logs;

    @Override
    public void beforeAll(ExtensionContext context) {
        String missing = Namespaces.missing();
        Prerequisite.require(missing.isEmpty(), missing);
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> test, ExtensionContext context)
            throws IOException, InterruptedException {
        invocation.skip();
        if (process == null) {
            start(context.getRequiredTestClass());
        }
        boolean passed = false;
        try {
            Method method = test.getExecutable();
            process.getOutputStream()
                    .write((method.getDeclaringClass().getName() + "#" + method.getName() + "\n").getBytes(UTF_8));
            process.getOutputStream().flush();
            awaitAnswer();
            passed = true;
        } finally {
            if (!passed) {
                end();
            }
        }
    }

    private void start(Class<?> tests) throws IOException {
        Path parent = Files.createDirectories(Path.of("target", "network").toAbsolutePath());
        logs = Files.createTempDirectory(parent, tests.getSimpleName() + "-");
        process = Namespaces.java(InNamespaces.class, List.of(tests.getName(), logs.toString()))
                .redirectError(logs.resolve("clients.log").toFile())
                .start();
        BufferedReader output = process.inputReader(UTF_8);
        BlockingQueue<String> read = new LinkedBlockingQueue<>();
        Thread reader = new Thread(
                () -> { // a read could not be interrupted by the test's timeout
                    try {
                        output.lines().forEach(read::add);
                    } finally {
                        read.add(END_OF_OUTPUT);
                    }
                });
        reader.setDaemon(true);
        reader.start();
        lines = read;
    }

    private void awaitAnswer() throws InterruptedException {
        List<String> said = new ArrayList<>();
        for (String line = lines.take(); !line.equals(PASSED); line = lines.take()) {
            if (line.equals(FAILED) || line.equals(END_OF_OUTPUT)) {
                throw new AssertionError(line + "; the logs are in " + logs + "\n" + String.join("\n", said));
            }
            System.out.println(line);
            said.add(line);
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (process != null) {
            end();
        }
    }

    private void end() {
        process.toHandle().destroyForcibly(); // the process's own method would close its output before it is read
        process.onExit().join();
        process = null;
    }

    /** Takes the name of the class and the folder for logs. Ends with its input, so it does not outlive the process of the tests. */
    public static void main(String[] args) throws IOException {
        PrintStream answers = System.out;
        System.setOut(System.err); // where the clients log
        BufferedReader names = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        try {
            NetworkTestBase tests = Class.forName(args[0])
                    .asSubclass(NetworkTestBase.class)
                    .getDeclaredConstructor()
                    .newInstance();
            tests.start(Path.of(args[1]), answers);
            for (String name = names.readLine(); name != null; name = names.readLine()) {
                String[] parts = name.split("#", 2);
                tests.run(Class.forName(parts[0]).getDeclaredMethod(parts[1]));
                answers.println(PASSED);
            }
        } catch (Exception | AssertionError e) {
            (e instanceof InvocationTargetException ? e.getCause() : e).printStackTrace(answers);
            answers.println(FAILED);
        }
        System.exit(0);
    }
}

package io.minikafka.doubles;

import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;

/**
 * A broker as a process of its own, with the smallest heap that it is made for. It runs from the test's class path, so
 * that no build step has to come first. Closing it leaves no process behind, and fails if an assertion of the broker has failed.
 */
public final class BrokerProcess implements AutoCloseable {
    /** What the log says of a response with an error that is not in the table of its API. No test may cause one. */
    public static final String UNHANDLED_ERROR = "an error that Kafka's clients do not handle";

    static final String MAIN = "io.minikafka.broker.Main";

    private static final Duration DEADLINE = Duration.ofMinutes(2);

    /** The one line on standard output. */
    private static final Pattern READY =
            Pattern.compile("mini-kafka ready: broker (?<id>\\d+) at (?<host>[0-9.]+):(?<port>\\d+),"
                    + " cluster (?<cluster>[A-Za-z0-9_-]{22}), data in (?<data>.+), (?<ms>\\d+) ms(?:; .*)?");

    private final JavaProcess process;
    private final List<String> out = new CopyOnWriteArrayList<>();
    private final Path err;

    private BrokerProcess(List<String> wrapper, List<String> words, Path folder) throws IOException {
        err = Files.createTempFile(folder, "broker", ".err");
        process = JavaProcess.start(wrapper, words, err, out::add);
    }

    /** Starts broker 1 on {@code data} and a free port, unless the words say otherwise, and waits until it is ready. */
    public static BrokerProcess start(Path data, String... words) throws IOException {
        return start(classPathAndMain(), data, words);
    }

    public static BrokerProcess start(List<String> program, Path data, String... words) throws IOException {
        List<String> all = new ArrayList<>(List.of("--data-dir", data.toString()));
        all.addAll(Arrays.asList(words));
        for (String[] flag : new String[][] {{"--broker-id", "1"}, {"--port", "0"}}) {
            if (!all.contains(flag[0])) {
                all.addAll(Arrays.asList(flag));
            }
        }
        BrokerProcess broker = launch(List.of(), program, data.getParent(), all);
        try {
            broker.awaitReady();
            return broker;
        } catch (Throwable t) {
            broker.close();
            throw t;
        }
    }

    /** Starts the program with these words and waits for nothing. What it complains of goes to a file in {@code folder}. */
    public static BrokerProcess launch(Path folder, String... words) throws IOException {
        return launch(List.of(), classPathAndMain(), folder, Arrays.asList(words));
    }

    /** What {@code java} needs to run a broker from this class path. */
    public static List<String> classPathAndMain() {
        List<String> words = new ArrayList<>(ClassArchive.OPTIONS);
        words.addAll(List.of("-cp", classPath(), MAIN));
        return words;
    }

    /** The same, with the native TLS that the build of the integration tests has put into {@code target/tcnative}. */
    public static List<String> withNativeTls() {
        List<String> words = classPathAndMain();
        words.set(words.indexOf("-cp") + 1, classPath() + File.pathSeparator + "target/tcnative/*");
        return words;
    }

    /** The class path of this process without the tests. */
    static String classPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.endsWith("test-classes") && new File(entry).exists())
                .collect(Collectors.joining(File.pathSeparator));
    }

    /**
     * Starts a broker.
     *
     * @param wrapper the program that runs the broker and becomes it, as {@code ip netns exec} does; none if empty
     */
    public static BrokerProcess launch(List<String> wrapper, List<String> program, Path folder, List<String> words)
            throws IOException {
        List<String> all = new ArrayList<>(JavaProcess.FATAL_ASSERTIONS);
        all.addAll(program);
        all.addAll(words);
        return new BrokerProcess(wrapper, all, folder);
    }

    /** Waits until it has said that it is ready. */
    public void awaitReady() {
        try {
            await().atMost(DEADLINE).pollInterval(Duration.ofMillis(5)).until(() -> {
                if (!process.isAlive()) {
                    throw new AssertionError("ended with " + process.awaitEnd() + ": " + err());
                }
                return !out.isEmpty();
            });
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("not ready after " + DEADLINE + ": " + err(), e);
        }
    }

    /** What it said when it was ready, by names. */
    public Matcher ready() {
        Matcher line = READY.matcher(out().strip());
        if (!line.matches()) {
            throw new AssertionError("not the ready line: " + out());
        }
        return line;
    }

    public InetSocketAddress address() {
        Matcher line = ready();
        return new InetSocketAddress(line.group("host"), Integer.parseInt(line.group("port")));
    }

    public RawClient connect() throws IOException {
        return new RawClient(address());
    }

    public long pid() {
        return process.pid();
    }

    public String out() {
        return out.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    public String err() {
        try {
            return new String(Files.readAllBytes(err), StandardCharsets.UTF_8); // a kill may have cut a character
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for the process to end by itself. */
    public int awaitEnd() {
        return process.awaitEnd();
    }

    /** Gives it so much time. */
    public void letRun(Duration time) throws InterruptedException {
        process.letRun(time);
    }

    /** SIGTERM; returns the exit status, which is 143 where the signal was heeded. */
    public int terminate() {
        return process.terminate();
    }

    /** SIGKILL. */
    public void kill() {
        process.kill();
    }

    /** SIGSTOP. */
    public void pause() {
        process.pause();
    }

    /** SIGCONT. */
    public void resume() {
        process.resume();
    }

    @Override
    public void close() {
        process.close();
        if (Files.exists(err)) {
            err().lines()
                    .filter(line -> line.contains(UNHANDLED_ERROR))
                    .findFirst()
                    .ifPresent(line -> {
                        throw new AssertionError(line);
                    });
        }
    }
}

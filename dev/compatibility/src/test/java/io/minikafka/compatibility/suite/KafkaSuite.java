package io.minikafka.compatibility.suite;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.utils.Utils;

/**
 * Runs Apache Kafka's own tests on a {@link Subject}, and fails unless they meet the {@link Expectations}. The tests mostly wait, so
 * several processes run them side by side.
 *
 * <p>The arguments are the directory for the logs, and the tests: {@code all}, {@code quick}, or classes and methods with commas
 * between them. The system property {@code processes} sets the number of processes, and {@code subject} the subject.
 */
public final class KafkaSuite {
    /** Kafka gives most tests a minute, but cannot end one that ignores the interrupt. */
    private static final int MINUTES_PER_METHOD = 3;

    private KafkaSuite() {}

    public static void main(String[] args) throws IOException, InterruptedException, ExecutionException {
        Path logs = Files.createDirectories(Path.of(args[0]));
        Expectations expected = Expectations.load();
        Map<TestId, String> all = Catalog.methods();
        List<TestId> chosen = choose(args[1], all.keySet());
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroy)));

        String classPath =
                PreviousTests.link(logs.resolve("linked")) + File.pathSeparator + System.getProperty("java.class.path");
        int count = Math.min(
                chosen.size(),
                Integer.getInteger("processes", Runtime.getRuntime().availableProcessors()));
        List<Callable<List<Outcome>>> jobs = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            String name = "process-" + (number + 1);
            List<String> batch = IntStream.iterate(number, i -> i < chosen.size(), i -> i + count)
                    .mapToObj(i -> all.get(chosen.get(i)))
                    .toList();
            jobs.add(() -> run(logs, name, classPath, batch));
        }
        ExecutorService processes = Executors.newCachedThreadPool();
        List<Outcome> outcomes = new ArrayList<>();
        try {
            for (Future<List<Outcome>> job : processes.invokeAll(jobs)) {
                outcomes.addAll(job.get());
            }
        } finally {
            processes.shutdown();
        }

        Verdict verdict = Verdict.of(expected, all.keySet(), chosen, outcomes);
        verdict.problems().forEach(System.out::println);
        System.out.println("Apache Kafka's tests of our " + Subject.CURRENT + ": " + verdict.counts()
                + ". The logs are in " + logs);
        System.exit(verdict.problems().isEmpty() ? 0 : 1);
    }

    private static List<TestId> choose(String choice, Collection<TestId> all) {
        if (choice.equals("all")) {
            return List.copyOf(all);
        }
        List<String> names =
                choice.equals("quick") ? Expectations.lines(Subject.CURRENT.quickFile) : List.of(choice.split(",", -1));
        List<TestId> wanted = names.stream().map(TestId::parse).toList();
        for (TestId tests : wanted) {
            if (all.stream().noneMatch(tests::includes)) {
                throw new IllegalArgumentException(tests + " is no class or method of the suite");
            }
        }
        return all.stream()
                .filter(method -> wanted.stream().anyMatch(tests -> tests.includes(method)))
                .toList();
    }

    private static List<Outcome> run(Path logs, String name, String classPath, List<String> methods)
            throws IOException, InterruptedException {
        Path outcomes = Files.writeString(logs.resolve(name + ".txt"), "");
        Path temporary = Files.createTempDirectory("kafka-tests-");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-ea",
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + temporary,
                "-Dsubject=" + Subject.CURRENT,
                "-cp",
                classPath,
                Batch.class.getName(),
                outcomes.toString()));
        command.addAll(methods);
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(logs.resolve(name + ".log").toFile())
                .start();
        try {
            boolean hasEnded = process.waitFor((long) MINUTES_PER_METHOD * methods.size(), TimeUnit.MINUTES);
            if (!hasEnded || process.exitValue() != 0) {
                throw new IllegalStateException(name + " did not run to its end; see its log in " + logs);
            }
        } finally {
            process.destroyForcibly().waitFor();
            Utils.delete(temporary.toFile());
        }
        return Files.readAllLines(outcomes).stream().map(Outcome::parse).toList();
    }
}

package io.minikafka.compatibility.suite;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.minikafka.compatibility.suite.Outcome.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.slf4j.LoggerFactory;

/** One process of {@link KafkaSuite}. Its arguments are the file for the outcomes, and the methods to run. */
public final class Batch implements TestExecutionListener {
    private static final int MAX_DETAIL = 600;

    private final Path outcomes;

    private Batch(Path outcomes) {
        this.outcomes = outcomes;
    }

    public static void main(String[] args) throws ReflectiveOperationException {
        if (Subject.CURRENT == Subject.CLIENTS) {
            Replacements.replaceClients();
        }
        if (Stream.of(args).anyMatch(method -> method.startsWith("kafka.api."))) {
            Replacements.replaceHarness();
        }
        ((Logger) LoggerFactory.getLogger("org.apache.kafka")).setLevel(Level.WARN);
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(Stream.of(args)
                                        .skip(1)
                                        .map(DiscoverySelectors::selectMethod)
                                        .toList())
                                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                                .configurationParameter(
                                        "junit.jupiter.extensions.autodetection.include",
                                        Batch.class.getPackageName() + ".*")
                                .configurationParameter("junit.jupiter.execution.timeout.default", "3m")
                                .build(),
                        new Batch(Path.of(args[0])));
        System.exit(0); // a test that fails may leave its clients open
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.isTest()) {
            System.out.println(Instant.now() + " STARTED " + idOf(test));
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        if (!reason.equals(SubjectExtension.REPETITION)) {
            write(test, Result.SKIPPED, reason);
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        result.getThrowable().ifPresent(failure -> failure.printStackTrace(System.out));
        String detail = result.getThrowable().map(Throwable::toString).orElse("");
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            write(test, Result.FAILED, detail);
        } else if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            write(test, Result.SKIPPED, detail);
        } else if (test.isTest()) {
            write(test, Result.PASSED, detail);
        }
    }

    private void write(TestIdentifier test, Result result, String detail) {
        if (!(test.getSource().orElse(null) instanceof MethodSource)) {
            return; // the methods of a class that has failed as a whole are reported as not run
        }
        String line = detail.substring(0, Math.min(detail.length(), MAX_DETAIL)).replaceAll("\\R", " ");
        Outcome outcome = new Outcome(idOf(test), result, line);
        System.out.println(Instant.now() + " " + outcome);
        try {
            Files.writeString(outcomes, outcome + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static TestId idOf(TestIdentifier test) {
        MethodSource source = (MethodSource) test.getSource().orElseThrow();
        int invocation = TestId.invocationOf(test.getUniqueIdObject());
        return new TestId(source.getJavaClass().getSimpleName(), source.getMethodName(), invocation);
    }
}

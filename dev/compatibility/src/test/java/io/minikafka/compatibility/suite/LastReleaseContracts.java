package io.minikafka.compatibility.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectIteration;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Compiles the contract tests of the last release against its jars, and runs them with today's clients and broker. This finds changes of
 * behaviour, which the comparison of signatures cannot. {@code release-expected.txt} must give the reason for each failure.
 *
 * <p>Its name keeps it out of other runs: {@code .ci/run release} selects it, and passes the directory of {@code .ci/build-release}.
 */
final class LastReleaseContracts {
    private static final String PACKAGE = "io.minikafka.compatibility.";
    private static final String EXPECTED = "release-expected.txt";
    /** The position of our clients among the parameters of {@code ClientContract}. */
    private static final int NATIVE = 1;

    @Test
    @Timeout(900)
    void eachDifferenceHasAListedReason(@TempDir Path classes) throws Exception {
        String directory = System.getProperty("minikafka.lastRelease", "");
        assertThat(directory).as("minikafka.lastRelease").isNotEmpty();
        Path release = Path.of(directory);
        Expectations expected = Expectations.parse(Expectations.lines(EXPECTED));

        compile(release, classes);
        List<Outcome> outcomes = run(release, classes);

        System.out.println("The last release has " + outcomes.size() + " contract tests.");
        assertThat(outcomes).anyMatch(outcome -> outcome.result() == Outcome.Result.PASSED);
        assertThat(outcomes)
                .filteredOn(outcome -> !expected.of(outcome.test())
                        .map(entry -> entry.explains(outcome))
                        .orElse(outcome.result() == Outcome.Result.PASSED))
                .as("results that " + EXPECTED + " does not explain")
                .isEmpty();
        assertThat(expected.entries())
                .as("the entries of " + EXPECTED + " name tests of the last release")
                .allMatch(entry ->
                        outcomes.stream().anyMatch(outcome -> entry.tests().includes(outcome.test())));
    }

    private static void compile(Path release, Path classes) throws IOException {
        Stream<String> libraries = Stream.of(
                        System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> Path.of(entry).getFileName().toString().matches("(?!mini-kafka).*\\.jar"));
        String classPath = Stream.concat(files(release, ".jar").stream().map(Path::toString), libraries)
                .collect(Collectors.joining(File.pathSeparator));
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", classPath, "-d", classes.toString()));
        files(release, ".java").forEach(source -> arguments.add(source.toString()));
        ByteArrayOutputStream output = new ByteArrayOutputStream();

        int status = ToolProvider.getSystemJavaCompiler().run(null, output, output, arguments.toArray(String[]::new));

        assertThat(status).as(output.toString(StandardCharsets.UTF_8)).isZero();
    }

    private static List<Outcome> run(Path release, Path classes) throws IOException, ClassNotFoundException {
        ClassLoader today = Thread.currentThread().getContextClassLoader();
        Results results = new Results();
        try (URLClassLoader released =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, new WithoutTests(today))) {
            Thread.currentThread().setContextClassLoader(released);
            LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request();
            for (Path source : files(release, "Test.java")) {
                String name = source.getFileName().toString().replace(".java", "");
                request.selectors(
                        selectIteration(selectClass(released.loadClass(PACKAGE + "contracts." + name)), NATIVE));
            }
            LauncherFactory.create().execute(request.build(), results);
        } finally {
            Thread.currentThread().setContextClassLoader(today);
        }
        return results.outcomes;
    }

    private static List<Path> files(Path directory, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    /** Today's classes, except for today's version of the tests and their adapters. */
    private static final class WithoutTests extends ClassLoader {
        WithoutTests(ClassLoader today) {
            super(today);
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith(PACKAGE + "contracts.") || name.startsWith(PACKAGE + "adapters.")) {
                throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
        }
    }

    /** A failure outside a test, such as in the start of the broker, gets the display name of its container. */
    private static final class Results implements TestExecutionListener {
        final List<Outcome> outcomes = new ArrayList<>();

        @Override
        public void executionFinished(TestIdentifier finished, TestExecutionResult result) {
            boolean passed = result.getStatus() == TestExecutionResult.Status.SUCCESSFUL;
            if (finished.isTest() || !passed) {
                TestId test = finished.getSource().orElse(null) instanceof MethodSource method
                        ? new TestId(method.getJavaClass().getSimpleName(), method.getMethodName(), 0)
                        : new TestId(finished.getDisplayName(), "", 0);
                String detail = result.getThrowable().map(Throwable::toString).orElse("");
                outcomes.add(new Outcome(
                        test, passed ? Outcome.Result.PASSED : Outcome.Result.FAILED, detail.replaceAll("\\s+", " ")));
            }
        }
    }
}

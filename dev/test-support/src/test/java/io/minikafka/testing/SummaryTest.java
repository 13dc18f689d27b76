package io.minikafka.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SummaryTest {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @TempDir
    Path results;

    @Test
    void itShowsTheTimeOfEachSuiteAndTheTwentySlowestClasses() throws IOException {
        suite("lint", "passed", 65);
        suite("quick", "passed", 120);
        for (int seconds = 1; seconds <= 21; seconds++) {
            report("quick", "a.Of" + seconds + "Test", seconds, "<testcase/><testcase><skipped/></testcase>");
        }

        assertThat(passes()).isTrue();

        assertThat(output.toString(UTF_8))
                .containsSubsequence(
                        "0:21  quick       a.Of21Test", "a.Of2Test", "1:05  lint", "2:00  quick", "3:05  total")
                .contains("21 passed, 0 failed, 21 skipped")
                .doesNotContain("quick       a.Of1Test", ".ci/run");
    }

    @Test
    void eachFailedClassGetsACommandAlthoughMavenHasSucceeded() throws IOException {
        suite("soak", "passed", 1);
        report("soak", "a.WrongTest", 1, "<testcase><failure/></testcase>");
        report("soak", "a.OuterTest$Inner", 1, "<testcase><error/></testcase>");
        report("soak", "a.TruncatedTest", 1, "<testcase");
        report("soak", "a.GoodTest", 1, "<testcase><system-out><![CDATA[<failure/>]]></system-out></testcase>");

        assertThat(passes()).isFalse();

        assertThat(output.toString(UTF_8).lines().filter(line -> line.contains(".ci/run")))
                .containsExactly(
                        "  .ci/run --seed 7 soak --test a.OuterTest",
                        "  .ci/run --seed 7 soak --test a.TruncatedTest",
                        "  .ci/run --seed 7 soak --test a.WrongTest");
    }

    @Test
    void aFailureIsShownWithItsPlaceAndTheStartOfItsMessage() throws IOException {
        suite("quick", "tests-failed", 1);
        report("quick", "a.WrongTest", 1, """
                <testcase><error type='b.Refusal' message='&#10;not&#10;  now %s'>b.Refusal
                    at b.Client.call(Client.java:3)
                    at a.WrongTest.calls(WrongTest.java:7)
                </error></testcase>""".formatted("x".repeat(1000)));

        assertThat(passes()).isFalse();

        assertThat(output.toString(UTF_8).lines())
                .contains("  at a.WrongTest.calls(WrongTest.java:7): b.Refusal: not now " + "x".repeat(292));
    }

    @Test
    void aSuiteThatFailsOutsideItsTestsIsRepeatedWhole() throws IOException {
        suite("demo", "failed", 1);

        assertThat(passes()).isFalse();

        assertThat(output.toString(UTF_8).lines()).contains("    0:01  demo        FAILED", "  .ci/run --seed 7 demo");
    }

    @Test
    void aSuiteThatSkipsAllItsTestsFails() throws IOException {
        suite("container", "passed", 1);
        report("container", "a.ImageTest", 1, "<testcase><skipped/></testcase>");

        assertThat(passes()).isFalse();

        assertThat(output.toString(UTF_8)).contains("a.ImageTest (1 in container)");
    }

    @Test
    void aFailedTestDoesNotHideAFailedBuild() throws IOException {
        suite("standard", "failed", 1);
        report("standard", "a.WrongTest", 1, "<testcase><failure/></testcase>");

        assertThat(passes()).isFalse();

        assertThat(output.toString(UTF_8).lines())
                .contains("  .ci/run --seed 7 standard --test a.WrongTest", "  .ci/run --seed 7 standard");
    }

    private boolean passes() throws IOException {
        return Summary.print(results, new PrintStream(output, true, UTF_8));
    }

    private void suite(String name, String result, int seconds) throws IOException {
        Files.createDirectories(results.resolve(name));
        String line = "%s\t%s\t%d\t.ci/run --seed 7 %s\n".formatted(name, result, seconds, name);
        Files.writeString(results.resolve("suites.tsv"), line, CREATE, APPEND);
    }

    private void report(String suite, String name, int seconds, String cases) throws IOException {
        Files.writeString(
                results.resolve(suite).resolve("TEST-" + name + ".xml"),
                "<testsuite time='%d.0'>%s</testsuite>".formatted(seconds, cases));
    }
}

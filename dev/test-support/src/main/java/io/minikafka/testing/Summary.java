package io.minikafka.testing;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/**
 * Prints the end of {@code .ci/run}: the time of each suite, the slowest classes, the failures, and commands that repeat them. It runs
 * from this source file, so that it also works after a failed build, and therefore uses only the JDK.
 *
 * <p>The argument is a directory with the file {@code suites.tsv}, and a subdirectory of Surefire's reports for each suite. A line of
 * that file has a suite's name, its result, its seconds, and the command that repeats it. The result is "passed", "tests-failed",
 * or "failed" if the build itself has failed.
 */
public final class Summary {
    private static final int SLOWEST_CLASSES = 20;
    private static final int SHOWN_FAILURES = 10;
    private static final int MAX_MESSAGE_CHARS = 300;

    private record TestClass(
            String suite, String name, double seconds, int passed, List<String> failures, int skipped) {
        int failed() {
            return failures.size();
        }
    }

    private record Suite(String name, String result, long seconds, String command, List<TestClass> classes) {
        /** One command for each failed class, and one for the whole suite if it failed outside a test or skipped all its tests. */
        List<String> repeats() {
            List<String> ofClasses = classes.stream()
                    .filter(test -> test.failed() > 0)
                    .map(test -> command + " --test " + test.name())
                    .distinct()
                    .toList();
            boolean nonePassed = !classes.isEmpty() && sum(classes, TestClass::passed) == 0;
            boolean whole = ofClasses.isEmpty() ? !result.equals("passed") || nonePassed : result.equals("failed");
            return whole ? Stream.concat(ofClasses.stream(), Stream.of(command)).toList() : ofClasses;
        }
    }

    private Summary() {}

    public static void main(String[] args) throws IOException {
        System.exit(print(Path.of(args[0]), System.out) ? 0 : 1);
    }

    /** Returns whether every suite has passed. */
    static boolean print(Path results, PrintStream out) throws IOException {
        List<Suite> suites = new ArrayList<>();
        for (String line : Files.readAllLines(results.resolve("suites.tsv"))) {
            suites.add(readSuite(results, line.split("\t", -1)));
        }
        List<TestClass> classes =
                suites.stream().flatMap(suite -> suite.classes().stream()).toList();
        List<String> repeats =
                suites.stream().flatMap(suite -> suite.repeats().stream()).toList();

        printSection(
                out,
                "Classes with skipped tests:",
                classes.stream()
                        .filter(test -> test.skipped() > 0)
                        .map(test -> test.name() + " (" + test.skipped() + " in " + test.suite() + ")")
                        .toList());
        printSection(
                out,
                "The slowest classes (minutes:seconds):",
                classes.stream()
                        .sorted(Comparator.comparingDouble(TestClass::seconds).reversed())
                        .limit(SLOWEST_CLASSES)
                        .map(test -> row(Math.round(test.seconds()), test.suite(), test.name()))
                        .toList());
        printSection(
                out,
                "The suites (minutes:seconds):",
                suites.stream()
                        .map(suite -> row(
                                suite.seconds(), suite.name(), suite.repeats().isEmpty() ? "passed" : "FAILED"))
                        .toList());
        out.println("  "
                + row(
                        suites.stream().mapToLong(Suite::seconds).sum(),
                        "total",
                        repeats.isEmpty() ? "passed" : "FAILED"));
        printSection(
                out,
                "The first failures:",
                classes.stream()
                        .flatMap(test -> test.failures().stream())
                        .limit(SHOWN_FAILURES)
                        .toList());
        printSection(out, "The logs are in " + results + ". These commands repeat the failures:", repeats);
        if (!classes.isEmpty()) {
            out.printf(
                    "%nTests: %d passed, %d failed, %d skipped%n",
                    sum(classes, TestClass::passed), sum(classes, TestClass::failed), sum(classes, TestClass::skipped));
        }
        return repeats.isEmpty();
    }

    private static Suite readSuite(Path results, String[] fields) throws IOException {
        List<TestClass> classes = new ArrayList<>();
        try (Stream<Path> files = Files.walk(results.resolve(fields[0]))) {
            for (Path file : files.sorted().toList()) {
                if (file.getFileName().toString().matches("TEST-.*\\.xml")) {
                    classes.add(readClass(fields[0], file));
                }
            }
        }
        return new Suite(fields[0], fields[1], Long.parseLong(fields[2]), fields[3], classes);
    }

    private static TestClass readClass(String suite, Path file) throws IOException {
        String name = file.getFileName().toString().replaceAll("^TEST-|(\\$.*)?\\.xml$", "");
        Element report;
        try {
            report = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile())
                    .getDocumentElement();
        } catch (SAXException e) {
            return new TestClass(suite, name, 0, 0, List.of(name + ": its report is truncated"), 0);
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException(e);
        }
        List<String> failures = Stream.of("failure", "error")
                .map(report::getElementsByTagName)
                .flatMap(nodes -> IntStream.range(0, nodes.getLength()).mapToObj(nodes::item))
                .map(failure -> describe(name, (Element) failure))
                .toList();
        int skipped = count(report, "skipped");
        int passed = count(report, "testcase") - failures.size() - skipped;
        return new TestClass(suite, name, Double.parseDouble(report.getAttribute("time")), passed, failures, skipped);
    }

    /** One line with the place in the test class and the exception, for readers who have only the end of the output. */
    private static String describe(String className, Element failure) {
        String place = failure.getTextContent()
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("at " + className))
                .findFirst()
                .orElse("in " + className);
        String message = failure.getAttribute("message").strip().replaceAll("[\\s\\p{Cc}]+", " ");
        return place + ": " + failure.getAttribute("type") + ": "
                + message.substring(0, Math.min(message.length(), MAX_MESSAGE_CHARS));
    }

    private static int count(Element report, String tag) {
        return report.getElementsByTagName(tag).getLength();
    }

    private static int sum(List<TestClass> classes, ToIntFunction<TestClass> count) {
        return classes.stream().mapToInt(count).sum();
    }

    private static String row(long seconds, String suite, String text) {
        return "%3d:%02d  %-10s  %s".formatted(seconds / 60, seconds % 60, suite, text);
    }

    private static void printSection(PrintStream out, String title, List<String> lines) {
        if (!lines.isEmpty()) {
            out.printf("%n%s%n", title);
            lines.forEach(line -> out.println("  " + line));
        }
    }
}

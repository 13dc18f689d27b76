package io.minikafka.benchmarks.report;

import io.minikafka.benchmarks.result.Measurement;
import io.minikafka.benchmarks.result.Results;
import io.minikafka.benchmarks.result.Spread;
import io.minikafka.benchmarks.scenario.Benchmark;
import io.minikafka.benchmarks.scenario.Benchmarks;
import io.minikafka.benchmarks.system.BrokerSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/** Writes {@code docs/reference/benchmarks.md}. It contains measured values only; {@link Verdicts} has the goals. */
public final class Report {
    /** Among the facts about the machine, this name has the commit. */
    static final String OURS = "Mini Kafka";

    private final Map<String, Results.Entry> entries;
    private final Results.Entry run;
    private final List<Benchmark> measured;
    private final Properties sections;
    private final Page page = new Page();

    private Report(Results results) throws IOException {
        entries = results.entries();
        run = results.first().orElseThrow();
        measured = Benchmarks.all().stream()
                .filter(benchmark -> entries.containsKey(benchmark.name()))
                .toList();
        sections = Page.properties("sections.properties");
    }

    /** Writes the page, the charts and the table of the README. There must be a result. */
    public static void write(Path docs, Results results) throws IOException {
        Report report = new Report(results);
        report.head();
        report.page.line("## Results\n");
        report.notMeasured();
        report.measured.forEach(report::section);
        report.charts(Charts.write(docs.resolve("images"), results, report.measured));
        report.page.write(docs.resolve("reference/benchmarks.md"));
        ReadmeFigures.write(docs.resolveSibling("README.md"), results);
    }

    private void head() throws IOException {
        List<String> absent = systemsWithoutResults();
        List<List<String>> facts = run.machine().entrySet().stream()
                .filter(fact -> !fact.getKey().equals(OURS) && !absent.contains(fact.getKey()))
                .map(fact -> List.of(fact.getKey(), fact.getValue()))
                .toList();
        page.line(Page.resource("head.md")
                .replace("{run}", dateAndRuns(run))
                .replace("{machine}", Page.table(List.of("component", "used"), facts)));
        Benchmarks.systems().stream()
                .filter(system -> !absent.contains(system.name()))
                .forEach(system -> page.line("- **" + system.name() + "**: " + system.described() + "."));
        page.line("");
    }

    private List<String> systemsWithoutResults() {
        return Benchmarks.systems().stream()
                .map(BrokerSystem::name)
                .filter(name -> !name.equals(OURS))
                .filter(name -> entries.values().stream()
                        .noneMatch(entry -> peers(entry).contains(name)))
                .toList();
    }

    private static List<String> peers(Results.Entry entry) {
        return entry.measurements().stream()
                .flatMap(measurement -> measurement.peers().keySet().stream())
                .distinct()
                .toList();
    }

    private static String dateAndRuns(Results.Entry entry) {
        return "on " + entry.measuredAt() + ", in " + entry.runs() + " runs of " + entry.seconds() + " s";
    }

    private String differences(Results.Entry entry) {
        return entry.machine().entrySet().stream()
                .filter(fact -> !fact.getValue().equals(run.machine().get(fact.getKey())))
                .map(fact -> fact.getKey().equals(OURS)
                        ? ", with a different build of Mini Kafka"
                        : ", with " + fact.getKey() + " " + fact.getValue())
                .collect(Collectors.joining());
    }

    private void section(Benchmark benchmark) {
        String name = benchmark.name();
        Results.Entry entry = entries.get(name);
        String what = benchmark.what();
        String summary = what.substring(0, 1).toUpperCase(Locale.ROOT) + what.substring(1) + ".";
        page.line("### " + sections.getProperty(name + ".title", name) + "\n");
        page.paragraph(sections.getProperty(name + ".method", summary));
        if (!entry.hasConditionsOf(run)) {
            page.paragraph("These figures were measured " + dateAndRuns(entry) + differences(entry) + ".");
        }
        List<String> peers = peers(entry);
        List<String> titles = new ArrayList<>(List.of("`" + name + "`", OURS));
        titles.addAll(peers);
        if (!peers.isEmpty()) {
            titles.add("factor");
        }
        List<List<String>> rows = entry.measurements().stream()
                .map(measurement -> cells(measurement, peers))
                .toList();
        page.line(Page.table(titles, rows));
    }

    private static List<String> cells(Measurement measurement, List<String> peers) {
        List<String> cells = new ArrayList<>();
        cells.add(Page.label(measurement.metric()));
        cells.add(Numbers.of(Spread.of(measurement.ours()).median()));
        peers.forEach(peer -> cells.add(Numbers.of(
                Spread.of(measurement.peers().getOrDefault(peer, List.of())).median())));
        if (!peers.isEmpty()) {
            cells.add(factor(measurement.factor()));
        }
        return cells;
    }

    static String factor(double factor) {
        return Double.isNaN(factor) ? "" : Numbers.of(factor) + " x";
    }

    private void notMeasured() {
        List<String> absent = systemsWithoutResults();
        if (!absent.isEmpty()) {
            page.paragraph("The results include no comparison with " + String.join(" or ", absent) + ".");
        }
        String names = Benchmarks.set().stream()
                .map(Benchmark::name)
                .filter(name -> !entries.containsKey(name))
                .collect(Collectors.joining(", "));
        if (!names.isEmpty()) {
            page.paragraph("These benchmarks of the standard set were not measured: " + names + ".");
        }
    }

    private void charts(Map<String, String> charts) {
        page.line("## Charts\n");
        charts.forEach((file, title) -> page.line("![" + title + "](../images/" + file + ")\n"));
    }
}

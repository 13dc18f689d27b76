package io.minikafka.benchmarks.report;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Measurement;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.result.Results;
import io.minikafka.benchmarks.result.Spread;
import io.minikafka.benchmarks.scenario.Benchmark;
import io.minikafka.benchmarks.scenario.Benchmarks;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/** Writes {@code docs/reference/benchmarks.md}. It contains measured values only, and says which goals were not reached. */
public final class Report {
    private final Map<String, Results.Entry> entries;
    private final Results.Entry run;
    private final List<Benchmark> measured;
    private final StringBuilder text = new StringBuilder();

    private Report(Results results) {
        entries = results.entries();
        run = results.first().orElseThrow();
        measured = Benchmarks.all().stream()
                .filter(benchmark -> entries.containsKey(benchmark.name()))
                .toList();
    }

    /** Writes the page, its charts and the table of the README. There must be a result. */
    public static void write(Path docs, Results results) throws IOException {
        Report report = new Report(results);
        report.head();
        report.line("## Results\n");
        report.measured.forEach(report::section);
        report.notMeasured();
        report.charts(Charts.write(docs.resolve("images"), results, report.measured));
        report.limits();
        Files.writeString(docs.resolve("benchmarks.md"), report.text);
        ReadmeFigures.write(docs.resolveSibling("README.md"), results);
    }

    private void line(String line) {
        text.append(line).append('\n');
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = Report.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void head() throws IOException {
        line(resource("head.md").replace("{run}", conditions(run, Map.of())));
        Benchmarks.systems().forEach(system -> line("- **" + system.name() + "**: " + system.described() + "."));
        line("");
    }

    /** Leaves out the facts that are known already. */
    private static String conditions(Results.Entry entry, Map<String, String> known) {
        return entry.machine().entrySet().stream()
                        .filter(fact -> !fact.getValue().equals(known.get(fact.getKey())))
                        .map(fact -> fact.getKey() + " " + fact.getValue() + "; ")
                        .collect(Collectors.joining())
                + entry.runs() + " counted runs of " + entry.seconds() + " s; measured on " + entry.measuredAt();
    }

    private void section(Benchmark benchmark) {
        Results.Entry entry = entries.get(benchmark.name());
        String what = benchmark.what();
        line("### " + benchmark.name() + "\n");
        line(what.substring(0, 1).toUpperCase(Locale.ROOT) + what.substring(1) + ".\n");
        if (!entry.hasConditionsOf(run)) {
            line("**Added after the run above:** " + conditions(entry, run.machine()) + ".\n");
        }
        List<String> peers = entry.measurements().stream()
                .flatMap(measurement -> measurement.peers().keySet().stream())
                .distinct()
                .toList();
        List<String> titles = new ArrayList<>(List.of("figure", "Mini Kafka"));
        titles.addAll(peers);
        titles.addAll(peers.isEmpty() ? List.of("goal") : List.of("factor", "goal"));
        row(titles);
        line("|---".repeat(titles.size()) + "|");
        entry.measurements().forEach(measurement -> row(cells(measurement, peers)));
        line("");
    }

    private void row(List<String> cells) {
        line("| " + String.join(" | ", cells) + " |");
    }

    private static List<String> cells(Measurement measurement, List<String> peers) {
        Metric metric = measurement.metric();
        String unit = metric.unit().equals("s/M") ? "seconds for a million records" : metric.unit();
        List<String> cells = new ArrayList<>();
        cells.add(metric.name().equals(unit) ? unit : metric.name() + ", " + unit);
        cells.add(Numbers.of(Spread.of(measurement.ours())));
        peers.forEach(peer -> cells.add(Numbers.of(Spread.of(measurement.peers().getOrDefault(peer, List.of())))));
        if (!peers.isEmpty()) {
            cells.add(Double.isNaN(measurement.factor()) ? "" : Numbers.of(measurement.factor()) + " x");
        }
        cells.add(goal(measurement));
        return cells;
    }

    private static String goal(Measurement measurement) {
        Goal goal = measurement.metric().goal();
        if (goal.none()) {
            return "";
        }
        String bound = measurement.metric().better() == Metric.Better.HIGHER ? "at least " : "at most ";
        String wanted = goal.factor() > 0 ? Numbers.of(goal.factor()) + " x" : bound + Numbers.of(goal.limit());
        return wanted + (measurement.reached() ? ": reached" : ": **not reached**");
    }

    private void notMeasured() {
        String names = Benchmarks.set().stream()
                .map(Benchmark::name)
                .filter(name -> !entries.containsKey(name))
                .collect(Collectors.joining(", "));
        if (!names.isEmpty()) {
            line("**Not measured in this run:** " + names + ".\n");
        }
    }

    private void charts(Map<String, String> charts) {
        line("## Charts\n");
        charts.forEach((file, title) -> line("![" + title + "](images/" + file + ")\n"));
    }

    private void limits() throws IOException {
        Properties limits = new Properties();
        limits.load(new StringReader(resource("limits.properties")));
        line("## What limits us\n");
        for (Benchmark benchmark : measured) {
            String limit = limits.getProperty(benchmark.name());
            if (limit != null) {
                line("- **" + benchmark.name() + "**: " + limit);
            }
        }
    }
}

package io.minikafka.benchmarks.report;

import io.minikafka.benchmarks.result.Measurement;
import io.minikafka.benchmarks.result.Results;
import io.minikafka.benchmarks.scenario.Benchmark;
import io.minikafka.benchmarks.scenario.Benchmarks;
import io.minikafka.benchmarks.system.BrokerSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes {@code docs/reference/benchmarks.md}. It contains measured values only; {@link Verdicts} has the goals. */
public final class Report {
    private static final Pattern TITLE = Pattern.compile("(?m)^(\\S+)\\.title = ");

    private final Map<String, Results.Entry> entries;
    private final Results.Entry run;
    private final Properties sections;
    private final Page page = new Page();
    private String title = ""; // of the last section

    private Report(Results results) throws IOException {
        entries = results.entries();
        run = results.first().orElseThrow();
        sections = Page.properties("sections.properties");
    }

    /** Writes the page, its chart and the table of the README. There must be a result. */
    public static void write(Path docs, Results results) throws IOException {
        Report report = new Report(results);
        report.page.line(Page.resource("head.md"));
        report.notMeasured();
        report.part("Warm brokers", true);
        report.part("New processes", false);
        report.method();
        report.page.write(docs.resolve("reference/benchmarks.md"));
        Files.writeString(Files.createDirectories(docs.resolve("images")).resolve("benchmarks.svg"), Chart.of(results));
        ReadmeFigures.write(docs.resolveSibling("README.md"), results);
    }

    private void notMeasured() {
        String names = Benchmarks.set().stream()
                .map(Benchmark::name)
                .filter(name -> !entries.containsKey(name))
                .collect(Collectors.joining(", "));
        if (!names.isEmpty()) {
            page.paragraph("These benchmarks have no figures yet: " + names + ".");
        }
    }

    /** The benchmarks that have a section, in the order of the page. */
    static List<String> sectionNames() throws IOException {
        return TITLE.matcher(Page.resource("sections.properties"))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private void part(String heading, boolean isWarm) throws IOException {
        page.line("## " + heading + "\n");
        List<String> ofPart = Benchmarks.all().stream()
                .filter(benchmark -> benchmark.warmsUp() == isWarm)
                .map(Benchmark::name)
                .toList();
        sectionNames().stream()
                .filter(ofPart::contains)
                .filter(entries::containsKey)
                .forEach(this::section);
    }

    /** Neighbours with the same title share a heading. */
    private void section(String name) {
        Results.Entry entry = entries.get(name);
        String previous = title;
        title = sections.getProperty(name + ".title");
        if (!title.equals(previous)) {
            page.line("### " + title + "\n");
        }
        page.paragraph(sections.getProperty(name + ".method"));
        String omitted = sections.getProperty(name + ".omitted", "");
        List<Row> rows = entry.measurements().stream()
                .filter(measurement -> !measurement.metric().name().matches(omitted))
                .map(Row::new)
                .toList();
        page.line(table("`" + name + "`, " + entry.runs() + " runs", rows));
    }

    private static String table(String caption, List<Row> rows) {
        List<String> systems = rows.stream()
                .flatMap(row -> row.measurement().systems().stream())
                .distinct()
                .toList();
        boolean hasFactors = rows.stream().anyMatch(row -> !row.factor().isEmpty());
        List<String> titles = new ArrayList<>(List.of(caption));
        titles.addAll(systems);
        if (hasFactors) {
            titles.add("factor");
        }
        List<List<String>> lines = new ArrayList<>();
        for (Row row : rows) {
            List<String> cells = new ArrayList<>(List.of(row.label()));
            systems.forEach(system -> cells.add(row.cell(system)));
            if (hasFactors) {
                cells.add(row.factor());
            }
            lines.add(cells);
        }
        return Page.table(titles, lines);
    }

    private void method() throws IOException {
        List<String> absent = Benchmarks.systems().stream()
                .map(BrokerSystem::name)
                .filter(name -> entries.values().stream()
                        .flatMap(entry -> entry.measurements().stream())
                        .noneMatch(measurement -> measurement.systems().contains(name)))
                .toList();
        List<List<String>> facts = run.machine().entrySet().stream()
                .filter(fact -> !fact.getKey().startsWith(Measurement.OURS) && !absent.contains(fact.getKey()))
                .map(fact -> List.of(fact.getKey(), fact.getValue()))
                .toList();
        String systems = Benchmarks.systems().stream()
                .filter(system -> !absent.contains(system.name()))
                .map(system -> "- **" + system.name() + "**: " + system.described() + ".\n")
                .collect(Collectors.joining());
        page.line(Page.resource("method.md")
                .replace("{run}", dateAndDuration(run))
                .replace("{exceptions}", exceptions())
                .replace("{warm-up}", Page.wrap(run.warmUp()))
                .replace("{machine}", Page.table(List.of("component", "used"), facts))
                .replace("{systems}", systems));
    }

    /** A line for each benchmark that was added after the run. */
    private String exceptions() {
        return entries.entrySet().stream()
                .filter(named -> !named.getValue().hasConditionsOf(run))
                .map(named -> "`" + named.getKey() + "` was measured " + dateAndDuration(named.getValue())
                        + differences(named.getValue()) + ".\n")
                .collect(Collectors.joining());
    }

    private static String dateAndDuration(Results.Entry entry) {
        return "on " + entry.measuredAt() + ", in runs of " + entry.seconds() + " s";
    }

    private String differences(Results.Entry entry) {
        return entry.machine().entrySet().stream()
                .filter(fact -> !fact.getValue().equals(run.machine().get(fact.getKey())))
                .map(fact -> fact.getKey().startsWith(Measurement.OURS)
                        ? ", with a different build of Mini Kafka"
                        : ", with " + fact.getKey() + " " + fact.getValue())
                .distinct()
                .collect(Collectors.joining());
    }
}

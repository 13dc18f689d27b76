package io.minikafka.benchmarks.report;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Measurement;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.result.Results;
import io.minikafka.benchmarks.result.Spread;
import io.minikafka.benchmarks.scenario.Benchmark;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/** Writes {@code docs/internals/performance-goals.md}: which goals are reached, and the bottleneck of each benchmark. */
final class GoalsPage {
    private GoalsPage() {}

    static void write(Path file, Results results, List<Benchmark> measured) throws IOException {
        Properties limits = Page.properties("limits.properties");
        String commit = commit(results.first().orElseThrow());
        Page page = new Page();
        page.line(Page.resource("goals.md").replace("{commit}", commit));
        for (Benchmark benchmark : measured) {
            Results.Entry entry = results.entries().get(benchmark.name());
            page.line("## " + benchmark.name() + "\n");
            if (!commit(entry).equals(commit)) {
                page.paragraph("These results are those of commit " + commit(entry) + ".");
            }
            page.line(goals(entry));
            if (limits.containsKey(benchmark.name())) {
                page.paragraph(limits.getProperty(benchmark.name()));
            }
        }
        page.write(file);
    }

    private static String commit(Results.Entry entry) {
        return entry.machine().get(Report.OURS);
    }

    private static String goals(Results.Entry entry) {
        List<List<String>> rows = entry.measurements().stream()
                .filter(measurement -> !measurement.metric().goal().none())
                .map(GoalsPage::cells)
                .toList();
        return rows.isEmpty()
                ? "This benchmark has no goals.\n"
                : Page.table(List.of("figure", "result", "goal", "reached"), rows);
    }

    private static List<String> cells(Measurement measurement) {
        Metric metric = measurement.metric();
        Goal goal = metric.goal();
        String reached = measurement.reached() ? "yes" : "**no**";
        if (goal.factor() > 0) {
            String wanted = Report.factor(goal.factor()) + (goal.peer() == null ? "" : " against " + goal.peer());
            return List.of(Page.label(metric), Report.factor(measurement.factorForGoal()), wanted, reached);
        }
        String bound = metric.better() == Metric.Better.HIGHER ? "at least " : "at most ";
        String median = Numbers.of(Spread.of(measurement.ours()).median());
        return List.of(Page.label(metric), median, bound + Numbers.of(goal.limit()), reached);
    }
}

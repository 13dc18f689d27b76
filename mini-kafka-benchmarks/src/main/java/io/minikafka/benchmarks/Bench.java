package io.minikafka.benchmarks;

import io.minikafka.benchmarks.report.Report;
import io.minikafka.benchmarks.result.Results;
import io.minikafka.benchmarks.scenario.Benchmark;
import io.minikafka.benchmarks.scenario.Benchmarks;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.Home;
import io.minikafka.benchmarks.system.Kafka;
import io.minikafka.benchmarks.system.MiniKafka;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.apache.kafka.common.utils.AppInfoParser;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./mini-kafka bench}. */
@Command(
        name = "mini-kafka bench",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Measures Mini Kafka and Apache Kafka side by side on this machine, and writes docs/benchmarks.md.",
            "Without a name it runs all benchmarks. This takes about two hours, and no other program should use the"
                    + " machine."
        })
public final class Bench implements Callable<Integer> {
    private static final int USAGE = 2;

    @Parameters(paramLabel = "NAME", description = "The benchmarks to run; --list shows their names. Default: all.")
    private List<String> names = List.of();

    @Option(names = "--list", description = "Describes all benchmarks, and runs none.")
    private boolean list;

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "5",
            description = "Number of measured runs for each system, after one warm-up run. Default: ${DEFAULT-VALUE}.")
    private int runs;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "10",
            description = "Duration of each run. Default: ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(
            names = "--folder",
            paramLabel = "FOLDER",
            description = "Folder for the data of both brokers. Default: target/bench of the module.")
    private Path folder;

    @Option(
            names = "--report-only",
            description = "Writes the page from the results in docs/benchmarks.json, and measures nothing.")
    private boolean reportOnly;

    @Option(names = "--no-report", description = "Prints the results only, and changes no file in docs.")
    private boolean noReport;

    public static void main(String[] args) {
        System.exit(new CommandLine(new Bench()).execute(args));
    }

    @Override
    public Integer call() throws Exception {
        List<Benchmark> all = Benchmarks.all();
        if (list) {
            all.forEach(benchmark -> System.out.printf("%-18s %s%n", benchmark.name(), benchmark.what()));
            return 0;
        }
        List<String> known = all.stream().map(Benchmark::name).toList();
        if (!known.containsAll(names) || runs < 1 || seconds < 1) {
            System.err.println(
                    known.containsAll(names)
                            ? "--runs and --seconds must be at least 1"
                            : "there is no benchmark "
                                    + names.stream()
                                            .filter(name -> !known.contains(name))
                                            .collect(Collectors.joining(", "))
                                    + "; there are " + String.join(", ", known));
            return USAGE;
        }
        Path module = Home.folder().resolve("mini-kafka-benchmarks");
        Path docs = Home.folder().resolve("docs");
        Results results = Results.load(docs.resolve("benchmarks.json"));
        MiniKafka ours = new MiniKafka();
        Kafka kafka = new Kafka(AppInfoParser.getVersion());
        if (reportOnly) {
            Report.write(docs, results, all, ours.described(), kafka.described());
            return 0;
        }
        Path data = folder == null ? module.resolve("target/bench") : folder;
        Runner runner = new Runner(ours, kafka, data, runs, seconds);
        for (Benchmark benchmark : all) {
            if (names.isEmpty() || names.contains(benchmark.name())) {
                Optional<String> missing = benchmark.peer().flatMap(BrokerSystem::missing);
                if (missing.isPresent()) {
                    System.out.println(benchmark.name() + " is skipped: " + missing.get());
                    continue;
                }
                Results.Entry entry = runner.run(benchmark);
                if (!noReport) { // saved after each benchmark, so that a later failure loses no results
                    results.put(benchmark.name(), entry);
                    Report.write(docs, results, all, ours.described(), kafka.described());
                }
            }
        }
        return 0;
    }
}

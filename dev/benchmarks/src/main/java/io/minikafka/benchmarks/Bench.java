package io.minikafka.benchmarks;

import io.minikafka.benchmarks.machine.Machine;
import io.minikafka.benchmarks.report.Report;
import io.minikafka.benchmarks.report.Verdicts;
import io.minikafka.benchmarks.result.Measurement;
import io.minikafka.benchmarks.result.Results;
import io.minikafka.benchmarks.scenario.Benchmark;
import io.minikafka.benchmarks.scenario.Benchmarks;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.Build;
import io.minikafka.benchmarks.system.Home;
import io.minikafka.benchmarks.system.MiniKafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
            "Measures Mini Kafka beside Apache Kafka, Redis, NATS and RabbitMQ on this machine.",
            "Without a name it runs a set that takes about an hour, and replaces docs/reference/benchmarks.md. No other program should use the machine.",
            "A single benchmark of the set changes that page only at its commit and on its machine, or if the page lacks it."
        })
public final class Bench implements Callable<Integer> {
    private static final int FAILED = 1;
    private static final int USAGE = 2;

    private static final int WARM_RUNS = 5;

    /** Most of such a run is the start of its processes. */
    private static final int RUNS_OF_NEW_PROCESSES = 3;

    /** No benchmark of the set needs so many times {@code --seconds} for a round, apart from starting its processes. */
    private static final int LONGEST_ROUND = 40;

    private final Path docs = Home.folder().resolve("docs");

    @Parameters(paramLabel = "NAME", description = "The benchmarks to run; --list shows their names. Default: the set.")
    private List<String> names = List.of();

    @Option(names = "--list", description = "Describes all benchmarks, and runs none. Those of the set have a star.")
    private boolean list;

    @Option(
            names = "--runs",
            paramLabel = "N",
            description = "Number of measured runs for each system. Default: " + WARM_RUNS
                    + " after a warm-up, otherwise " + RUNS_OF_NEW_PROCESSES + ".")
    private Optional<Integer> runs = Optional.empty();

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "3",
            description = "Duration of each run. Default: ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            defaultValue = "72",
            description =
                    "Longest warm-up of each system. It ends earlier when Java's compilers are nearly idle. Default: ${DEFAULT-VALUE}.")
    private int warmUpSeconds;

    @Option(
            names = "--resume",
            description = "Continues an interrupted run of the set: measures only what the page lacks.")
    private boolean resume;

    @Option(
            names = "--folder",
            paramLabel = "FOLDER",
            description = "Folder for the data of the brokers. Default: target/bench of the module.")
    private Path folder;

    @Option(
            names = "--baseline",
            paramLabel = "FOLDER",
            description =
                    "Another checkout or unpacked archive of Mini Kafka. The benchmarks of scale, consuming and the slow disk also measure its brokers.")
    private Path baseline;

    @Option(names = "--no-peers", description = "Measures no other system, except --baseline. Implies --no-report.")
    private boolean noPeers;

    @Option(
            names = "--systems",
            paramLabel = "ID",
            split = ",",
            description =
                    "Measures only these: mini, mini-os, native, baseline, kafka, kafka-synced, redis, redis-synced, nats, rabbit, mirror-maker. With a NAME, it implies --no-report.")
    private List<String> systemIds = List.of();

    @Option(
            names = "--loads",
            paramLabel = "LOAD",
            split = ",",
            description = "Runs only these of the loads that --list shows for a NAME. Implies --no-report.")
    private List<String> loads = List.of();

    @Option(
            names = "--report-only",
            description =
                    "Writes the page from the results in docs/benchmarks.json, prints them with their goals, and measures nothing.")
    private boolean reportOnly;

    @Option(names = "--no-report", description = "Prints the results only, and changes no file in docs.")
    private boolean noReport;

    public static void main(String[] args) {
        System.setProperty("org.slf4j.simpleLogger.log.org.apache.kafka", "warn"); // its clients log their settings
        System.exit(new CommandLine(new Bench()).execute(args));
    }

    @Override
    public Integer call() throws Exception {
        List<Benchmark> all = Benchmarks.all();
        if (list) {
            List<String> set = Benchmarks.set().stream().map(Benchmark::name).toList();
            all.forEach(benchmark -> System.out.printf(
                    "%s %-22s %s%n", set.contains(benchmark.name()) ? "*" : " ", benchmark.name(), benchmark.what()));
            return 0;
        }
        Optional<String> misuse = misuse(all.stream().map(Benchmark::name).toList());
        if (misuse.isPresent()) {
            System.err.println(misuse.get());
            return USAGE;
        }
        Path stored = docs.resolve("benchmarks.json");
        if (reportOnly) {
            Results results = Results.load(stored);
            if (results.first().isEmpty()) {
                System.err.println(stored + " has no results; ./mini-kafka bench measures them");
                return FAILED;
            }
            Report.write(docs, results);
            System.out.print(Verdicts.of(results));
            return 0;
        }
        if (resume) {
            return resume(Results.load(stored));
        }
        if (names.isEmpty()) {
            return measure(Benchmarks.set(), Results.empty(stored));
        }
        List<Benchmark> named;
        try {
            named = all.stream()
                    .filter(each -> names.contains(each.name()))
                    .map(each -> loads.isEmpty() ? each : each.only(loads))
                    .toList();
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            return USAGE;
        }
        noReport |= !loads.isEmpty() || !systemIds.isEmpty();
        return measure(named, Results.load(stored));
    }

    private Optional<String> misuse(List<String> known) {
        if (!known.containsAll(names)) {
            return Optional.of("there is no benchmark "
                    + names.stream().filter(name -> !known.contains(name)).collect(Collectors.joining(", "))
                    + "; there are " + String.join(", ", known));
        }
        List<String> ids = Stream.concat(
                        Benchmarks.systems().stream().map(BrokerSystem::id), Stream.of(MiniKafka.BASELINE))
                .toList();
        if (!ids.containsAll(systemIds)) {
            return Optional.of("--systems is " + String.join(",", systemIds) + "; allowed: " + String.join(", ", ids));
        }
        if (names.isEmpty() && !(loads.isEmpty() && isChosen(new MiniKafka()))) {
            return Optional.of("the page needs all loads of mini; name a benchmark to measure less");
        }
        if (runs.orElse(1) < 1 || seconds < 1) {
            return Optional.of("--runs and --seconds must be at least 1");
        }
        if (warmUpSeconds < 0) {
            return Optional.of("--warm-up is " + warmUpSeconds + "; allowed: 0 or more seconds");
        }
        return resume && !names.isEmpty()
                ? Optional.of("--resume chooses the benchmarks itself; leave out " + String.join(", ", names))
                : Optional.empty();
    }

    private int resume(Results results) throws IOException, InterruptedException {
        if (results.first().filter(run -> run.warmUp().equals(WarmUp.RULE)).isEmpty()) {
            System.err.println("docs/benchmarks.json has no run that this version can continue; leave out --resume");
            return FAILED;
        }
        return measure(
                Benchmarks.set().stream()
                        .filter(each -> !results.entries().containsKey(each.name()))
                        .toList(),
                results);
    }

    private int measure(List<Benchmark> benchmarks, Results results) throws IOException, InterruptedException {
        Path data = folder == null ? Home.folder().resolve("dev/benchmarks/target/bench") : folder;
        Optional<Build> other = Optional.ofNullable(baseline).map(home -> Build.other(home, data.resolve("baseline")));
        if (other.isPresent()) {
            if (!Files.isRegularFile(other.get().launcher())) {
                System.err.println("--baseline is " + baseline + "; allowed: a folder with the launcher mini-kafka");
                return USAGE;
            }
            other.get().prepare();
        }
        Map<String, String> machine = describeMachine(data);
        String today = LocalDate.now(ZoneOffset.UTC).toString();
        List<String> failed = new ArrayList<>();
        for (Benchmark benchmark : benchmarks) {
            System.out.println(benchmark.name() + ": " + benchmark.what());
            Optional<String> missing = benchmark.missing();
            if (missing.isPresent()) {
                System.out.println("  skipped: " + missing.get());
                continue;
            }
            List<BrokerSystem> peers = noPeers ? new ArrayList<>() : installedPeers(benchmark);
            if (peers.isEmpty() && !noPeers && !benchmark.peers().isEmpty()) {
                continue;
            }
            int rounds = runs.orElse(benchmark.warmsUp() ? WARM_RUNS : RUNS_OF_NEW_PROCESSES);
            Runner runner = new Runner(data, rounds, seconds, Duration.ofSeconds(warmUpSeconds));
            Duration limit = timeLimit(rounds);
            if (other.isPresent() && !benchmark.baselineGoals().isEmpty()) {
                peers.add(MiniKafka.baseline(other.get()));
                limit = limit.multipliedBy(3); // the other build may be slower
            }
            List<BrokerSystem> systems = Stream.concat(Stream.of(new MiniKafka()), peers.stream())
                    .filter(this::isChosen)
                    .toList();
            long startNanos = System.nanoTime();
            try {
                List<Measurement> measured = Watchdog.call(limit, () -> runner.run(benchmark, systems));
                store(
                        results,
                        benchmark.name(),
                        new Results.Entry(today, rounds, seconds, WarmUp.RULE, machine, measured));
            } catch (ExecutionException | TimeoutException | RuntimeException e) {
                System.out.println("  " + benchmark.name() + " failed: " + e.getMessage());
                e.printStackTrace();
                failed.add(benchmark.name());
            }
            System.out.printf("  took %.0f s%n", (System.nanoTime() - startNanos) / 1e9);
        }
        if (!failed.isEmpty()) {
            System.err.println("failed: " + String.join(", ", failed) + "; their logs are in " + data);
        }
        return failed.isEmpty() ? 0 : FAILED;
    }

    private boolean isChosen(BrokerSystem system) {
        if (systemIds.isEmpty()) {
            return !names.isEmpty() || !system.name().equals(Measurement.UNSYNCED);
        }
        return systemIds.contains(system.id());
    }

    private static Map<String, String> describeMachine(Path data) throws IOException {
        Map<String, String> machine = Machine.describe(data, Home.folder());
        for (BrokerSystem system : Benchmarks.systems()) {
            if (system.missing().isEmpty() && !system.id().endsWith("-synced")) { // each program is named once
                system.version().ifPresent(version -> machine.put(system.name(), version));
            }
        }
        if (machine.containsKey(Measurement.EXECUTABLE)) {
            machine.put("native builder", MiniKafka.executable().builder());
        }
        return machine;
    }

    private static List<BrokerSystem> installedPeers(Benchmark benchmark) {
        List<BrokerSystem> installed = new ArrayList<>();
        for (BrokerSystem peer : benchmark.peers()) {
            peer.missing()
                    .ifPresentOrElse(
                            hint -> System.out.println("  " + peer.name() + " is skipped: " + hint),
                            () -> installed.add(peer));
        }
        return installed;
    }

    /** Some benchmarks outside the set take very long. */
    private Duration timeLimit(int rounds) {
        return names.isEmpty()
                ? Duration.ofMinutes(2L + rounds)
                        .plusSeconds(4L * warmUpSeconds + (long) rounds * seconds * LONGEST_ROUND)
                : Duration.ofDays(1);
    }

    /** Called after each benchmark, so that a later failure loses no results. */
    private void store(Results results, String benchmark, Results.Entry entry) throws IOException {
        if (noReport || noPeers) {
            return;
        }
        if (Benchmarks.set().stream().noneMatch(each -> each.name().equals(benchmark))) {
            return;
        }
        Optional<String> refusal = names.isEmpty() && !resume ? Optional.empty() : results.refusal(benchmark, entry);
        if (refusal.isPresent()) {
            System.out.println("  docs/reference/benchmarks.md stays as it is: " + refusal.get());
            return;
        }
        results.put(benchmark, entry);
        Report.write(docs, results);
    }
}

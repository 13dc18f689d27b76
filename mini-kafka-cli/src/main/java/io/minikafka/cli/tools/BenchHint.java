package io.minikafka.cli.tools;

import io.minikafka.cli.failure.CliException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code bench}, for the list of commands only. The launcher runs it from another module. */
@Command(name = "bench", description = "Compares Mini Kafka with Apache Kafka. Needs the sources. See bench --help.")
public final class BenchHint implements Callable<Integer> {
    @Parameters(arity = "0..*", paramLabel = "NAME", description = "Benchmarks to run. bench --list shows their names.")
    private List<String> names = List.of();

    @Override
    public Integer call() {
        throw CliException.failed(
                "this program does not include bench",
                ("./mini-kafka bench " + String.join(" ", names)).strip() + " builds and runs it in the source folder");
    }
}

package io.minikafka.cli.cluster;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.tools.BrokerJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code cluster}: without a further command, it runs some brokers on this machine. */
@Command(
        name = "cluster",
        description = {
            "Runs three brokers on this machine, which replicate each other's records. Ctrl-C stops them one by one.",
            "They warm up quickly, but reach a server's throughput only with MINI_KAFKA_JIT=full.",
            "With a subcommand, it shows or changes a running cluster."
        })
public final class ClusterCommand implements Callable<Integer> {
    private final Streams streams;
    private final BrokerJar broker;

    @Option(
            names = "--brokers",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of brokers. Default: ${DEFAULT-VALUE}.")
    private int count;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "9092",
            description = "Port of the first broker; the others have the next ones. Default: ${DEFAULT-VALUE}.")
    private int port;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            defaultValue = "data/cluster",
            description = "Parent directory of the brokers' data directories and log files. Default: ${DEFAULT-VALUE}.")
    private Path folder;

    @Option(
            names = "--secure",
            description = "Enables TLS, authentication and ACLs. The password of the user admin is in the data "
                    + "directory of one of the brokers.")
    private boolean secure;

    @Option(names = "--broker-archive", defaultValue = "", hidden = true)
    private String archive;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A setting for all brokers. May be repeated.")
    private List<String> settings = List.of();

    public ClusterCommand(Streams streams, BrokerJar broker) {
        this.streams = streams;
        this.broker = broker;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (count < 1) {
            throw CliException.usage("--brokers is " + count, "allowed: 1 or more");
        }
        String addresses = IntStream.range(0, count)
                .mapToObj(each -> "127.0.0.1:" + (port + each))
                .collect(Collectors.joining(","));
        List<String> options = new ArrayList<>();
        if (secure) {
            options.addAll(List.of("--secure", "--set", "cluster.keystore.location=" + key()));
        }
        settings.forEach(setting -> options.addAll(List.of("--set", setting)));
        try (LocalBrokers brokers = new LocalBrokers(streams, broker, archive, folder)) {
            streams.interrupts().on(brokers::interrupted);
            for (int id = 1; id <= count; id++) {
                brokers.start(id, port + id - 1, addresses, options);
            }
            // With only one address, commands would fail while that broker is down.
            streams.out().line("for commands in another terminal: export MINI_KAFKA_BOOTSTRAP=" + addresses);
            streams.out().flush();
            brokers.awaitEnd();
        }
        return ExitCode.OK;
    }

    /** The file by which the brokers know each other. The first start makes it. */
    private Path key() throws IOException, InterruptedException {
        Path file = folder.resolve("cluster.p12");
        Files.createDirectories(folder);
        if (!Files.exists(file) && broker.run(List.of("new-cluster-key", file.toString())) != 0) {
            throw CliException.failed("cannot make " + file, "the broker says why above");
        }
        return file;
    }
}

package io.minikafka.cli.tools;

import io.minikafka.cli.terminal.Streams;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code dump-log}. Its program is in the jar of the broker. */
@Command(
        name = "dump-log",
        description = "Shows and checks log files or data directories of a broker. See dump-log --help.")
public final class DumpLog implements Callable<Integer> {
    private final Streams streams;
    private final BrokerJar broker;

    @Parameters(
            arity = "0..*",
            paramLabel = "FILE",
            description = "Log files, index files, and directories of partitions or brokers.")
    private List<String> args = List.of();

    public DumpLog(Streams streams, BrokerJar broker) {
        this.streams = streams;
        this.broker = broker;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of("dump-log"));
        all.addAll(args);
        return broker.forward(all, streams.interrupts());
    }
}

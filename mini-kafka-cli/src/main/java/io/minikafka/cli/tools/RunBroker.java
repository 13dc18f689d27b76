package io.minikafka.cli.tools;

import io.minikafka.cli.terminal.Streams;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code broker}. Its program is the jar of the broker. */
@Command(
        name = "broker",
        description = "Runs a broker, for example: broker --broker-id 1. See broker --help, "
                + "which also lists restore and the other commands for a stopped broker.")
public final class RunBroker implements Callable<Integer> {
    private final Streams streams;
    private final BrokerJar broker;

    @Parameters(arity = "0..*", paramLabel = "ARGUMENT", description = "Options of the broker.")
    private List<String> args = List.of();

    public RunBroker(Streams streams, BrokerJar broker) {
        this.streams = streams;
        this.broker = broker;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        return broker.forward(args, streams.interrupts());
    }
}

package io.minikafka.cli.tools;

import io.minikafka.cli.terminal.Streams;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code bucket verify}. Its program is in the jar of the broker. */
@Command(
        name = "verify",
        description =
                "Proves that the backup can be restored, without a broker or disk space. See bucket verify --help.")
public final class BucketVerify implements Callable<Integer> {
    private final Streams streams;
    private final BrokerJar broker;

    @Parameters(arity = "0..*", paramLabel = "ARGUMENT", description = "The URL of the bucket, and options.")
    private List<String> args = List.of();

    public BucketVerify(Streams streams, BrokerJar broker) {
        this.streams = streams;
        this.broker = broker;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of("verify-bucket"));
        all.addAll(args);
        return broker.forward(all, streams.interrupts());
    }
}

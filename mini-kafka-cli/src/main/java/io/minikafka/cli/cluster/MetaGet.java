package io.minikafka.cli.cluster;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Streams;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code meta get}. */
@Command(name = "get", description = "Prints the value at a path as JSON.")
public final class MetaGet implements Callable<Integer> {
    private final Streams streams;

    @Mixin
    private CommonOptions common;

    @Parameters(paramLabel = "PATH", description = "Such as /brokers/ids/1 or /brokers/topics/orders/partitions/0.")
    private String path;

    public MetaGet(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        try (Session session = new Session(common)) {
            streams.out()
                    .line(new MetadataReader(session)
                            .first()
                            .value(MetadataTree.normal(path))
                            .orElseThrow(() -> MetadataReader.nothingAt(path)));
        }
        return ExitCode.OK;
    }
}

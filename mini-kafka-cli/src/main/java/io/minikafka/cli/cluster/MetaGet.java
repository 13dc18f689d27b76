package io.minikafka.cli.cluster;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code meta get}. */
@Command(name = "get", description = "Prints the value at a path as JSON.")
public final class MetaGet extends SessionCommand {
    @Parameters(paramLabel = "PATH", description = "Such as /brokers/ids/1 or /brokers/topics/orders/partitions/0.")
    private String path;

    @Override
    protected void run(Session session) {
        streams.out()
                .line(new MetadataReader(session)
                        .first()
                        .value(MetadataTree.normal(path))
                        .orElseThrow(() -> MetadataReader.nothingAt(path)));
    }
}

package io.minikafka.cli.cluster;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.common.rpc.JsonObject;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code meta ls}. */
@Command(name = "ls", description = "Lists the children of a path.")
public final class MetaLs extends SessionCommand {
    @Mixin
    private MetadataPath path;

    @Override
    protected void run(Session session) {
        MetadataTree tree = new MetadataReader(session).first();
        Set<String> names = tree.children(path.normal());
        if (names.isEmpty() && tree.value(path.normal()).isEmpty()) {
            throw MetadataReader.nothingAt(path.normal());
        }
        names.forEach(name -> printResult(JsonObject.EMPTY.with("name", name), name));
    }
}

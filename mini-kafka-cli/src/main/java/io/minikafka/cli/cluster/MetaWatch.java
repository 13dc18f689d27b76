package io.minikafka.cli.cluster;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code meta watch}. */
@Command(name = "watch", description = "Prints the path and the new value of each change below a path, until Ctrl-C.")
public final class MetaWatch extends ClientCommand {
    private static final int MAX_WAIT_MS = 1_000;

    @Mixin
    private MetadataPath path;

    @Override
    public Integer call() {
        streams.interrupts().defer(); // the loop sees it
        try (Session session = new Session(common)) {
            MetadataReader reader = new MetadataReader(session);
            MetadataTree known = reader.first();
            while (!streams.interrupts().happened()) {
                Optional<MetadataTree> next = reader.next(MAX_WAIT_MS);
                if (next.isPresent()) {
                    next.get().changedSince(known, path.normal()).forEach(this::print);
                    streams.out().flush();
                    known = next.get();
                }
            }
        }
        return ExitCode.OK;
    }

    /** @param value JSON, or null if there is none any more */
    private void print(String changed, String value) {
        if (common.json()) {
            streams.out().jsonObject(out -> {
                out.writeStringField("path", changed);
                out.writeFieldName("value");
                out.writeRawValue(String.valueOf(value));
            });
        } else {
            streams.out().line(changed + " " + (value == null ? "is gone" : value));
        }
    }
}

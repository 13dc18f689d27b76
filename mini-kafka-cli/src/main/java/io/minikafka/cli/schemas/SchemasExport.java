package io.minikafka.cli.schemas;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code schemas export}. */
@Command(
        name = "export",
        description =
                "Prints all versions that this user may see, including soft-deleted ones, with their ids, guids and references, and all settings: one JSON object on each line.",
        footer = "Example: mini-kafka schemas export > schemas.jsonl")
public final class SchemasExport extends ClientCommand {
    @Mixin
    private OtherRegistry other;

    @Override
    public Integer call() throws Exception {
        streams.interrupts().explain("interrupted, so the output is incomplete", "run the command again");
        if (other.isNamed()) {
            other.read(common, streams.err(), List::of).printTo(streams.out());
            other.printLeftOut(streams.err());
            other.requireWholeConfigs();
            return ExitCode.OK;
        }
        try (Session session = new Session(common)) {
            Export.of(session).printTo(streams.out());
        }
        return ExitCode.OK;
    }
}

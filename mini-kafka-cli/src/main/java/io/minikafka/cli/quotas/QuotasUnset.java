package io.minikafka.cli.quotas;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.common.api.AlterQuotas;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quotas unset}. */
@Command(name = "unset", description = "Removes quotas.")
public final class QuotasUnset extends ClientCommand {
    @Mixin
    private QuotaTarget target;

    @Mixin
    private Confirmation confirmation;

    @Parameters(
            arity = "1..*",
            paramLabel = "QUOTA",
            description = "The names of the quotas, for example producer_byte_rate.")
    private List<String> quotas;

    @Override
    public Integer call() {
        target.require();
        try (Session session = new Session(common)) {
            AlterQuotas.Change change = target.removing(session, quotas);
            if (confirmation.isDryRun()) {
                QuotaTarget.previewRemoval(streams, common, session, change);
            } else {
                confirmation.ask(streams, "Unset " + String.join(", ", quotas) + " of " + target.described() + "?");
                QuotaTarget.apply(streams, common, session, change);
            }
        }
        return ExitCode.OK;
    }
}

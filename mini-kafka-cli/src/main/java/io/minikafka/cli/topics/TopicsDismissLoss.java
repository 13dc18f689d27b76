package io.minikafka.cli.topics;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.api.DismissLosses;
import io.minikafka.common.rpc.Json;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code topics dismiss-loss}. */
@Command(
        name = "dismiss-loss",
        description = {
            "Ends the report of lost records, after you have dealt with them.",
            "Until then doctor, topics check and the metrics report a loss, also after a restart. This changes no records."
                    + " A broker that is down keeps its report."
        })
public final class TopicsDismissLoss extends SessionCommand {
    @Parameters(paramLabel = "TOPIC", arity = "0..*", description = "Default: all topics, including the internal ones.")
    private List<String> topics = List.of();

    @Override
    protected void run(Session session) {
        topics.forEach(session::topic);
        List<DismissLosses.Replica> replicas = session.call(
                        new DismissLosses.Request(topics.isEmpty() ? Optional.empty() : Optional.of(topics)))
                .replicas;
        for (DismissLosses.Replica replica : replicas) {
            if (common.json()) {
                streams.out().json(Session.object(Json.text(replica)));
            } else {
                replica.losses.forEach(loss -> streams.say(LossText.of(replica.partition, replica.broker, loss)));
            }
        }
        if (!common.json()) {
            streams.out()
                    .line(
                            replicas.isEmpty()
                                    ? "no loss to dismiss"
                                    : "dismissed the losses of " + Amount.count(replicas.size(), "replica"));
        }
    }
}

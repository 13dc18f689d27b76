package io.minikafka.cli.tools;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.api.DescribeBroker;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code clients}. */
@Command(
        name = "clients",
        description =
                "Lists the open connections: the client and its version, the protocol, the address and the traffic.")
public final class Clients extends SessionCommand {
    @Override
    protected void run(Session session) {
        List<DescribeBroker.Connection> connections = session.call(new DescribeBroker.Request()).connections;
        if (common.json()) {
            connections.forEach(streams.out()::json);
        } else {
            print(connections, System.currentTimeMillis());
        }
    }

    private void print(List<DescribeBroker.Connection> connections, long nowMs) {
        TextTable table =
                new TextTable("CLIENT", "VERSION", "PROTOCOL", "ADDRESS", ">CONNECTED", ">REQUESTS", ">IN", ">OUT");
        for (DescribeBroker.Connection connection : connections) {
            table.row(
                    connection.clientName.orElse("-"),
                    connection.clientVersion.orElse("-"),
                    connection.protocol,
                    connection.remote,
                    Amount.time(Math.max(0, nowMs - connection.connectedMs)),
                    Amount.count(connection.requests),
                    Amount.bytes(connection.bytesIn),
                    Amount.bytes(connection.bytesOut));
        }
        table.printTo(streams.out());
    }
}

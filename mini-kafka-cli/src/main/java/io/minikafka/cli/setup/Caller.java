package io.minikafka.cli.setup;

import io.minikafka.admin.Admin;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.api.DescribeBroker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Who runs this command, as the broker sees it. The settings do not tell that for a certificate or a token, and never the address. */
record Caller(String principal, List<String> groups, String host) {
    /** Opens a connection with a unique name, and looks it up in the broker's list. That needs DESCRIBE on the cluster. */
    static Caller find(Session session, Map<String, String> ownSettings) {
        String id = "mini-kafka-cli-" + UUID.randomUUID();
        Map<String, String> settings = new HashMap<>(ownSettings);
        settings.put("client.id", id);
        DescribeBroker.Request request = new DescribeBroker.Request();
        try (Admin client = new MiniKafkaAdmin(settings)) {
            DescribeBroker.Result broker = session.retrying(() -> session.get(Session.askDirectly(client, request)));
            return broker.connections.stream()
                    .filter(connection -> connection.clientName.orElse("").contains(id))
                    .map(own -> new Caller(own.principal, own.groups, host(own.remote)))
                    .findFirst()
                    .orElseThrow(() ->
                            CliException.failed("the broker does not say which user runs this command", "try again"));
        }
    }

    private static String host(String remote) {
        return AclEntries.address(remote.replaceFirst(":\\d+$", "")).orElse(Acl.ANY);
    }

    String name() {
        return principal.substring(Acl.USER.length());
    }
}

package io.minikafka.test;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Settings that make brokers a cluster. They reach each other at a listener of their own, whatever the test's clients use. */
final class NodeSettings {
    private static final int CONTROLLER_ID = 3000;

    /** Settings of which the controller's value counts. */
    private static final Set<String> OF_CONTROLLER = Set.of(
            "auto.leader.rebalance.enable",
            "broker.session.timeout.ms",
            "default.replication.factor",
            "delete.topic.enable",
            "min.insync.replicas",
            "num.partitions",
            "unclean.leader.election.enable");

    private static final String PROTOCOLS = "listener.security.protocol.map";
    private static final String USUAL_PROTOCOLS =
            "PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL";

    private NodeSettings() {}

    static Map<String, String> ofController(Map<String, String> ofBroker) {
        Map<String, String> settings = withPatience(ofBroker);
        settings.keySet().retainAll(OF_CONTROLLER);
        settings.putAll(Map.of(
                "broker.id", Integer.toString(CONTROLLER_ID),
                "process.roles", "controller",
                "listeners", "CONTROLLER://127.0.0.1:0",
                "controller.listener.names", "CONTROLLER"));
        return settings;
    }

    static Map<String, String> ofBroker(Map<String, String> wanted, String controller) {
        if (!wanted.getOrDefault("authorizer.class.name", "").isBlank() || "acl".equals(wanted.get("authorization"))) {
            throw new IllegalArgumentException(
                    "the test kit has no ACLs with several brokers; allowed: one broker, or settings without authorizer.class.name and authorization=acl");
        }
        Map<String, String> settings = withPatience(wanted);
        String forClients =
                wanted.getOrDefault("listeners", "PLAINTEXT://127.0.0.1:" + wanted.getOrDefault("port", "0"));
        settings.remove("port");
        settings.computeIfPresent("advertised.listeners", (name, given) -> given + ",MINI_KAFKA://127.0.0.1:0");
        settings.putAll(Map.of(
                "process.roles",
                "broker",
                "controller.quorum.voters",
                CONTROLLER_ID + "@" + controller,
                "listeners",
                forClients + ",MINI_KAFKA://127.0.0.1:0",
                PROTOCOLS,
                wanted.getOrDefault(PROTOCOLS, USUAL_PROTOCOLS) + ",MINI_KAFKA:PLAINTEXT",
                "inter.broker.listener.name",
                "MINI_KAFKA"));
        return settings;
    }

    /** The controller lists itself, at the port that it is about to bind. */
    static Map<String, String> withOwnVote(Map<String, String> chosen) {
        Map<String, String> settings = new HashMap<>(chosen);
        if (chosen.getOrDefault("process.roles", "").equals("controller")) {
            settings.put(
                    "controller.quorum.voters", chosen.get("listeners").replace("CONTROLLER://", CONTROLLER_ID + "@"));
        }
        return settings;
    }

    /** A busy test process must not make its brokers look failed. One that stops is noticed at once. */
    private static Map<String, String> withPatience(Map<String, String> wanted) {
        Map<String, String> settings = new HashMap<>(wanted);
        settings.putIfAbsent("broker.session.timeout.ms", "9000");
        return settings;
    }
}

package io.minikafka.compatibility.suite;

import static java.util.stream.Collectors.joining;
import static org.apache.kafka.common.test.JaasUtils.KAFKA_PLAIN_ADMIN;
import static org.apache.kafka.common.test.JaasUtils.KAFKA_PLAIN_ADMIN_PASSWORD;
import static org.apache.kafka.common.test.JaasUtils.KAFKA_PLAIN_USER1;
import static org.apache.kafka.common.test.JaasUtils.KAFKA_PLAIN_USER1_PASSWORD;

import io.minikafka.broker.tls.ClusterKeyFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.test.api.ClusterConfig;
import org.apache.kafka.common.test.api.TestKitDefaults;
import org.apache.kafka.common.test.api.Type;
import org.apache.kafka.server.common.MetadataVersion;

/**
 * Turns the cluster that a test asks for into nodes with Kafka's settings. A cluster of one broker becomes a single broker, as most
 * users run it, unless the test has settings for single nodes.
 */
final class Layout {
    /** These ask for three brokers, but test a consumer, and need several brokers only for a failover. One starts much faster. */
    private static final Pattern ON_ONE_BROKER =
            Pattern.compile("(SaslPlain)?PlaintextConsumer(?!Close)\\w*Test#(?!.*Failover).*");

    private Layout() {}

    /** The cluster that this test gets. */
    static ClusterConfig of(TestId test, ClusterConfig wanted) {
        if (test.method().equals("testSendRequestToWrongNodeType")) { // it needs a separate controller
            return ClusterConfig.builder(wanted).setBrokers(2).build();
        }
        return ON_ONE_BROKER.matcher(test.toString()).matches()
                ? ClusterConfig.builder(wanted).setBrokers(1).build()
                : wanted;
    }

    static List<Node> nodes(Type type, ClusterConfig config, Path directory) throws IOException {
        requireOurFeatureLevels(config);
        boolean isSingle = config.numBrokers() == 1
                && config.numControllers() == 1
                && config.perServerOverrideProperties().isEmpty();
        boolean isCombined = isSingle || type == Type.CO_KRAFT;
        List<Node> nodes = new ArrayList<>();
        for (int i = 0; i < config.numBrokers(); i++) {
            nodes.add(new Node(i, true, isCombined && i < config.numControllers()));
        }
        for (int i = isCombined ? config.numBrokers() : 0; i < config.numControllers(); i++) {
            nodes.add(new Node(isCombined ? i : TestKitDefaults.CONTROLLER_ID_OFFSET + i, false, true));
        }
        for (Node node : nodes) {
            if (node.isBroker) {
                node.addListener(config.brokerListenerName().value());
            }
            if (node.isController) {
                node.addListener(config.controllerListenerName().value());
            }
        }
        for (Node node : nodes) {
            addTopology(node, nodes, config, directory);
            if (config.brokerSecurityProtocol() == SecurityProtocol.SASL_PLAINTEXT) {
                addLogins(node, config, directory);
            }
            addSettingsOfTest(node, config.serverProperties());
            addSettingsOfTest(node, config.perServerOverrideProperties().getOrDefault(node.id, Map.of()));
        }
        return nodes;
    }

    /** Such a test might pass, but would not test what it is written for. */
    private static void requireOurFeatureLevels(ClusterConfig config) {
        if (config.metadataVersion().isLessThan(MetadataVersion.IBP_4_2_IV1)
                || config.features().entrySet().stream()
                        .anyMatch(level -> level.getValue() < level.getKey().latestProduction())) {
            throw new UnsupportedOperationException("the test needs lower feature levels: metadata.version "
                    + config.metadataVersion() + ", " + config.features());
        }
    }

    private static void addTopology(Node node, List<Node> nodes, ClusterConfig config, Path directory) {
        String forClients = config.brokerListenerName().value();
        String forControllers = config.controllerListenerName().value();
        Map<String, String> settings = node.settings;
        settings.put("node.id", Integer.toString(node.id));
        settings.put(
                "process.roles", !node.isBroker ? "controller" : node.isController ? "broker,controller" : "broker");
        settings.put("log.dirs", directory.resolve("node-" + node.id).toString());
        settings.put(
                "listeners",
                node.ports.keySet().stream()
                        .map(name -> name + "://" + node.address(name))
                        .collect(joining(",")));
        settings.put(
                "listener.security.protocol.map",
                forClients + ":" + config.brokerSecurityProtocol() + "," + forControllers + ":"
                        + config.controllerSecurityProtocol());
        settings.put("controller.listener.names", forControllers);
        settings.put(
                "controller.quorum.voters",
                nodes.stream()
                        .filter(voter -> voter.isController)
                        .map(voter -> voter.id + "@" + voter.address(forControllers))
                        .collect(joining(",")));
        // Kafka's default. With our shorter one, replicas on a busy machine would fall out of sync.
        settings.put("replica.lag.time.max.ms", "30000");
        // Kafka's tests of share groups assume its defaults.
        settings.put("group.share.auto.offset.reset", "latest");
        settings.put("group.share.isolation.level", "read_uncommitted");
        settings.put("group.share.dead.letters.enable", "false");
        if (node.isBroker) {
            settings.put("inter.broker.listener.name", forClients);
        }
        if (node.isBroker && node.isController && nodes.size() > 1) {
            settings.put("cluster.joinable", "true");
        }
    }

    private static void addLogins(Node node, ClusterConfig config, Path directory) throws IOException {
        node.settings.put("sasl.enabled.mechanisms", "PLAIN");
        node.settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        node.settings.put("super.users", "User:" + KAFKA_PLAIN_ADMIN);
        for (String listener : node.ports.keySet()) {
            if (listener.equals(config.brokerListenerName().value())
                    || config.controllerSecurityProtocol() == SecurityProtocol.SASL_PLAINTEXT) {
                node.settings.put(
                        "listener.name." + listener.toLowerCase(Locale.ROOT) + ".plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_%s=\"%s\" user_%s=\"%s\";"
                                .formatted(
                                        KAFKA_PLAIN_ADMIN,
                                        KAFKA_PLAIN_ADMIN_PASSWORD,
                                        KAFKA_PLAIN_USER1,
                                        KAFKA_PLAIN_USER1_PASSWORD));
            }
        }
        if (config.numBrokers() > 1) {
            Path key = directory.resolve("cluster.p12");
            if (!Files.exists(key)) {
                ClusterKeyFiles.make(key, directory.resolve("cluster.pem"));
            }
            node.settings.put("cluster.keystore.location", key.toString());
        }
    }

    /** Some tests set names that Kafka does not know, and ignores. Our broker would refuse to start with them. */
    private static void addSettingsOfTest(Node node, Map<String, String> settings) {
        settings.forEach((name, value) -> {
            if (KafkaConfig.configDef().names().contains(name)
                    || name.startsWith("listener.name.")
                    || name.equals("super.users")
                    || name.equals("allow.everyone.if.no.acl.found")) {
                node.settings.put(name, value);
            }
        });
    }
}

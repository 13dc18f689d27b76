package io.minikafka.compatibility.suite;

import io.minikafka.testing.FoldersInMemory;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import kafka.integration.KafkaServerTestHarness;
import kafka.server.KRaftQuorumImplementation;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.test.api.ClusterConfig;
import org.apache.kafka.common.test.api.Type;

/** A {@link MiniCluster} for Kafka's Scala tests, which get their brokers from a base class instead of an annotation. */
final class HarnessCluster {
    /** {@link Layout} chooses these settings. */
    private static final Pattern TOPOLOGY = Pattern.compile(
            "(node|broker)\\.id|process\\.roles|controller\\.quorum\\..*|.*listener.*|.*log\\.dirs?|security\\.inter\\..*");

    private HarnessCluster() {}

    static KRaftQuorumImplementation start(KafkaServerTestHarness test) throws IOException {
        Map<String, String> settings = new HashMap<>();
        test.configs().head().originals().forEach((name, value) -> settings.put(name, value.toString()));
        settings.keySet().removeIf(TOPOLOGY.asMatchPredicate());
        MiniCluster cluster = new MiniCluster(
                Type.KRAFT,
                ClusterConfig.defaultBuilder()
                        .setBrokers(test.configs().size())
                        .setBrokerListenerName(test.listenerName())
                        .setServerProperties(settings)
                        .build());
        cluster.prepare(new FoldersInMemory().createTempDirectory(null, null));
        try {
            cluster.start();
        } catch (RuntimeException e) {
            cluster.delete();
            throw e;
        }
        return StandIns.of(
                KRaftQuorumImplementation.class,
                Map.of(
                        "createBroker",
                                call -> cluster.brokers()
                                        .get(call.<KafkaConfig>getArgument(0).brokerId()),
                        "controllerServer",
                                call -> cluster.controllers()
                                        .values()
                                        .iterator()
                                        .next(),
                        "shutdown",
                                call -> {
                                    cluster.delete();
                                    return null;
                                }));
    }
}

package org.testcontainers.containers;

import io.minikafka.bridge.testcontainers.MiniKafkaContainer;
import java.util.function.Supplier;
import org.testcontainers.utility.DockerImageName;

/**
 * Mini Kafka in place of Testcontainers' class of this name. The image, the choice between ZooKeeper and KRaft, and the cluster id have
 * no effect. Tests may extend it.
 */
public class KafkaContainer extends MiniKafkaContainer<KafkaContainer> {
    public static final int KAFKA_PORT = 9093;
    public static final int ZOOKEEPER_PORT = 2181;

    public KafkaContainer() {
        this("latest");
    }

    public KafkaContainer(String confluentVersion) {
        this(DockerImageName.parse("confluentinc/cp-kafka").withTag(confluentVersion));
    }

    public KafkaContainer(DockerImageName image) {
        super(image, KAFKA_PORT);
    }

    /** The broker's address with the name of its listener, which Kafka's clients ignore. */
    @Override
    public String getBootstrapServers() {
        return "PLAINTEXT://" + super.getBootstrapServers();
    }

    public KafkaContainer withEmbeddedZookeeper() {
        return this;
    }

    public KafkaContainer withKraft() {
        return this;
    }

    public KafkaContainer withClusterId(String clusterId) {
        return this;
    }

    /** Always throws, because a shared ZooKeeper is for other containers. */
    public KafkaContainer withExternalZookeeper(String address) {
        throw unreachable("withExternalZookeeper");
    }

    /** Always throws, because such a listener is for other containers. */
    public KafkaContainer withListener(Supplier<String> listener) {
        throw unreachable("withListener");
    }
}

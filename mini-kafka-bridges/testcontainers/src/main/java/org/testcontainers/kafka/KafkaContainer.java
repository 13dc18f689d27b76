package org.testcontainers.kafka;

import io.minikafka.bridge.testcontainers.MiniKafkaContainer;
import java.util.function.Supplier;
import org.testcontainers.utility.DockerImageName;

/** Mini Kafka in place of Testcontainers' class of this name. The image is not used. Tests may extend it. */
public class KafkaContainer extends MiniKafkaContainer<KafkaContainer> {
    private static final int CLIENT_PORT = 9092;

    public KafkaContainer(String image) {
        this(DockerImageName.parse(image));
    }

    public KafkaContainer(DockerImageName image) {
        super(image, CLIENT_PORT);
    }

    /** Always throws, because such a listener is for other containers. */
    public KafkaContainer withListener(String listener) {
        throw unreachable("withListener");
    }

    /** Always throws, because such a listener is for other containers. */
    public KafkaContainer withListener(String listener, Supplier<String> advertised) {
        return withListener(listener);
    }
}

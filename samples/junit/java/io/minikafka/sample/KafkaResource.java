package io.minikafka.sample;

import io.minikafka.test.MiniKafka;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.util.Map;

/** Gives tests of a Quarkus application a broker. This is the example of docs/guides/testing.md. */
public class KafkaResource implements QuarkusTestResourceLifecycleManager {
    private MiniKafka kafka;

    @Override
    public Map<String, String> start() {
        kafka = MiniKafka.start();
        return Map.of("kafka.bootstrap.servers", kafka.bootstrapServers());
    }

    @Override
    public void stop() {
        kafka.close();
    }
}

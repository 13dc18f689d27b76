package io.minikafka.benchmarks.scenario;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.NewTopic;
import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.MiniKafka;
import io.minikafka.benchmarks.system.Server;
import io.minikafka.broker.tls.MadeCertificate;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the native executable costs once Java is warm. */
final class NativeWarmBenchmark implements Benchmark {
    private static final String NAME = "native-warm";
    private static final String WITH_TLS = Work.BROKER_CPU + " with TLS";

    private final Map<Stand, Server> withTls = new HashMap<>();

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "the launcher beside the native executable: the broker's CPU time while a KafkaProducer writes records of 100 bytes"
                + " to 6 partitions, without TLS and with it";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.lower(NAME, Work.BROKER_CPU, "s/M", Goal.NONE), Metric.lower(NAME, WITH_TLS, "s/M", Goal.NONE));
    }

    @Override
    public List<BrokerSystem> peers() {
        return List.of(MiniKafka.executable());
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    @Override
    public long filledBytes() {
        return 4L << 30;
    }

    @Override
    public void prepare(Stand stand) throws IOException {
        MadeCertificate.in(stand.folder(), Set.of(), Optional.empty());
        Map<String, String> settings = Map.of(
                "tls", "on",
                "ssl.certificate.location", stand.folder().resolve("broker.pem").toString(),
                "ssl.key.location", stand.folder().resolve("broker.key").toString());
        withTls.put(
                stand,
                stand.keep(stand.system().start(stand.newFolder(), settings, Stand.HEAP))
                        .awaitListening());
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        Map<String, String> trust = Map.of(
                "security.protocol", "SSL",
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location", stand.folder().resolve("broker.pem").toString());
        return Map.of(
                Work.BROKER_CPU,
                cpuPerMillion(stand, stand.server(), Map.of()),
                WITH_TLS,
                cpuPerMillion(stand, withTls.get(stand), trust));
    }

    private static double cpuPerMillion(Stand stand, Server broker, Map<String, String> settings) {
        Map<String, String> ofAdmin = new HashMap<>(settings);
        ofAdmin.put("bootstrap.servers", broker.address());
        String topic = stand.newTopic();
        Map<String, ?> load = Map.of("settings", settings, "values", "100", "producers", 1);
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(ofAdmin)) {
            admin.createTopic(new NewTopic(topic, 6)).join();
            double before = broker.figures().cpuSeconds();
            double records = stand.worker()
                    .call("produce", Work.with(stand, broker, topic, load))
                    .get("records");
            double cpu = broker.figures().cpuSeconds() - before;
            admin.deleteTopic(topic).join();
            return cpu / records * 1e6;
        }
    }
}

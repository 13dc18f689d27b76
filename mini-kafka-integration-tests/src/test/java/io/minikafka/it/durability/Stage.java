package io.minikafka.it.durability;

import static io.minikafka.it.durability.Call.rpc;
import static io.minikafka.it.durability.Simulation.CALM_MS;

import io.minikafka.broker.disk.MachineDisk;
import io.minikafka.broker.simulation.runtime.SimulatedProcess;
import io.minikafka.it.durability.Change.Needs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Brokers and a client, with all that one of the {@link Changes} needs. */
final class Stage {
    private static final int CHECKPOINT_MS = 30_000;

    final Path bucket;
    final Machines machines;
    final Caller caller;
    private final SimulatedProcess outside;
    private final Change change;
    private final int partitions;
    private final boolean needsOneLeader; // a broker does not forward Kafka's requests

    /** @param partitions of each topic, and of each request that names some */
    Stage(Simulation simulation, SimulatedProcess outside, Change change, int partitions, Map<String, String> more) {
        this.outside = outside;
        this.change = change;
        this.partitions = partitions;
        this.needsOneLeader =
                simulation.brokers() > 1 && partitions > 1 && change.request().isKafka();
        this.bucket = simulation
                .folder()
                .resolve("bucket-" + outside.scheduler().random().nextLong());
        Map<String, String> settings = new HashMap<>(settings(simulation));
        settings.putAll(more);
        this.machines = new Machines(outside, simulation.ids(), settings);
        this.caller = new Caller(outside, simulation.ids(), change.needs() == Needs.LOGINS);
    }

    void call(Call call) {
        caller.call(call.forPartitions(partitions));
    }

    private Map<String, String> settings(Simulation simulation) {
        return switch (change.needs()) {
            case BUCKET -> Map.of("bucket.url", bucket.toUri().toString(), "bucket.interval.ms", "3600000");
            case LOGINS -> {
                String key = simulation.folder().resolve(Simulation.CLUSTER_KEY).toString();
                Map<String, String> settings =
                        new HashMap<>(Map.of("authentication", "required", "admin.password", Caller.PASSWORD));
                if (simulation.brokers() > 1) { // they need TLS among themselves
                    settings.putAll(Map.of("cluster.keystore.location", key, "tls", "on", "tls.required", "false"));
                    settings.putAll(Map.of(
                            "ssl.keystore.location",
                            key,
                            "ssl.keystore.type",
                            "PKCS12",
                            "ssl.keystore.password",
                            "mini-kafka"));
                }
                yield settings;
            }
            case NOTHING, CLUSTER, SOURCE, LOSS -> Map.of();
        };
    }

    void prepare() {
        machines.start();
        outside.scheduler().sleep(CALM_MS);
        String replicas = change.needs() == Needs.CLUSTER || needsOneLeader
                ? "replicas:[" + String.join(",", Collections.nCopies(partitions, "{brokers:[1,2,3]}")) + "]"
                : "partitions:" + partitions;
        call(rpc("createTopics", "{topics:[{name:'orders'," + replicas + "}]}"));
        call(rpc("produce", "{partitions:[{" + Changes.ORDERS + ",records:[{value:'a'},{value:'b'}]}]}"));
        if (change.needs() == Needs.SOURCE) {
            List<Integer> source = List.of(Changes.SOURCE);
            new Machines(outside, source, Map.of()).start();
            new Caller(outside, source, false)
                    .call(rpc("createTopics", "{topics:[{name:'events',partitions:" + partitions + "}]}"));
        } else if (change.needs() == Needs.LOSS) {
            outside.scheduler().sleep(CHECKPOINT_MS);
            loseRecords();
            machines.start();
            outside.scheduler().sleep(CHECKPOINT_MS);
        }
        call(rpc("metadata", "{topics:['orders']}")); // for its id
        change.given().forEach(this::call);
        outside.scheduler().sleep(CALM_MS);
    }

    /** Kills the brokers, and empties the partitions of {@code orders}. */
    void loseRecords() {
        machines.crash(this::emptySegments);
    }

    private void emptySegments(MachineDisk disk) {
        try {
            for (int i = 0; i < partitions; i++) {
                disk.cut(Machines.DATA.resolve("orders-" + i + "/00000000000000000000.log"), 0);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

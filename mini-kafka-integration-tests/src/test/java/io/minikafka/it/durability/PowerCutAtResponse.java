package io.minikafka.it.durability;

import static io.minikafka.it.durability.Call.rpc;
import static io.minikafka.it.durability.Simulation.CALM_MS;

import io.minikafka.broker.disk.MachineDisk;
import io.minikafka.broker.simulation.runtime.SimulatedProcess;
import io.minikafka.it.durability.Change.Needs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Makes one change on slow disks. At the moment of the response, all brokers lose power and everything that they have not synced. */
final class PowerCutAtResponse {
    private static final int CHECKPOINT_MS = 30_000;

    private final SimulatedProcess outside;
    private final Change change;
    private final Path bucket;
    private final Machines machines;
    private final Caller caller;
    private String seen = ""; // at the latest look at the effect

    PowerCutAtResponse(Simulation simulation, SimulatedProcess outside, Change change) {
        this.outside = outside;
        this.change = change;
        this.bucket = simulation
                .folder()
                .resolve("bucket-" + outside.scheduler().random().nextLong());
        this.machines = new Machines(outside, simulation.ids(), settings(simulation));
        this.caller = new Caller(outside, simulation.ids(), change.needs() == Needs.LOGINS);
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

    void run() {
        prepare();
        if (hasEffect()) {
            throw new AssertionError("the effect is there before the request: " + seen);
        }

        machines.slowDown();
        caller.call(change.request());
        change.ending().ifPresent(caller::call);
        machines.crash(MachineDisk::cutPowerToSynced);

        if (change.effect() instanceof Effect.Shown) {
            machines.start();
            outside.scheduler().sleep(CALM_MS);
        }
        if (!hasEffect()) {
            throw new AssertionError("the change is lost: " + seen);
        }
    }

    private void prepare() {
        machines.start();
        outside.scheduler().sleep(CALM_MS);
        String replicas = change.needs() == Needs.CLUSTER ? "replicas:[{brokers:[1,2,3]}]" : "partitions:1";
        caller.call(rpc("createTopics", "{topics:[{name:'orders'," + replicas + "}]}"));
        caller.call(rpc("produce", "{partitions:[{" + Changes.ORDERS + ",records:[{value:'a'},{value:'b'}]}]}"));
        if (change.needs() == Needs.SOURCE) {
            List<Integer> source = List.of(Changes.SOURCE);
            new Machines(outside, source, Map.of()).start();
            new Caller(outside, source, false).call(rpc("createTopics", "{topics:[{name:'events'}]}"));
        } else if (change.needs() == Needs.LOSS) {
            outside.scheduler().sleep(CHECKPOINT_MS);
            machines.crash(PowerCutAtResponse::emptySegment);
            machines.start();
            outside.scheduler().sleep(CHECKPOINT_MS);
        }
        caller.call(rpc("metadata", "{topics:['orders']}")); // for its id
        change.given().forEach(caller::call);
        outside.scheduler().sleep(CALM_MS);
    }

    private static void emptySegment(MachineDisk disk) {
        try {
            disk.cut(Machines.DATA.resolve("orders-0/00000000000000000000.log"), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean hasEffect() {
        return switch (change.effect()) {
            case Effect.Shown shown -> {
                seen = caller.call(shown.probe()).toString().replace("\"", "");
                yield shown.pattern().matcher(seen).find() == shown.appears();
            }
            case Effect.OnEachDisk(String text) -> {
                Map<Integer, List<Path>> files = machines.filesWith(text);
                seen = files.toString();
                yield files.size() == machines.ids().size();
            }
            case Effect.InMetadataLog log -> log.holds().test(machines.decided());
            case Effect.InBucket(String text) -> isInBucket(text);
        };
    }

    private boolean isInBucket(String text) {
        try (Stream<Path> paths = Files.walk(bucket)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.minikafka.it.durability;

import static io.minikafka.it.durability.Simulation.CALM_MS;

import io.minikafka.broker.disk.MachineDisk;
import io.minikafka.broker.simulation.runtime.SimulatedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Makes one change on slow disks. At the moment of the response, all brokers lose power and everything that they have not synced. */
final class PowerCutAtResponse {
    private final SimulatedProcess outside;
    private final Change change;
    private final Stage stage;
    private final Machines machines;
    private final Caller caller;
    private String seen = ""; // at the latest look at the effect

    PowerCutAtResponse(Simulation simulation, SimulatedProcess outside, Change change) {
        this.outside = outside;
        this.change = change;
        this.stage = new Stage(simulation, outside, change, 1, Map.of());
        this.machines = stage.machines;
        this.caller = stage.caller;
    }

    void run() {
        stage.prepare();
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
        try (Stream<Path> paths = Files.walk(stage.bucket)) {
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

package io.minikafka.it.soak;

import io.minikafka.common.api.Metadata;
import io.minikafka.it.clients.Admin;
import io.minikafka.it.soak.ClusterFaults.Fault;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * {@code soak.sh --cluster [--brokers N] [MINUTES [SEED [FAULT...]]]}: clients write and read while the brokers of a cluster fail. Prints how
 * often, and ends with 1 where something was wrong. The network and a disk fail too where the program runs as root.
 */
public final class ClusterSoak {
    private static final Duration CALM = Duration.ofSeconds(20);

    private final Path folder;
    private final int count;
    private final Optional<CutNetwork> network;
    private final Random random;
    private final Findings findings = new Findings();

    /** @param count of brokers */
    ClusterSoak(Path folder, int count, Optional<CutNetwork> network, long seed) {
        this.folder = folder;
        this.count = count;
        this.network = network;
        this.random = new Random(seed);
    }

    /** Chooses what happens next, or nothing if it is enough. */
    interface Plan {
        Optional<Fault> next(Random random);
    }

    public static void main(String[] args) throws Exception {
        String missing = Namespaces.isInside() ? "" : Namespaces.missing();
        if (missing.isEmpty() && !Namespaces.isInside()) {
            Process inside = Namespaces.java(ClusterSoak.class, List.of(args))
                    .inheritIO()
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(inside::destroyForcibly));
            System.exit(inside.waitFor());
        }
        List<String> words = new ArrayList<>(List.of(args));
        int count = 3;
        if (!words.isEmpty() && words.get(0).equals("--brokers")) {
            count = Integer.parseInt(words.get(1));
            words.subList(0, 2).clear();
        }
        double minutes = words.isEmpty() ? 10 : Double.parseDouble(words.get(0));
        long seed = words.size() > 1 ? Long.parseLong(words.get(1)) : Seeds.configured();
        List<Fault> faults = words.stream().skip(2).map(Fault::valueOf).toList();
        if (faults.isEmpty()) {
            faults = Stream.of(Fault.values())
                    .filter(fault -> missing.isEmpty() || !fault.needsRoot())
                    .toList();
        }
        Path folder = Files.createTempDirectory("mini-kafka-soak");
        System.err.println(count + " brokers with seed " + seed + " for " + minutes + " minutes in " + folder
                + (missing.isEmpty() ? "" : "; the network and the disks stay whole: " + missing));
        long untilNanos = System.nanoTime() + (long) (minutes * 60e9);
        List<Fault> chosen = faults;
        Optional<CutNetwork> network = missing.isEmpty() ? Optional.of(new CutNetwork(count + 1)) : Optional.empty();
        Findings findings = new ClusterSoak(folder, count, network, seed)
                .run(
                        CALM,
                        random -> System.nanoTime() - untilNanos > 0
                                ? Optional.empty()
                                : Optional.of(chosen.get(random.nextInt(chosen.size()))));
        System.out.println("soak of " + count + " brokers: seed " + seed + ", " + minutes + " minutes: " + findings);
        if (findings.wrong() == 0) {
            BrokerFiles.delete(folder);
        }
        System.exit(findings.wrong() == 0 ? 0 : 1);
    }

    Findings run(Duration calm, Plan plan) throws Exception {
        try (BrokerProcesses brokers = new BrokerProcesses(folder, count, network)) {
            List<Metadata.Partition> partitions;
            brokers.startAll();
            try (Admin admin = new Admin(brokers.addresses())) {
                Streams streams = new Streams(brokers.addresses(), admin, findings);
                streams.start();
                LockSupport.parkNanos(calm.toNanos());
                ClusterFaults faults = new ClusterFaults(brokers, network, admin, streams.writer(), findings, random);
                for (Optional<Fault> next = plan.next(random); next.isPresent(); next = plan.next(random)) {
                    faults.happen(next.get());
                }
                streams.finish();
                System.out.print(faults.report());
                brokers.awaitInSync(Streams.TOPIC, Duration.ofMinutes(1));
                partitions = brokers.partitions(admin, Streams.TOPIC);
            }
            for (int id : brokers.ids()) {
                int status = brokers.stop(id);
                if (status != 143) {
                    findings.wrong("broker " + id + " ended with " + status);
                }
            }
            checkFiles(brokers, partitions);
        }
        return findings;
    }

    private void checkFiles(BrokerProcesses brokers, List<Metadata.Partition> partitions)
            throws IOException, InterruptedException {
        for (int id : brokers.ids()) {
            BrokerFiles.check(brokers.data(id), findings);
        }
        for (Metadata.Partition partition : partitions) {
            String name = Streams.TOPIC + "-" + partition.partition;
            Path first = brokers.data(partition.replicas.get(0)).resolve(name);
            for (int replica : partition.replicas) {
                BrokerFiles.compare(first, brokers.data(replica).resolve(name), findings);
            }
        }
    }
}

package io.minikafka.it;

import io.minikafka.broker.Broker;
import io.minikafka.broker.SettledCluster;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Brokers in this process that keep their metadata log in files, in the folders {@code broker-1} and so on. */
public final class RatisCluster implements AutoCloseable {
    private final Path folder;
    private final List<Integer> ports;
    private final List<String> settings;
    private final Map<Integer, List<String>> ownSettings = new HashMap<>();
    private final NavigableMap<Integer, Broker> running = new ConcurrentSkipListMap<>();

    /** @param settings of all brokers, of the form {@code key=value} */
    public RatisCluster(Path folder, List<Integer> ports, String... settings) {
        this.folder = folder;
        this.ports = ports;
        this.settings = List.of(settings);
    }

    /** Gives one broker further settings. */
    public void set(int id, String... own) {
        ownSettings.put(id, List.of(own));
    }

    /** Starts these brokers at the same time, and returns when they run. If all brokers run then, it waits until the cluster has settled. */
    public void start(int... ids) {
        startUnsettled(ids);
        if (SettledCluster.isComplete(running)) {
            SettledCluster.awaitSettled(running);
        }
    }

    /** The same for a test that needs the time before that. */
    public void startUnsettled(int... ids) {
        CompletableFuture.allOf(IntStream.of(ids)
                        .mapToObj(id -> CompletableFuture.runAsync(
                                () -> running.put(id, started(id)),
                                task -> new Thread(task, "start of broker " + id).start()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    private Broker started(int id) {
        List<String> all = new ArrayList<>(settings);
        all.addAll(ownSettings.getOrDefault(id, List.of()));
        all.add("broker.id=" + id);
        all.add("port=" + ports.get(id - 1));
        all.add("cluster.brokers="
                + ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")));
        try {
            return TestBroker.start(dataFolder(id), all.toArray(new String[0]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Path dataFolder(int id) {
        return folder.resolve("broker-" + id);
    }

    public String address(int id) {
        return TestBroker.addressOf(running.get(id));
    }

    public RawClient connect(int id) throws IOException {
        return new RawClient(running.get(id).address());
    }

    public void stop(int id) {
        running.remove(id).close();
    }

    @Override
    public void close() {
        List.copyOf(running.descendingKeySet()).forEach(this::stop);
    }
}

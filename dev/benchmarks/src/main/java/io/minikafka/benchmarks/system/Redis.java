package io.minikafka.benchmarks.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One Redis server with an append-only file. Without that file, it would lose records when it is killed. */
public final class Redis implements BrokerSystem {
    private static final Program PROGRAM = new Program("redis-server");

    private final boolean syncs;

    public Redis() {
        this(false);
    }

    private Redis(boolean syncs) {
        this.syncs = syncs;
    }

    /** With {@code appendfsync always}. */
    public static Redis synced() {
        return new Redis(true);
    }

    @Override
    public boolean syncs() {
        return syncs;
    }

    @Override
    public String id() {
        return syncs ? clients() + "-synced" : clients();
    }

    @Override
    public String clients() {
        return "redis";
    }

    @Override
    public String name() {
        return syncs ? "Redis, synced" : "Redis";
    }

    @Override
    public Optional<String> version() {
        return Optional.of(PROGRAM.version());
    }

    @Override
    public boolean ours() {
        return false;
    }

    @Override
    public Optional<String> missing() {
        return PROGRAM.missing();
    }

    @Override
    public void prepare(Path folder) {} // an empty folder is enough

    @Override
    public Server start(Path folder, Map<String, String> settings, List<String> jvm) {
        Path data = folder.resolve("data");
        try {
            Files.createDirectories(data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        int port = Ports.free();
        ProcessBuilder command = PROGRAM.command(
                "--bind",
                "127.0.0.1",
                "--port",
                Integer.toString(port),
                "--dir",
                data.toString(),
                "--appendonly",
                "yes",
                "--appendfsync",
                syncs ? "always" : "everysec",
                "--save",
                "");
        return new Server(command, port, folder.resolve("redis.log"));
    }

    @Override
    public List<Server> startCluster(Path folder, Map<String, String> settings) {
        throw new UnsupportedOperationException("no benchmark has a cluster of " + name());
    }

    @Override
    public String described() {
        if (syncs) {
            return "a stream with `appendfsync always`, through Jedis. It acknowledges a record that is synced to disk";
        }
        return "a stream with `appendonly yes` and `appendfsync everysec`, through Jedis (`XADD`, `XREAD BLOCK`). It acknowledges a record that is written to its file, and syncs once a second";
    }
}

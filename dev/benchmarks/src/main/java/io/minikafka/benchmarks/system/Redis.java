package io.minikafka.benchmarks.system;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One Redis server with an append-only file. Without that file, it would lose records when it is killed. */
public final class Redis implements BrokerSystem {
    private static final Program PROGRAM = new Program("redis-server");

    @Override
    public String id() {
        return "redis";
    }

    @Override
    public String name() {
        return "Redis";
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
        int port = Ports.free();
        ProcessBuilder command = PROGRAM.command(
                "--bind",
                "127.0.0.1",
                "--port",
                Integer.toString(port),
                "--dir",
                folder.toString(),
                "--appendonly",
                "yes",
                "--appendfsync",
                "everysec",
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
        return "a stream with `appendonly yes` and `appendfsync everysec`, through Jedis (`XADD`, `XREAD BLOCK`). It acknowledges a record that is written to its file, and syncs once a second";
    }
}

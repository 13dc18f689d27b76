package io.minikafka.benchmarks.system;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One NATS server with JetStream. */
public final class Nats implements BrokerSystem {
    private static final Program PROGRAM = new Program("nats-server");

    @Override
    public String id() {
        return "nats";
    }

    @Override
    public String name() {
        return "NATS";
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
                "--addr",
                "127.0.0.1",
                "--port",
                Integer.toString(port),
                "--jetstream",
                "--store_dir",
                folder.toString());
        return new Server(command, port, folder.resolve("nats.log"));
    }

    @Override
    public List<Server> startCluster(Path folder, Map<String, String> settings) {
        throw new UnsupportedOperationException("no benchmark has a cluster of " + name());
    }

    @Override
    public String described() {
        return "a JetStream stream with file storage, through jnats (`publishAsync`, a push consumer without acknowledgements). It acknowledges a record that its file store has taken, and syncs later";
    }
}

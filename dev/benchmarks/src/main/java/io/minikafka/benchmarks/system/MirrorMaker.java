package io.minikafka.benchmarks.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Apache Kafka's MirrorMaker 2 in its dedicated mode. The brokers of this system, which it writes to, are Mini Kafka's. */
public final class MirrorMaker implements BrokerSystem {
    private final BrokerSystem target = new MiniKafka();

    @Override
    public String id() {
        return "mirror-maker";
    }

    @Override
    public String name() {
        return "MirrorMaker 2";
    }

    @Override
    public boolean ours() {
        return false;
    }

    @Override
    public void prepare(Path folder) {
        target.prepare(folder);
    }

    @Override
    public Server start(Path folder, Map<String, String> settings, List<String> jvm) {
        return target.start(folder, settings, jvm);
    }

    @Override
    public List<Server> startCluster(Path folder, Map<String, String> settings) {
        return target.startCluster(folder, settings);
    }

    /** Starts the process that copies a topic. It listens on no port. */
    public static Server copy(String topic, Server from, Server to, Path folder, List<String> jvm) throws IOException {
        List<String> settings = new ArrayList<>(List.of(
                "clusters=source,target",
                "source.bootstrap.servers=" + from.address(),
                "target.bootstrap.servers=" + to.address(),
                "source->target.enabled=true",
                "source->target.topics=" + topic,
                "target->source.emit.heartbeats.enabled=false",
                "replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy",
                "tasks.max=" + Runtime.getRuntime().availableProcessors(),
                "target.session.timeout.ms=60000", // it stands still while the backlog is written
                "plugin.discovery=service_load",
                "replication.factor=1"));
        List.of(
                        "checkpoints.topic",
                        "heartbeats.topic",
                        "offset-syncs.topic",
                        "offset.storage",
                        "status.storage",
                        "config.storage")
                .forEach(internal -> settings.add(internal + ".replication.factor=1"));
        Path properties = Files.write(folder.resolve("mirror-maker.properties"), settings);

        List<String> command = new ArrayList<>(List.of(Home.java()));
        command.addAll(Kafka.SCRIPT_OPTIONS);
        command.addAll(jvm);
        command.addAll(List.of("-cp", Home.folder().resolve("dev/benchmarks/mirror-maker/target/lib") + "/*"));
        command.addAll(List.of("org.apache.kafka.connect.mirror.MirrorMaker", properties.toString()));
        return new Server(new ProcessBuilder(command), 0, folder.resolve("mirror-maker.log"));
    }

    @Override
    public String described() {
        return "one process in dedicated mode with Kafka's Java options, a task for each core, and otherwise the default settings of its clients. It writes to a Mini Kafka";
    }
}

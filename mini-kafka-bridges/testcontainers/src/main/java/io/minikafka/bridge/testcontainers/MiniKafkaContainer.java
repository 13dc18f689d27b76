package io.minikafka.bridge.testcontainers;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import io.minikafka.test.MiniKafka;
import io.minikafka.test.bridge.KafkaSettings;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.lifecycle.Startables;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/**
 * Looks like a container to Testcontainers and Spring, but runs a broker in this process. Its {@code KAFKA_*} variables become settings.
 *
 * <p>Threads: one configures it; any may start, use and stop it.
 *
 * @param <S> the subclass, which the methods for configuration return
 */
public abstract class MiniKafkaContainer<S extends MiniKafkaContainer<S>> extends GenericContainer<S> {
    private static final String VARIABLE = "KAFKA_";

    private final DockerImageName imageName;
    private final int clientPort;
    private final Object lifecycle = new Object();
    private boolean hasModifier;
    private volatile MiniKafka kafka; // null unless it runs; written under the monitor of lifecycle

    /**
     * Prepares a broker, without starting it.
     *
     * @param clientPort the port in the image at which clients connect
     */
    @SuppressWarnings("this-escape") // Testcontainers has no other way to expose the port
    protected MiniKafkaContainer(DockerImageName imageName, int clientPort) {
        super(imageName);
        this.imageName = imageName;
        this.clientPort = clientPort;
        addExposedPort(clientPort);
    }

    @Override
    public void start() {
        synchronized (lifecycle) {
            if (kafka != null) {
                return;
            }
            configure();
            if (getNetwork() != null) {
                throw unreachable("withNetwork");
            }
            if (!getBinds().isEmpty()) {
                throw withoutFiles();
            }
            warnOfIgnored();
            Startables.deepStart(getDependencies()).join();
            kafka = MiniKafka.start(KafkaSettings.adapt(settings()));
            try {
                containerIsStarted(new InspectContainerResponse(), false);
            } catch (Throwable t) {
                stop();
                throw t;
            }
        }
    }

    /** These do no harm in most tests, so they do not fail. */
    private void warnOfIgnored() {
        Map<String, Boolean> isUsed = new TreeMap<>(Map.of(
                "withCommand",
                getCommandParts().length > 0,
                "withNetworkMode",
                getNetworkMode() != null,
                "withCreateContainerCmdModifier",
                hasModifier,
                "KAFKA_LISTENERS",
                getEnvMap().containsKey("KAFKA_LISTENERS"),
                "KAFKA_ADVERTISED_LISTENERS",
                getEnvMap().containsKey("KAFKA_ADVERTISED_LISTENERS")));
        isUsed.values().removeIf(used -> !used);
        if (!isUsed.isEmpty()) {
            KafkaSettings.warn("Mini Kafka ignores " + String.join(", ", isUsed.keySet())
                    + ". It listens only at getBootstrapServers();" + " setPortBindings(List.of(\"PORT:" + clientPort
                    + "\")) gives it a fixed port");
        }
    }

    @Override
    public S withCreateContainerCmdModifier(Consumer<CreateContainerCmd> modifier) {
        hasModifier = true;
        return self();
    }

    private Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>();
        getEnvMap().forEach((variable, value) -> {
            if (variable.startsWith(VARIABLE)) {
                settings.put(settingOf(variable), value);
            }
        });
        settings.put("listeners", "PLAINTEXT://" + getHost() + ":" + fixedPort());
        settings.remove("advertised.listeners");
        return settings;
    }

    private static String settingOf(String variable) {
        return variable.substring(VARIABLE.length())
                .toLowerCase(Locale.ROOT)
                .replace('_', '.')
                .replace("...", "-")
                .replace("..", "_");
    }

    /** 0 unless the test has bound the port for clients to one of the host. */
    private String fixedPort() {
        Pattern binding = Pattern.compile("(\\d+):" + clientPort + "(/tcp)?$");
        return getPortBindings().stream()
                .map(binding::matcher)
                .filter(Matcher::find)
                .map(found -> found.group(1))
                .findFirst()
                .orElse("0");
    }

    @Override
    public void stop() {
        synchronized (lifecycle) {
            if (kafka != null) {
                containerIsStopping(new InspectContainerResponse());
                kafka.close();
                kafka = null;
                containerIsStopped(new InspectContainerResponse());
            }
        }
    }

    /** The broker's address, for {@code bootstrap.servers}. */
    public String getBootstrapServers() {
        MiniKafka running = kafka;
        if (running == null) {
            throw new IllegalStateException("the broker has no port, because its container is not started");
        }
        return running.bootstrapServers();
    }

    @Override
    public Integer getMappedPort(int port) {
        String servers = getBootstrapServers();
        if (port != clientPort) {
            throw new IllegalArgumentException("the port is " + port + "; allowed with Mini Kafka: " + clientPort);
        }
        return Integer.valueOf(servers.substring(servers.lastIndexOf(':') + 1));
    }

    @Override
    public Integer getFirstMappedPort() {
        return getMappedPort(clientPort);
    }

    @Override
    public String getHost() {
        return "localhost";
    }

    @Override
    public boolean isRunning() {
        return kafka != null;
    }

    @Override
    public boolean isCreated() {
        return isRunning();
    }

    /** Null unless the broker runs, as with a container. */
    @Override
    public String getContainerId() {
        return isRunning() ? "mini-kafka" : null;
    }

    @Override
    public String getContainerName() {
        return getContainerId();
    }

    @Override
    public String getDockerImageName() {
        return imageName.asCanonicalNameString();
    }

    @Override
    public String toString() {
        return "Mini Kafka in place of " + getDockerImageName();
    }

    /** Always throws, and so do the methods that need it, such as {@code execInContainer} and {@code getLogs}. */
    @Override
    public DockerClient getDockerClient() {
        throw needsDocker("Docker cannot pause it, run commands in it or read its log", "Use Kafka's clients");
    }

    /** Always throws. */
    @Override
    public S withCopyFileToContainer(MountableFile file, String path) {
        throw withoutFiles();
    }

    /** Always throws. */
    @Override
    public S withCopyToContainer(Transferable content, String path) {
        throw withoutFiles();
    }

    /** The failure of a call that is only needed if other containers connect to the broker. */
    protected static UnsupportedOperationException unreachable(String call) {
        return needsDocker("other containers cannot reach it", "Remove " + call + " if none has to");
    }

    private static UnsupportedOperationException withoutFiles() {
        return needsDocker(
                "files cannot be copied or mounted into it",
                "Give the settings the paths of the files on this machine");
    }

    private static UnsupportedOperationException needsDocker(String limit, String remedy) {
        return new UnsupportedOperationException(
                "mini-kafka-test-testcontainers runs the broker inside the test's process, so " + limit + ". " + remedy
                        + ", or run this test with Testcontainers' own Kafka module");
    }
}

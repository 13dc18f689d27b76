package io.minikafka.doubles;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.minikafka.testing.FreePorts;
import io.minikafka.testing.Prerequisite;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An S3 store on loopback, with the empty bucket {@link #BUCKET}. The program is {@code MINI_KAFKA_TEST_WEED}, or else {@code weed}. If
 * it is missing, the test is skipped, unless {@code -Dminikafka.tools=required}. The value {@code none} always skips the test.
 */
public final class SeaweedFs implements AutoCloseable {
    public static final String BUCKET = "backup";
    public static final String REGION = "us-east-1";
    public static final String ACCESS_KEY = "dummy-access-key";
    public static final String SECRET_KEY = "dummy-secret-key";

    private static final String SOCKET = "s3.sock";
    private static final List<String> SERVERS = List.of("master", "volume", "filer", "s3");

    /** Without the action Admin, an upload does not create a missing bucket. */
    private static final String IDENTITIES = """
            {"identities":[{"name":"test","credentials":[{"accessKey":"%s","secretKey":"%s"}],"actions":["Read","Write","List"]}]}
            """.formatted(ACCESS_KEY, SECRET_KEY);

    private final Process process;
    private final Path folder;
    private final Map<String, Integer> ports;

    private SeaweedFs(Process process, Path folder, Map<String, Integer> ports) {
        this.process = process;
        this.folder = folder;
        this.ports = ports;
    }

    /** Returns when the store accepts uploads. */
    public static SeaweedFs start(Path folder) throws IOException {
        String weed = System.getenv().getOrDefault("MINI_KAFKA_TEST_WEED", "weed");
        assumeFalse(weed.equals("none"), "MINI_KAFKA_TEST_WEED is none");
        Files.writeString(folder.resolve("s3.json"), IDENTITIES);
        Map<String, Integer> ports = choosePorts();
        List<String> command = new ArrayList<>(List.of(
                weed,
                "server",
                "-dir=.",
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=1024",
                "-volume.max=100",
                "-volume.minFreeSpace=100MiB",
                "-filer.localSocket=filer.sock",
                "-s3",
                "-s3.localSocket=" + SOCKET,
                "-s3.port.iceberg=0",
                "-s3.config=s3.json"));
        ports.forEach((option, port) -> command.add("-" + option + "=" + port));
        Path log = folder.resolve("weed.log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        // With more volumes for each bucket, the first uploads wait for many seconds, or fail.
        builder.environment().put("WEED_MASTER_VOLUME_GROWTH_COPY_1", "1");
        SeaweedFs store;
        try {
            store = new SeaweedFs(builder.start(), folder, ports);
        } catch (IOException e) {
            return Prerequisite.missing(weed + " cannot be used: " + e.getMessage());
        }
        try {
            store.awaitBucket(log);
            return store;
        } catch (Throwable t) {
            store.close();
            throw t;
        }
    }

    private static Map<String, Integer> choosePorts() {
        Map<String, Integer> ports = new LinkedHashMap<>();
        for (String server : SERVERS) {
            for (String option : List.of(server + ".port", server + ".port.grpc")) {
                ports.put(option, FreePorts.choose(1).get(0));
            }
        }
        return ports;
    }

    /** A bucket is a directory of the filer, whose own API needs no signature. */
    private void awaitBucket(Path log) {
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    if (!process.isAlive()) {
                        throw new AssertionError("weed has ended: " + new String(Files.readAllBytes(log), UTF_8));
                    }
                    return status("GET", "s3.port", "/status") == 200
                            && status("GET", "master.port", "/dir/assign?collection=" + BUCKET) == 200
                            && status("POST", "filer.port", "/buckets/" + BUCKET + "/") == 201;
                });
    }

    private int status(String method, String portOption, String path) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) address(portOption).resolve(path).toURL().openConnection(Proxy.NO_PROXY);
        try {
            connection.setRequestMethod(method);
            connection.setReadTimeout(30_000);
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    public URI endpoint() {
        return address("s3.port");
    }

    /** The Unix socket of the same API, which another network namespace can reach too. */
    public Path socket() {
        return folder.resolve(SOCKET);
    }

    private URI address(String portOption) {
        return URI.create("http://127.0.0.1:" + ports.get(portOption));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        for (String server : SERVERS) { // no option moves these sockets
            String name = "seaweedfs-" + server + "-grpc-" + ports.get(server + ".port.grpc") + ".sock";
            Path.of("/tmp", name).toFile().delete();
        }
    }
}

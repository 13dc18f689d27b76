package io.minikafka.it.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.SeaweedFs;
import io.minikafka.it.install.Release;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** The archive that brings its own runtime, on a machine without Java. */
@Tag("container")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class ArchiveWithJavaTest {
    /** Writes a record in each format. Each has another codec, because those load native code. */
    private static final String SCHEMAS = """
            echo '{"type":"record","name":"Order","fields":[{"name":"item","type":"string"}]}' >order.avsc
            echo 'syntax = "proto3"; message Order { string item = 1; }' >order.proto
            echo '{"type":"object","properties":{"item":{"type":"string"}}}' >order.json
            for pair in avsc:zstd proto:snappy json:lz4; do
                format=${pair%:*}
                mini-kafka schemas add $format-value order.$format
                printf '{"item": "%s"}' $format | mini-kafka produce $format --create --schema --set compression.type=${pair#*:}
            done
            """;

    @TempDir(factory = TempDirFactory.Standard.class) // too large for the memory
    private static Path folder;

    @AutoClose
    private static Machine machine;

    private static Release release;

    @BeforeAll
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    static void install() throws Exception {
        release = Release.ofLastCommit(folder);
        machine = Machine.start(folder, release);
        machine.run("rm -r /opt/java");
        assertThat(machine.run("find / -xdev -name libjvm.so")).isEmpty();
        machine.run("""
                mkdir '/opt/mini kafka'
                tar -xzf /release/*-linux-*.tar.gz -C '/opt/mini kafka' --strip-components=1
                ln -s '/opt/mini kafka/mini-kafka' /usr/local/bin
                """);
    }

    @Test
    void anyUserCanRunItWhateverJavaHomeSays() throws IOException {
        assertThat(
                        machine.run(
                                "cd /; JAVA_HOME=/missing setpriv --reuid=65534 --regid=65534 --clear-groups mini-kafka --version"))
                .isEqualTo(release.identity());
    }

    @Test
    void itsRuntimeTrustsPublicAuthoritiesAndNeedsNoFileOfItsJdk() throws IOException {
        assertThat(machine.run("/opt/*/runtime/bin/keytool -list -cacerts -storepass changeit"))
                .contains("trustedCertEntry");
        assertThat(machine.run("find /opt -xtype l")).isEmpty();
    }

    @Test
    void itRunsAClusterWithTlsSchemasAndABucketInS3() throws IOException {
        try (SeaweedFs store = SeaweedFs.start(Files.createDirectory(folder.resolve("store")))) {
            int port = firstOfFreePorts();
            String bucket = " --set bucket.url=s3://%s/kafka --set bucket.endpoint=%s"
                    .formatted(SeaweedFs.BUCKET, store.endpoint());
            machine.write("/root/variables", """
                    export AWS_ACCESS_KEY_ID=%s AWS_SECRET_ACCESS_KEY=%s AWS_REGION=%s AWS_EC2_METADATA_DISABLED=true
                    export MINI_KAFKA_BOOTSTRAP=127.0.0.1:%d
                    """.formatted(
                            SeaweedFs.ACCESS_KEY, SeaweedFs.SECRET_KEY, SeaweedFs.REGION, port));
            machine.run("JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1 mini-kafka cluster --secure --port " + port + bucket
                    + " >cluster.log 2>&1 &");
            machine.awaitReady("/root/cluster.log", 3);

            machine.run(SCHEMAS);
            machine.run("mini-kafka bucket save; mini-kafka broker restore --copy --data-dir restored" + bucket);

            assertThat(machine.run("mini-kafka consume avsc proto json"))
                    .contains("{\"item\":\"avsc\"}", "{\"item\":\"proto\"}", "{\"item\":\"json\"}");
            assertThat(machine.run("find restored -name '*.log' -size +0")).contains("avsc-0", "proto-0", "json-0");
            assertThat(machine.run("""
                    cd data/cluster
                    curl -fsS --cacert cluster.pem -u "admin:$(cat */admin-password)" https://$MINI_KAFKA_BOOTSTRAP/metrics
                    """)).contains("jvm_memory_used_bytes");
            assertThat(machine.run("cat data/cluster/*.log"))
                    .doesNotContain("NoClassDefFoundError", "ClassNotFoundException");
        }
    }

    /** Three in a row, below the ports that the system gives to clients. */
    private static int firstOfFreePorts() {
        return IntStream.range(18_400, 18_500)
                .filter(first -> IntStream.range(first, first + 3).allMatch(ArchiveWithJavaTest::isFree))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}

package io.minikafka.it.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.record.Compression;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.TestBatches;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The start of a broker pays only for what is used: classes of other features are loaded when somebody needs them. */
@Timeout(60)
@Tag("process")
final class LazyLoadingTest {
    private static final List<String> HTTP = List.of(
            "io.netty.handler.codec.http.", "io.minikafka.broker.http.HttpServer", "io.minikafka.broker.http.Router");
    private static final List<String> CODECS = List.of("com.github.luben.", "net.jpountz.", "org.xerial.");
    private static final List<String> CLUSTER = List.of("io.minikafka.broker.cluster.", "org.apache.ratis.");

    private static final List<String> SECURITY = List.of(
            "io.minikafka.broker.security.Acl",
            "io.minikafka.broker.security.Audit",
            "io.minikafka.broker.security.Groups",
            "io.minikafka.broker.security.Logins",
            "io.minikafka.broker.security.Users",
            "io.minikafka.broker.request.ClientLogin",
            "io.minikafka.broker.request.Throttle",
            "io.minikafka.broker.tls.Certificates",
            "io.minikafka.common.sasl.",
            "io.netty.handler.ssl.Ssl",
            "org.jose4j.",
            "io.minikafka.broker.security.SingleSignOn",
            "io.minikafka.oidc.",
            "com.nimbusds.");

    private static final List<String> QUEUES =
            List.of("io.minikafka.broker.feature.queue.", "io.minikafka.broker.topic.config.Share");

    private static final List<String> SCHEMAS = List.of(
            "io.minikafka.broker.feature.schema.", "io.minikafka.common.schema.", "io.minikafka.common.formats.");

    private static final List<String> MIRRORS = List.of(
            "io.minikafka.broker.feature.mirror.",
            "io.minikafka.broker.metadata.Mirror",
            "io.minikafka.common.mirror.");
    private static final List<String> BUCKET = List.of("io.minikafka.broker.feature.bucket.");
    private static final List<String> STREAMS =
            List.of("io.minikafka.broker.feature.streams.", "io.minikafka.broker.topic.config.Streams");
    private static final List<String> FORMATS = List.of("io.minikafka.formats.", "org.apache.avro.", "com.networknt.");

    /** The classes through which features enter. Every broker loads them, with their nested classes. */
    private static final List<String> ENTRIES = List.of(
            "io.minikafka.broker.feature.bucket.BucketFeature",
            "io.minikafka.broker.feature.mirror.MirrorFeature",
            "io.minikafka.broker.feature.queue.QueueFeature",
            "io.minikafka.broker.feature.queue.api.QueueSamples",
            "io.minikafka.broker.feature.queue.group.ShareKind",
            "io.minikafka.broker.feature.restproxy.RestProxyFeature",
            "io.minikafka.broker.feature.restproxy.RestProxyApi",
            "io.minikafka.broker.feature.schema.SchemaFeature",
            "io.minikafka.broker.feature.schema.api.RegistryApi",
            "io.minikafka.broker.feature.streams.StreamsFeature",
            "io.minikafka.broker.feature.streams.StreamsKind");

    @TempDir
    private Path folder;

    private BrokerProcess broker;
    private String loadedAtStart;
    private RawClient client;

    @BeforeEach
    void start() throws IOException {
        List<String> program = Stream.concat(
                        Stream.of("-Xlog:class+load:file=" + folder.resolve("classes.log")),
                        BrokerProcess.classPathAndMain().stream())
                .toList();
        broker = BrokerProcess.start(program, folder.resolve("data"));
        loadedAtStart = loaded();
        client = broker.connect();
        BrokerTestBase.createTopic(client, "orders", 1);
        assertThat(loaded()).contains("io.minikafka.broker.topic.");
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        broker.close();
    }

    private Stream<String> loadedOf(List<String> feature) throws IOException {
        return loaded().lines()
                .filter(line -> feature.stream().anyMatch(line::contains))
                .filter(line ->
                        ENTRIES.stream().noneMatch(name -> line.contains(name + " ") || line.contains(name + "$")));
    }

    private String loaded() throws IOException {
        return Files.readString(folder.resolve("classes.log"));
    }

    private void produce(Compression codec) throws IOException {
        byte[] batch = TestBatches.of(codec, codec.name());
        assertThat(client.call(
                                "produce",
                                "{partitions:[{topic:'orders',partition:0,size:" + batch.length + "}]}",
                                batch)
                        .result()
                        .at("/partitions/0")
                        .has("error"))
                .isFalse();
    }

    /** A class that has moved would never be found in the log, and the other tests would pass. */
    @Test
    void theNamesInTheseListsExist() throws IOException {
        List<String> classes = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            addClasses(Path.of(entry), classes);
        }

        assertThat(Stream.of(
                                HTTP, CODECS, CLUSTER, SECURITY, QUEUES, SCHEMAS, MIRRORS, BUCKET, STREAMS, FORMATS,
                                ENTRIES)
                        .flatMap(List::stream))
                .allSatisfy(name -> assertThat(classes.stream().anyMatch(found -> found.startsWith(name)))
                        .as(name)
                        .isTrue());
    }

    private static void addClasses(Path entry, List<String> classes) throws IOException {
        if (Files.isDirectory(entry)) {
            try (Stream<Path> files = Files.walk(entry)) {
                files.forEach(
                        file -> classes.add(entry.relativize(file).toString().replace(File.separatorChar, '.')));
            }
        } else if (entry.toString().endsWith(".jar")) {
            try (ZipFile jar = new ZipFile(entry.toFile())) {
                jar.stream().forEach(file -> classes.add(file.getName().replace('/', '.')));
            }
        }
    }

    @Test
    void theHandlersOfRequestsAreLoadedWithTheFirstRequest() throws IOException {
        assertThat(loadedAtStart)
                .contains("io.minikafka.broker.topic.")
                .doesNotContain("io.minikafka.common.api.CreateTopics$Request")
                .doesNotContain("java.lang.runtime.ObjectMethods"); // compares records, and takes 40 ms to load

        assertThat(loaded()).contains("io.minikafka.common.api.CreateTopics$Request");
    }

    @Test
    void aSingleBrokerLoadsNothingOfClusters() throws IOException {
        assertThat(loaded()).doesNotContain(CLUSTER);
    }

    @Test
    void aBrokerWithoutABucketLoadsNothingOfIt() throws IOException {
        produce(Compression.NONE);

        assertThat(loadedOf(BUCKET)).isEmpty();
    }

    @Test
    void aConsumerGroupLoadsNothingOfStreamsGroups() throws IOException {
        client.call(
                        "consumerGroupHeartbeat",
                        "{groupId:'billing',memberId:'a',memberEpoch:0,subscribedTopics:['orders']}")
                .result();

        assertThat(loadedOf(STREAMS)).isEmpty();
    }

    @Test
    void aBrokerWithoutLoginsLoadsNothingOfThem() throws IOException {
        produce(Compression.NONE);
        assertThat(BrokerTestBase.fetchJson(client, "orders", 0, 0)).isNotNull();

        assertThat(loaded()).doesNotContain(SECURITY);
    }

    @Test
    void theFilterIsLoadedWithTheFirstSearch() throws IOException {
        produce(Compression.NONE);
        BrokerTestBase.fetchJson(client, "orders", 0, 0);
        try (RawHttp http = new RawHttp(broker.address())) {
            http.send(http.head("GET", "/topics/orders/stream?from=earliest") + "\r\n");
            http.readHead();
            http.readRecord();
        }
        assertThat(loaded()).doesNotContain("io.minikafka.broker.filter.", "io.minikafka.common.filter.");

        client.call("fetch", "{format:'json',search:'a',partitions:[{topic:'orders',partition:0,offset:0}]}")
                .result();

        assertThat(loaded())
                .contains("io.minikafka.broker.filter.")
                .doesNotContain("io.minikafka.broker.feature.schema.Schemas");
    }

    @Test
    void queuesAreLoadedWithTheFirstWorker() throws IOException {
        produce(Compression.NONE);
        BrokerTestBase.fetchJson(client, "orders", 0, 0);
        BrokerTestBase.awaitGroups(client);
        assertThat(loadedOf(QUEUES)).isEmpty();

        client.call("receive", "{group:'mailers',topics:['orders'],maxWaitMs:0}")
                .result();

        assertThat(loaded()).contains("io.minikafka.broker.feature.queue.Queues");
    }

    @Test
    void theRegistryIsLoadedWithItsFirstRequestAndTheFormatsWithTheFirstSchema() throws IOException {
        produce(Compression.NONE);
        BrokerTestBase.fetchJson(client, "orders", 0, 0);
        try (RawHttp http = new RawHttp(broker.address())) {
            assertThat(http.get("/metrics").status()).isEqualTo(200);
        }
        assertThat(loadedOf(SCHEMAS)).isEmpty();

        client.call("listSchemas", "{}").result();
        assertThat(loaded())
                .contains("io.minikafka.broker.feature.schema.Schemas")
                .doesNotContain(FORMATS)
                .doesNotContain(CLUSTER);

        client.call("registerSchema", "{subject:'orders-value',schema:'\"int\"'}")
                .result();
        assertThat(loaded()).contains("org.apache.avro.");
    }

    @Test
    void mirrorsAreLoadedWhenTheFirstOneIsCreated() throws IOException {
        produce(Compression.NONE);
        assertThat(client.call("describeMirrors", "{}").result().get("mirrors")).isEmpty();
        try (RawHttp http = new RawHttp(broker.address())) {
            assertThat(http.get("/metrics").status()).isEqualTo(200);
        }
        assertThat(loadedOf(MIRRORS)).isEmpty();

        client.call("createMirror", "{name:'move',source:''}");

        assertThat(loaded())
                .contains("io.minikafka.broker.feature.mirror.Mirrors")
                .doesNotContain(CLUSTER);
    }

    @Test
    void theRestProxyIsLoadedWithItsFirstRequest() throws IOException {
        try (RawHttp http = new RawHttp(broker.address())) {
            assertThat(http.exchange("HEAD", "/topics/orders/stream").status()).isEqualTo(200);
            assertThat(loadedOf(List.of("io.minikafka.broker.feature.restproxy.")))
                    .isEmpty();

            assertThat(http.get("/topics").status()).isEqualTo(200);
        }

        assertThat(loaded()).contains("io.minikafka.broker.feature.restproxy.ProxyRequest");
    }

    @Test
    void httpIsLoadedWhenItIsFirstSpoken() throws IOException {
        assertThat(loaded()).doesNotContain(HTTP);

        try (RawHttp http = new RawHttp(broker.address())) {
            assertThat(http.get("/health/live").status()).isEqualTo(200);
        }

        assertThat(loaded()).contains(HTTP);
    }

    @Test
    void theLibraryOfACodecIsLoadedWhenABatchFirstNeedsIt() throws IOException {
        produce(Compression.NONE);
        produce(Compression.GZIP);
        assertThat(loaded()).doesNotContain(CODECS);

        produce(Compression.LZ4);
        assertThat(loaded()).contains("net.jpountz.").doesNotContain("com.github.", "org.xerial.");

        produce(Compression.SNAPPY);
        produce(Compression.ZSTD);
        assertThat(BrokerTestBase.values(BrokerTestBase.fetchJson(client, "orders", 0, 0)))
                .containsExactly("NONE", "GZIP", "LZ4", "SNAPPY", "ZSTD");
    }
}

package io.minikafka.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.connection.AdvertisedAddress;
import io.minikafka.broker.log.cleaner.CheckConfig;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.security.SecurityConfig;
import io.minikafka.broker.topic.config.GroupDefaults;
import io.minikafka.broker.topic.config.InternalConfigs;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BrokerConfigTest {
    @TempDir
    Path folder;

    @Test
    void onlyTheIdHasToBeGiven() {
        BrokerConfig config = BrokerConfig.of(Map.of("broker.id", "7"));

        assertThat(config.brokerId()).isEqualTo(7);
        assertThat(config.dataDir()).isEqualTo(Path.of("data/broker-7"));
        assertThat(config.listeners().first().host()).isEqualTo("127.0.0.1");
        assertThat(config.listeners().first().port()).isEqualTo(9092);
        assertThat(config.network().maxRequestBytes()).isEqualTo(100 << 20);
        assertThat(defaults(config).maxMessageBytes()).isEqualTo(1_048_588);
        assertThat(defaults(config).log().segmentBytes()).isEqualTo(1 << 30);
        assertThat(defaults(config).compression().type()).isEmpty();
        assertThat(config.autoCreateTopics()).isTrue();
        assertThat(config.defaultPartitions()).isEqualTo(1);
    }

    @Test
    void everyKeyHasItsPlace() {
        Map<String, String> properties = new HashMap<>(
                Map.of("broker.id", "3", "host", "::1", "port", "0", "data.dir", "/x", "num.network.threads", "5"));
        properties.put("max.connections.per.ip", "8");
        properties.put("produce.batching.pause.ms", "12");
        properties.putAll(Map.of(
                "socket.request.max.bytes",
                "2048",
                "queued.max.request.bytes",
                "4096",
                "max.connections",
                "9",
                "connections.max.idle.ms",
                "77",
                "auto.create.topics.enable",
                "false",
                "num.partitions",
                "4",
                "message.max.bytes",
                "1000"));
        properties.putAll(Map.of(
                "log.message.timestamp.type",
                "LogAppendTime",
                "log.segment.bytes",
                "4096",
                "log.roll.ms",
                "8",
                "log.index.interval.bytes",
                "16",
                "log.index.size.max.bytes",
                "1024"));
        properties.putAll(Map.of(
                "log.message.timestamp.before.max.ms",
                "17",
                "log.message.timestamp.after.max.ms",
                "18",
                "log.cleanup.policy",
                "compact,delete",
                "log.retention.ms",
                "19",
                "log.retention.bytes",
                "20",
                "log.flush.policy",
                "interval",
                "log.flush.interval.ms",
                "21",
                "log.flush.interval.messages",
                "22"));
        properties.putAll(Map.of(
                "log.cleaner.delete.retention.ms",
                "23",
                "log.cleaner.min.cleanable.ratio",
                "0.25",
                "log.cleaner.min.compaction.lag.ms",
                "24",
                "log.cleaner.max.compaction.lag.ms",
                "26",
                "log.retention.check.interval.ms",
                "27",
                "log.cleaner.dedupe.buffer.size",
                "1028",
                "log.cleaner.io.max.bytes.per.second",
                "29",
                "log.cleaner.backoff.ms",
                "30",
                "producer.id.expiration.ms",
                "31"));
        properties.putAll(Map.of(
                "log.flush.offset.checkpoint.interval.ms",
                "10",
                "offsets.topic.num.partitions",
                "2",
                "offsets.topic.segment.bytes",
                "1032",
                "offsets.retention.minutes",
                "33",
                "offsets.retention.check.interval.ms",
                "34"));
        properties.putAll(Map.of(
                "offset.metadata.max.bytes",
                "12",
                "group.min.session.timeout.ms",
                "13",
                "group.max.session.timeout.ms",
                "14",
                "group.consumer.heartbeat.interval.ms",
                "15",
                "group.max.size",
                "16"));
        properties.putAll(Map.of(
                "compression.type",
                "lz4",
                "compression.gzip.level",
                "7",
                "compression.lz4.level",
                "8",
                "compression.zstd.level",
                "-9"));
        properties.put("num.flush.threads", "32");
        properties.put("log.journal.file.bytes", "9");
        properties.putAll(
                Map.of("protected.mode", "false", "advertised.host", "broker.example", "advertised.port", "37"));
        properties.put("watchdog.timeout.ms", "38");
        properties.put("disk.timeout.ms", "3800");
        properties.putAll(Map.of(
                "http.max.header.bytes",
                "300",
                "http.max.body.bytes",
                "1025",
                "http.request.timeout.ms",
                "34",
                "http.max.streams",
                "35",
                "http.stream.heartbeat.ms",
                "36",
                "http.allowed.hosts",
                "a.example, b.example"));
        properties.put("group.initial.rebalance.delay.ms", "39");
        properties.put("group.consumer.migration.policy", "Upgrade");
        properties.putAll(Map.of("group.memory.max.bytes", "40"));
        properties.putAll(Map.of(
                "transaction.state.log.num.partitions",
                "41",
                "transaction.state.log.segment.bytes",
                "1042",
                "transaction.max.timeout.ms",
                "43",
                "transactional.id.expiration.ms",
                "44"));
        properties.putAll(Map.of("topic.name.template", "<team>.<type>", "topic.name.case", "snake_case"));
        properties.putAll(Map.of(
                "min.insync.replicas",
                "2",
                "unclean.leader.election.enable",
                "true",
                "log.roll.jitter.ms",
                "38",
                "log.segment.delete.delay.ms",
                "39",
                "log.preallocate",
                "true"));
        properties.putAll(Map.of(
                "cluster.brokers",
                "a:1,b:2/orders",
                "broker.session.timeout.ms",
                "1043",
                "default.replication.factor",
                "2",
                "replica.lag.time.max.ms",
                "1044",
                "num.replica.fetchers",
                "3",
                "replica.move.bytes.per.second",
                "1045",
                "auto.leader.rebalance.enable",
                "false",
                "broker.rack",
                "here"));
        properties.putAll(Map.of(
                "tls",
                "on",
                "tls.required",
                "false",
                "ssl.provider",
                "jdk",
                "ssl.certificate.location",
                "",
                "ssl.key.location",
                "",
                "ssl.keystore.location",
                "/keys",
                "ssl.keystore.type",
                "JKS",
                "ssl.keystore.password",
                "secret"));
        properties.putAll(Map.of(
                "ssl.client.auth",
                "required",
                "ssl.truststore.location",
                "/trusted",
                "ssl.truststore.type",
                "PKCS12",
                "ssl.truststore.password",
                "secret",
                "ssl.principal.mapping.rules",
                "RULE:CN=(.*)/$1/L"));
        properties.putAll(Map.of(
                "sasl.oauthbearer.jwks.endpoint.url",
                "https://id/keys",
                "sasl.oauthbearer.jwks.endpoint.refresh.ms",
                "1045",
                "sasl.oauthbearer.expected.audience",
                "here,there",
                "sasl.oauthbearer.expected.issuer",
                "id",
                "sasl.oauthbearer.groups.claim.name",
                "roles",
                "sasl.oauthbearer.sub.claim.name",
                "name",
                "sasl.oauthbearer.clock.skew.seconds",
                "46"));
        properties.putAll(Map.of(
                "authentication",
                "off",
                "authorization",
                "off",
                "super.users",
                "User:ann; User:bob",
                "allow.everyone.if.no.acl.found",
                "true",
                "admin.password",
                "secret"));
        properties.put("sasl.oauthbearer.allow.unverified.audience", "true"); // see ListenerProviderTest
        properties.put("sasl.oauthbearer.allow.unverified.issuer", "true");
        properties.put("sasl.oauthbearer.expected.client.id", "billing"); // see DocumentedProvidersTest
        properties.put("sasl.oauthbearer.issuer.prefixes", "id=staff,https://id.example=staff");
        properties.put("sasl.oauthbearer.truststore.location", "/provider");
        properties.put("sasl.oauthbearer.truststore.password", "secret");
        properties.put("cluster.keystore.location", "/cluster.p12");
        properties.put("controlled.shutdown.enable", "false");
        properties.put("ssl.key.password", "secret");
        properties.putAll(Map.of(
                "log.format", "json",
                "offsets.topic.replication.factor", "47",
                "transaction.state.log.replication.factor", "48",
                "transaction.state.log.min.isr", "49",
                "group.consumer.session.timeout.ms", "50"));
        properties.putAll(Map.of(
                "process.roles", "broker",
                "controller.quorum.voters", "",
                "controller.quorum.bootstrap.servers", "",
                "controller.listener.names", "",
                "cluster.tag", "green",
                "cluster.fixed.voters", "false",
                "cluster.removal.file", "removed",
                "cluster.joinable", "true"));
        properties.putAll(Map.of(
                "group.share.max.size",
                "51",
                "group.share.max.share.sessions",
                "52",
                "queue.memory.max.bytes",
                "53",
                "create.topics",
                "orders:3:1",
                "schema.registry.max.bytes",
                "5400000"));
        properties.putAll(
                Map.of("ssl.enabled.protocols", "TLSv1.3,TLSv1", "ssl.cipher.suites", "TLS_AES_256_GCM_SHA384"));
        properties.putAll(Map.of(
                "ssl.keystore.key", "", "ssl.keystore.certificate.chain", "", "ssl.truststore.certificates", ""));
        properties.putAll(Map.of("log.local.retention.ms", "1", "log.local.retention.bytes", "2"));
        properties.putAll(Map.of("remote.log.storage.system.enable", "true", "bucket.cache.bytes", "70000000"));
        properties.putAll(Map.of("bucket.url", "s3://acme/kafka", "bucket.endpoint", "http://127.0.0.1:55"));
        properties.putAll(Map.of("bucket.encryption", "aws:kms", "bucket.kms.key.id", "alias/backup"));
        properties.putAll(Map.of("bucket.region", "moon-1", "bucket.interval.ms", "560", "bucket.history.ms", "5700"));
        properties.putAll(Map.of("bucket.verify.interval.ms", "5800", "bucket.verify.bytes.per.second", "59"));
        properties.put("bucket.restore", "60-00000000000000ab --at 1h");
        properties.putAll(Map.of("console.oidc.issuer", "https://id.example", "console.oidc.session.ms", "61000"));
        properties.putAll(Map.of("console.oidc.client.id", "console", "console.oidc.client.secret", "secret"));
        properties.put("console.oidc.scope", "email");
        properties.put("delete.topic.enable", "false");
        properties.put("group.streams.max.size", "55");
        properties.put("group.coordinator.rebalance.protocols", "classic, share");
        properties.putAll(Map.of("log.check.bytes.per.second", "32", "log.check.interval.ms", "1033"));
        GroupDefaults.KEYS.forEach(key -> properties.put(key.name(), "540")); // see GroupSettingsTest
        properties.put("group.share.auto.offset.reset", "latest");
        properties.put("group.share.isolation.level", "read_uncommitted");
        properties.put("group.share.dead.letters.enable", "false");
        assertThat(properties.keySet())
                .containsExactlyInAnyOrderElementsOf(BrokerConfig.KEYS.stream()
                        .filter(key -> !ListenerKeys.KEYS.contains(key)) // they replace others, and have their own test
                        .map(Key::name)
                        .toList());

        BrokerConfig config = BrokerConfig.of(properties);

        assertThat(config.bucket().orElseThrow().toString())
                .contains("s3://acme/kafka", "http://127.0.0.1:55", "moon-1", "interval=PT0.56S", "history=PT5.7S")
                .contains(
                        "verifyInterval=PT5.8S", "verifyBytesPerSecond=59", "60-00000000000000ab, options=[--at, 1h]");
        assertThat(config.cluster().orElseThrow().toString())
                .isEqualTo(
                        "ClusterConfig[name=orders, tag=green, rack=here, role=BROKER, brokers=[a/<unresolved>:1, b/<unresolved>:2], "
                                + "sessionTimeout=PT1.043S, partitions=4, replicationFactor=2, replicaLagMax=PT1.044S, replicaFetchers=3, moveBytesPerSecond=1045, "
                                + "elections=ElectionConfig[unclean=true, preferred=false], controlledShutdown=false, removalFile=Optional[removed]]");
        Map<String, String> withLogins = new HashMap<>(properties);
        withLogins.put("authentication", "required");
        assertThat(BrokerConfig.of(withLogins)
                        .listeners()
                        .first()
                        .sasl()
                        .signOn()
                        .orElseThrow())
                .hasFieldOrPropertyWithValue("issuer.host", "id.example")
                .hasFieldOrPropertyWithValue("client.id", "console")
                .hasFieldOrPropertyWithValue("client.secret", "secret")
                .hasFieldOrPropertyWithValue("client.scope", "email")
                .hasFieldOrPropertyWithValue("lifetime.seconds", 61L);
        assertThat(config.batchingPauseMs()).isEqualTo(12);
        assertThat(config.listeners().first().host()).isEqualTo("::1");
        assertThat(config.listeners().first().port()).isZero();
        assertThat(config.network().toString())
                .isEqualTo("NetworkConfig[threads=5, maxRequestBytes=2048, maxQueuedBytes=4096, "
                        + "maxConnections=9, maxConnectionsPerIp=8, maxIdle=PT0.077S]");
        assertThat(config.tls().toString().replace('\\', '/')) // without the passwords
                .isEqualTo(
                        "TlsConfig[mode=ON, isRequired=false, provider=Optional[JDK], "
                                + "offer=TlsOffer[suites=[TLS_AES_256_GCM_SHA384], unsupported=[TLSv1]], own=Optional[/keys], clientAuth=REQUIRE, "
                                + "trusted=Optional[/trusted (PKCS12)], "
                                + "clientNames=PrincipalMapping[rules=[Rule[source=RULE, pattern=CN=(.*), replacement=$1, letters=L]]], clusterKey=Optional[/cluster.p12]]");
        assertThat(config.security().superUsers()).containsExactlyInAnyOrder("User:ann", "User:bob");
        assertThat(config.security().allowsWithoutAcls()).isTrue();
        assertThat(config.security().adminPassword().orElseThrow().value()).isEqualTo("secret");
        assertThat((config + " " + BrokerConfig.of(withLogins)).replace("console.oidc.client.secret", "a name"))
                .doesNotContain("secret");
        assertThat(config.listeners().first().advertised()).isEqualTo(new AdvertisedAddress("broker.example", 37));
        assertThat(config.http().toString())
                .isEqualTo("HttpConfig[maxHeaderBytes=300, maxBodyBytes=1025, requestTimeout=PT0.034S, maxStreams=35, "
                        + "heartbeat=PT0.036S, allowedHosts=[[::1], broker.example, a.example, b.example]]");
        assertThat(config.queues()).isEqualTo(new QueueLimits(51, 52, 53));
        assertThat(config.schemasMaxBytes()).isEqualTo(5_400_000);
        assertThat(config.dataDir()).isEqualTo(Path.of("/x"));
        assertThat(config.deletesTopics()).isFalse();
        assertThat(config.offersConsumerProtocol()).isFalse();
        assertThat(config.autoCreateTopics()).isFalse();
        assertThat(config.defaultPartitions()).isEqualTo(4);
        assertThat(config.topicNames().toString()).isEqualTo("<team>.<type> in snake_case");
        assertThat(defaults(config).toString())
                .isEqualTo("TopicConfig[log=LogConfig[segmentBytes=4096, segmentMs=8, indexIntervalBytes=16, "
                        + "segmentIndexBytes=1024, timestampType=LOG_APPEND_TIME, "
                        + "retention=RetentionConfig[retentionMs=19, retentionBytes=20], "
                        + "compaction=Optional[CompactionConfig[deleteRetentionMs=23, minDirtyRatio=0.25, minLagMs=24, "
                        + "maxLagMs=26]], flush=FlushConfig[policy=INTERVAL, intervalMs=21, messages=22], diskUse=RECORDS], "
                        + "maxMessageBytes=1000, compression=TopicCompression[type=Optional[LZ4], level=8], "
                        + "timestamps=TimestampBounds[beforeMaxMs=17, afterMaxMs=18], validation=Optional.empty, localRetention=Optional.empty, "
                        + "queues=QueueRetention[consumedBy=[], own=RetentionConfig[retentionMs=-1, retentionBytes=-1], "
                        + "unread=RetentionConfig[retentionMs=19, retentionBytes=20]]]");
        assertThat(config.retentionCheckInterval()).isEqualTo(Duration.ofMillis(27));
        assertThat(config.logCheck()).isEqualTo(new CheckConfig(32, 1033));
        assertThat(config.cleaner().toString())
                .isEqualTo("CleanerConfig[dedupeBufferBytes=1028, ioBytesPerSecond=29, backoffMs=30]");
        assertThat(config.producerIdExpiration()).isEqualTo(Duration.ofMillis(31));
        assertThat(config.checkpointInterval()).isEqualTo(Duration.ofMillis(10));
        assertThat(config.watchdogTimeout()).isEqualTo(Duration.ofMillis(38));
        assertThat(config.diskTimeout()).isEqualTo(Duration.ofMillis(3800));
        assertThat(config.flushThreads()).isEqualTo(32);
        assertThat(config.journalFileBytes()).isEqualTo(9);
        assertThat(config.offsetsTopic().replicationFactor()).isEqualTo(47);
        assertThat(config.transactions().stateTopic().replicationFactor()).isEqualTo(48);
        assertThat(config.transactions().stateTopic().configs()).isEqualTo(Map.of("min.insync.replicas", "49"));
        assertThat(config.offsetsPartitions()).isEqualTo(2);
        assertThat(config.groups().toString())
                .isEqualTo(
                        "GroupConfig[minSessionTimeoutMs=13, maxSessionTimeoutMs=14, consumerSessionTimeoutMs=50, heartbeatIntervalMs=15, "
                                + "initialRebalanceDelayMs=39, "
                                + "limits=Limits[maxSize=16, offsetMetadataMaxBytes=12, memoryBytes=40], "
                                + "expiry=Expiry[retention=PT33M, checkInterval=PT0.034S], migration=UPGRADE, live="
                                + config.groups().live() + "]");
        assertThat(config.transactions().toString())
                .isEqualTo(
                        "TransactionSettings[statePartitions=41, stateSegmentBytes=1042, stateReplicas=48, stateMinInsync=49, "
                                + "coordinator=TransactionConfig[maxTimeoutMs=43, expiration=PT0.044S, maxIds=5000, "
                                + "maxOpenPartitions=20000, maxEpoch=32766]]");
        assertThat(InternalConfigs.compacted(Map.of("__consumer_offsets", config.offsetsSegmentBytes()))
                        .configs())
                .isEqualTo(Map.of(
                        "__consumer_offsets",
                        Map.of("cleanup.policy", "compact", "segment.bytes", "1032"),
                        "__schemas",
                        Map.of("cleanup.policy", "compact", "flush.policy", "commit", "segment.bytes", "67108864")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "::", "192.0.2.7"})
    void anAddressThatOtherMachinesReachIsRefusedWithTheWaysOut(String host) {
        Map<String, String> properties = new HashMap<>(Map.of("broker.id", "1", "host", host));

        assertThatThrownBy(() -> BrokerConfig.of(properties))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(
                        "listen at " + host + " without logins",
                        "port 9092",
                        "--secure",
                        "--host 127.0.0.1",
                        "--set protected.mode=false");
        properties.put("protected.mode", "false");
        assertThat(BrokerConfig.of(properties).listeners().first().host()).isEqualTo(host);
    }

    @Test
    void withLoginsABrokerMayListenEverywhereAndInAClusterItNeedsAKey() {
        Map<String, String> properties = new HashMap<>(
                Map.of("broker.id", "1", "host", "0.0.0.0", "authentication", "required", "authorization", "acl"));

        SecurityConfig security = BrokerConfig.of(properties).security();

        assertThat(security.hasLogins()).isTrue();
        assertThat(security.hasAcls()).isTrue();
        properties.put("cluster.brokers", "a:1,b:2,c:3");
        assertThatThrownBy(() -> BrokerConfig.of(properties))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("new-cluster-key")
                .hasMessageContaining("cluster.keystore.location");
        properties.put("cluster.keystore.location", "cluster.p12");
        assertThatThrownBy(() -> BrokerConfig.of(properties))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("tls is off");
        properties.put("tls", "auto");
        assertThat(BrokerConfig.of(properties).tls().isRequired()).isTrue();
    }

    @Test
    void eachSettingMayBeInAFileOrInTheEnvironment() throws IOException {
        Path file = Files.writeString(folder.resolve("password"), "from the file\n");
        Path retention = Files.writeString(folder.resolve("retention"), "7d");
        String variable = OS.WINDOWS.isCurrentOs() ? "SystemRoot" : "PATH";
        BrokerConfig config = BrokerConfig.of(Map.of(
                "broker.id",
                "1",
                "data.dir",
                "${env:" + variable + "}",
                "log.retention.ms",
                "${file:" + retention + "}"));

        assertThat(config.dataDir()).hasToString(System.getenv(variable));
        assertThat(config.topicDefaults()).containsEntry("retention.ms", "604800000");

        assertThat(adminPassword("${file:" + file + "}")).isEqualTo("from the file");
        assertThat(adminPassword("${env:PATH}")).isEqualTo(System.getenv("PATH"));
        assertThatThrownBy(() -> adminPassword("${file:/nowhere/at/all}"))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("admin.password is \"${file:/nowhere/at/all}\", which cannot be read");
    }

    /** Or whoever may change a topic could read the files of the broker. */
    @Test
    void aConfigOfATopicIsNeverInAFile() throws IOException {
        Path file = Files.writeString(folder.resolve("retention"), "7d");
        Map<String, String> configs = Map.of("retention.ms", "${file:" + file + "}");

        assertThatThrownBy(() -> TopicConfig.of("orders", configs, Map.of()))
                .hasMessageContaining("retention.ms is \"${file:" + file + "}\"");
    }

    private static String adminPassword(String text) {
        return BrokerConfig.of(Map.of("broker.id", "1", "admin.password", text))
                .security()
                .adminPassword()
                .orElseThrow()
                .value();
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "127.3.2.1", "::1", "localhost", "unknown.invalid"})
    void protectedModeLetsLoopbackThroughAndLeavesUnknownNamesToTheBind(String host) {
        assertThat(BrokerConfig.of(Map.of("broker.id", "1", "host", host))
                        .listeners()
                        .first()
                        .host())
                .isEqualTo(host);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "::", "broker.example:9092", "two words"})
    void anAdvertisedHostToWhichNobodyCanConnectIsRefused(String host) {
        assertThatThrownBy(() -> BrokerConfig.of(Map.of("broker.id", "1", "advertised.host", host)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("advertised.host is \"" + host + "\"; allowed: host name or address");
    }

    @Test
    void aTopicConfigOverridesTheBrokersDefault() {
        Map<String, String> defaults = TopicConfig.defaults(Map.of("log.retention.ms", "5", "log.roll.ms", "6"));

        TopicConfig compacted = TopicConfig.of("t", Map.of("cleanup.policy", "compact", "segment.ms", "7"), defaults);

        assertThat(compacted.log().retention()).isEqualTo(RetentionConfig.FOREVER);
        assertThat(compacted.log().compaction()).isPresent();
        assertThat(compacted.log().segmentMs()).isEqualTo(7);
        assertThat(TopicConfig.of("t", Map.of(), defaults).log().retention()).isEqualTo(new RetentionConfig(5, -1));
    }

    @Test
    void topicDefaultsThatContradictEachOtherAreRefusedAtTheStart() {
        Map<String, String> properties = Map.of(
                "broker.id",
                "1",
                "log.cleanup.policy",
                "compact",
                "log.cleaner.min.compaction.lag.ms",
                "2",
                "log.cleaner.max.compaction.lag.ms",
                "1");

        assertThatThrownBy(() -> BrokerConfig.of(properties))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("min.compaction.lag.ms is 2; allowed: at most max.compaction.lag.ms, which is 1");
    }

    private static TopicConfig defaults(BrokerConfig config) {
        return TopicConfig.of("any", Map.of(), config.topicDefaults());
    }
}

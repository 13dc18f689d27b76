package io.minikafka.it.cli;

import static io.minikafka.it.cli.CliTestBase.ok;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.it.TestBroker;
import io.minikafka.it.compatibility.IdentityProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code apply} protects a caller whose name only the broker knows, also in a cluster. */
@Timeout(120)
final class ApplyCallersTest {
    private static final String PASSWORD = "correct horse battery";
    private static final String ADMIN = "user=admin\npassword=" + PASSWORD;
    private static final String OWN_ACLS = """
            acls:
              - {user: deploy, cluster: true, allow: all}
              - {user: deploy, topic: '*', allow: all}
              - {user: deploy, group: '*', allow: all}
            """;
    private static final String LOCKED_OUT = "user deploy, who runs this command, would lose alter on the cluster";

    @TempDir
    private Path folder;

    private String address;

    private Ran apply(String login, String file, String... options) throws IOException {
        Path settings = Files.writeString(folder.resolve("login"), login);
        List<String> all = new ArrayList<>(List.of("apply", "-", "--prune", "--yes", "--timeout", "60s"));
        all.addAll(List.of(options));
        all.addAll(List.of("--command-config", settings.toString(), "--bootstrap-server", address));
        return ApplyRuns.withoutCluster(CliTestBase.run(file, Terminals.NONE, all.toArray(new String[0])));
    }

    private void assertRefused(String login, String file, String problem) throws IOException {
        Ran ran = apply(login, file);

        assertThat(ran.err()).contains(problem);
        assertThat(ran.status()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void theOwnerOfACertificateIsNotLockedOut() throws IOException {
        Path certificate = folder.resolve("data/tls/broker.pem");
        try (Broker broker = TestBroker.start(
                folder.resolve("data"),
                "offsets.topic.num.partitions=1",
                "tls=auto",
                "authentication=required",
                "authorization=acl",
                "admin.password=" + PASSWORD,
                "ssl.client.auth=requested",
                "ssl.truststore.location=" + certificate,
                "ssl.principal.mapping.rules=RULE:CN=.*/deploy/")) {
            address = "localhost:" + broker.address().getPort();
            Path identity = Files.writeString(
                    folder.resolve("client.pem"),
                    Files.readString(certificate.resolveSibling("broker.key")) + Files.readString(certificate));
            String trust = "\nssl.truststore.location=" + certificate;
            String deploy = "security.protocol=SSL\nssl.keystore.location=" + identity + trust;
            assertThat(apply("security.protocol=SASL_SSL\n" + ADMIN + trust, OWN_ACLS)
                            .status())
                    .isZero();

            assertRefused(deploy, "acls: []", LOCKED_OUT);
            ok(apply(deploy, OWN_ACLS + "  - {user: '*', topic: orders, allow: read}"));
        }
    }

    @Test
    void theOwnerOfAJsonWebTokenIsNotLockedOutOfACluster() throws Exception {
        IdentityProvider provider = new IdentityProvider(folder);
        ClusterKeyFiles.make(folder.resolve("cluster.p12"), folder.resolve("cluster.pem"));
        Map<String, String> settings = new HashMap<>(Map.of(
                "offsets.topic.num.partitions", "1",
                "authentication", "required",
                "authorization", "acl",
                "admin.password", PASSWORD,
                "tls", "auto",
                "tls.required", "false",
                "cluster.keystore.location", folder.resolve("cluster.p12").toString()));
        provider.brokerSettings().forEach(one -> settings.put(one.split("=", 2)[0], one.split("=", 2)[1]));
        try (TestCluster cluster = new TestCluster(folder.resolve("cluster"), 3, settings)) {
            cluster.start(1, 2, 3);
            address = cluster.bootstrap();
            String deploy = tokenLogin(provider, "deploy");
            assertThat(apply(ADMIN, OWN_ACLS).status()).isZero();
            cluster.awaitMetadata();
            String file = OWN_ACLS + "topics: {orders: {partitions: 3}}\nqueues: {mailers: {topics: jobs}}\n";

            assertRefused(deploy, "acls: []", LOCKED_OUT);
            ok(apply(deploy, file));
            cluster.awaitMetadata();
            ok(apply(deploy, file, "--dry-run"));
            assertThat(ok(apply(deploy, "topics: {}\nqueues: {}")).out())
                    .contains("delete queue mailers\n  ! this abandons 0 unfinished jobs")
                    .contains("delete topic orders\n  ! this deletes all its records (0)");
        }
    }

    private String tokenLogin(IdentityProvider provider, String user) throws IOException {
        Path token = Files.writeString(folder.resolve(user + ".jwt"), provider.tokenOf(user));
        return "sasl.mechanism=OAUTHBEARER\nsasl.oauthbearer.token.endpoint.url=" + token.toUri();
    }
}

package io.minikafka.it.cli;

import static io.minikafka.it.cli.CliTestBase.ok;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code export} and {@code apply} with users and ACLs. */
@Timeout(120)
final class ApplyAccessTest {
    private static final String PASSWORD = "correct horse battery";

    @TempDir
    private Path folder;

    private Broker broker;
    private Path secret;
    private String file;
    private String loginSettings = "";

    private void start(String... more) throws IOException {
        List<String> settings = new ArrayList<>(List.of(
                "offsets.topic.num.partitions=1",
                "authentication=required",
                "authorization=acl",
                "admin.password=" + PASSWORD));
        settings.addAll(List.of(more));
        broker = TestBroker.start(folder.resolve("data"), settings.toArray(new String[0]));
    }

    @BeforeEach
    void applyAUserWithAcls() throws IOException {
        start();
        secret = Files.writeString(folder.resolve("secret"), PASSWORD + "\n");
        file = """
                users:
                  ann:
                    password: ${file:%s}
                acls:
                  - {user: ann, topic: orders*, allow: [read, describe-configs]}
                  - {user: ann, cluster: true, allow: describe}
                  - {user: '*', topic: orders-pii, deny: read, host: '::1'}
                """.formatted(secret);
        assertThat(ok(as("admin", file, "apply", "-")).out())
                .containsSubsequence("deny=read", "create user ann", "allow=read");
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private Ran as(String user, String input, String... args) throws IOException {
        Path login =
                Files.writeString(folder.resolve("login"), loginSettings + "user=" + user + "\npassword=" + PASSWORD);
        List<String> all = new ArrayList<>(List.of(args));
        all.addAll(List.of("--command-config", login.toString(), "--bootstrap-server", TestBroker.addressOf(broker)));
        return ApplyRuns.withoutCluster(CliTestBase.run(input, Terminals.NONE, all.toArray(new String[0])));
    }

    @Test
    void aChangedPasswordIsAppliedOnceAndNeverExported() throws IOException {
        Files.writeString(secret, " a \"new\" \\ ${env:PATH} ü ");

        assertThat(as("admin", file, "apply", "-").status()).isEqualTo(2);
        Ran ran = ok(as("admin", file, "apply", "-", "--yes"));

        String effect = "clients that use the current password lose access\n";
        assertThat(ran.out()).isEqualTo("update user ann\n  password: (new)\n  ! " + effect + "1 change applied\n");

        ok(as("admin", file, "apply", "-", "--dry-run"));
        String exported = ok(as("admin", "", "export")).out();
        assertThat(exported).contains("ann:", "allow: [describe-configs, read]").doesNotContain("password");
        ok(as("admin", exported, "apply", "-", "--prune", "--dry-run"));
    }

    @Test
    void aPasswordIsChangedOnAListenerWithoutScram() throws IOException {
        broker.close();
        start("sasl.enabled.mechanisms=PLAIN");
        loginSettings = "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n";
        ok(as("admin", file, "apply", "-", "--dry-run"));
        ok(as("ann", "", "topics", "list"));
        Files.writeString(secret, "a password after the leak");

        Ran ran = ok(as("admin", file, "apply", "-", "--yes"));

        assertThat(ran.out()).contains("password: (new)");
        assertThat(as("ann", "", "topics", "list").status()).isNotZero();
        ok(as("admin", file, "apply", "-", "--dry-run"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann", "newcomer"})
    void aPasswordThatTheSettingsOfAListenerOverrideIsRefused(String user) throws IOException {
        broker.close();
        start(
                "listeners=SASL_PLAINTEXT://127.0.0.1:0",
                "inter.broker.listener.name=SASL_PLAINTEXT",
                "listener.name.sasl_plaintext.user." + user + "=" + PASSWORD);
        Files.writeString(secret, "a password after the leak");

        Ran ran = as("admin", file.replace("ann", user), "apply", "-", "--yes");

        assertThat(ran.err()).contains(":2: user " + user + " is also a listener user");
        assertThat(ran.status()).isEqualTo(2);
    }

    @Test
    void pruningRemovesDenyAclsLastAndNeverTheOwnUser() throws IOException {
        String wrong = "users:\n  ann: {admin: true}\n  bob:\nacls:\n  - {user: ann, topic: 'a*b', deny: read}";
        assertThat(as("admin", wrong, "apply", "-", "--prune", "--yes").err())
                .contains(
                        "would delete user admin",
                        ":2: user ann has admin: false",
                        ":3: user bob is new",
                        ":5: the name is \"a*b\"");

        Ran pruned = ok(as("admin", "users: {admin: {admin: true}}\nacls: []", "apply", "-", "--prune", "--yes"));

        assertThat(pruned.out()).endsWith("deny=read\n5 changes applied\n");
        assertThat(ok(as("admin", "", "export", "--only", "users,acls")).out())
                .isEqualTo("users:\n  admin:\n    admin: true\nacls: []\n");
    }

    @Test
    void aPrunedUserLosesWhatWasAllowedAlsoWithoutTheSectionAcls() throws IOException {
        Ran pruned = ok(as("admin", "users: {admin: {admin: true}}", "apply", "-", "--prune", "--yes"));

        assertThat(pruned.out()).contains("delete user ann", "allow=read");
        assertThat(ok(as("admin", "", "export", "--only", "acls")).out())
                .contains("orders-pii")
                .doesNotContain("ann");
    }

    @Test
    void thePermissionToDeleteAQueueIsCheckedFirst() throws IOException {
        ok(as(
                "admin",
                "queues: {q: {topics: orders}}\nacls: [{user: ann, group: q, allow: [describe, alter-configs]}]",
                "apply",
                "-"));

        assertThat(as("ann", "queues: {}", "apply", "-", "--prune", "--yes").err())
                .contains("GROUP_AUTHORIZATION_FAILED", "nothing was changed");
    }

    @Test
    void aUserWhoMayOnlyDescribeFindsDrift() throws IOException {
        String more = "topics: {orders: {}}\nacls: [{user: ann, group: g, allow: read}]";

        assertThat(as("ann", more, "apply", "-", "--dry-run").status()).isEqualTo(ExitCode.DRIFT);
        assertThat(as("ann", more, "apply", "-").err()).contains("has 2 problems; nothing was changed");
    }
}

package io.minikafka.it.cli;

import static io.minikafka.it.cli.CliTestBase.ok;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.broker.log.CapturedLog;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.it.TestBroker;
import io.minikafka.it.compatibility.IdentityProvider;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that change ACLs, users and tokens do not lock out their user. The user {@code deploy} is no administrator. */
@Timeout(120)
final class LockoutCommandsTest {
    private static final String PASSWORD = "correct horse battery";

    @TempDir
    private Path folder;

    private Broker broker;

    private void start(String... settings) throws IOException {
        broker = TestBroker.start(
                folder.resolve("data"),
                Stream.concat(
                                Stream.of(
                                        "offsets.topic.num.partitions=1",
                                        "authentication=required",
                                        "admin.password=" + PASSWORD),
                                Stream.of(settings))
                        .toArray(String[]::new));
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private Ran with(String login, String command) throws IOException {
        List<String> all = new ArrayList<>(List.of(command.split(" ")));
        Path file = Files.writeString(folder.resolve("login"), login);
        all.addAll(List.of("--command-config", file.toString(), "--bootstrap-server", TestBroker.addressOf(broker)));
        return CliTestBase.run(PASSWORD + "\n", Terminals.NONE, all.toArray(new String[0]));
    }

    private Ran as(String user, String command) throws IOException {
        return with("user=" + user + "\npassword=" + PASSWORD, command);
    }

    private void addUser(String arguments) throws IOException {
        assertThat(as("admin", "users add --password-stdin " + arguments).status())
                .isZero();
    }

    private MiniKafkaAdmin client(String user) {
        return new MiniKafkaAdmin(
                Map.of("bootstrap.servers", TestBroker.addressOf(broker), "user", user, "password", PASSWORD));
    }

    private static void assertRefused(Ran ran, String reason) {
        assertThat(ran.err()).contains(reason, "nothing was changed", "--force");
        assertThat(ran.status()).isEqualTo(ExitCode.USAGE);
    }

    private static void assertWarned(Ran ran, String warning) {
        assertThat(ran.err()).startsWith("warning: " + warning);
        assertThat(ran.status()).isZero();
    }

    @Test
    void anAclThatLocksOutItsAuthorNeedsForce() throws IOException {
        start("authorization=acl");
        addUser("deploy");
        assertWarned(as("admin", "acls add deploy alter --cluster --yes"), "deploy can then");
        String lost = "you (user deploy) would lose alter on the cluster";

        assertRefused(as("deploy", "acls add * alter --cluster --deny"), lost);
        assertRefused(as("deploy", "acls remove User:deploy alter --cluster --yes"), lost);
        assertWarned(
                as("deploy", "acls remove deploy alter --cluster --dry-run"), "without --dry-run, this is refused");
        assertThat(ok(as("deploy", "acls list")).out()).hasLineCount(2);

        assertWarned(as("deploy", "acls add * all --cluster --deny --force"), lost);
        assertWarned(as("admin", "acls remove --yes * all --cluster"), "every user can then");
        assertWarned(as("deploy", "acls remove --yes deploy alter --cluster --force"), lost);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void exactlyThoseChangesAreRefusedThatWouldLockOut(boolean isOpen) throws IOException {
        start("authorization=acl", "allow.everyone.if.no.acl.found=" + isOpen);
        addUser("deploy");
        if (!isOpen) {
            assertWarned(as("admin", "acls add deploy all --cluster --yes"), "deploy can then");
        }
        Random random = new Random(Seeds.one());
        try (MiniKafkaAdmin admin = client("admin");
                MiniKafkaAdmin deploy = client("deploy")) {
            for (int i = 0; i < 15; i++) {
                List<Acl> stored = admin.listAcls(AclFilter.ALL).join();
                Acl acl = stored.isEmpty() || random.nextBoolean() ? anyAcl(random) : pick(random, stored);
                boolean adds = !stored.contains(acl);
                change(admin, acl, adds);
                boolean locksOut = fails(deploy.listAcls(AclFilter.ALL))
                        || fails(deploy.deleteAcls(List.of(AclFilter.of(unused()))));
                change(admin, acl, !adds);

                Ran ran = as(
                        "deploy",
                        "acls " + (adds ? "add --yes " : "remove --yes ") + acl.principal + " " + acl.operation
                                + " --cluster --host " + acl.host
                                + (acl.permission == AclPermission.DENY ? " --deny" : adds ? "" : " --allow"));

                assertThat(ran.status())
                        .as("%s with %s: %s", acl, stored, ran.err())
                        .isEqualTo(locksOut ? ExitCode.USAGE : ExitCode.OK);
                assertThat(admin.listAcls(AclFilter.ALL).join().equals(stored)).isEqualTo(locksOut);
            }
        }
    }

    private static Acl anyAcl(Random random) {
        return Acl.of(
                pick(random, List.of(AclPermission.values())),
                pick(random, List.of("User:deploy", "User:*", "User:admin")),
                pick(random, List.of("*", "127.0.0.1", "192.0.2.1")),
                pick(random, List.of(AclOperation.ALL, AclOperation.ALTER, AclOperation.DESCRIBE, AclOperation.CREATE)),
                ResourceType.CLUSTER,
                ResourceType.CLUSTER_NAME);
    }

    private static Acl unused() {
        return Acl.of(AclPermission.ALLOW, "User:nobody", Acl.ANY, AclOperation.READ, ResourceType.TOPIC, "none");
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static void change(MiniKafkaAdmin admin, Acl acl, boolean adds) {
        (adds ? admin.createAcls(List.of(acl)) : admin.deleteAcls(List.of(AclFilter.of(acl)))).join();
    }

    private static boolean fails(CompletableFuture<?> call) {
        return call.handle((result, failure) -> failure != null).join();
    }

    @ParameterizedTest
    @ValueSource(strings = {"acl", "off"})
    void theLastAdministratorCanLeaveOnlyAfterAHandOver(String authorization) throws IOException {
        start("authorization=" + authorization);

        assertRefused(as("admin", "users remove admin --yes"), "your own user admin, and leave no administrator");

        addUser("boss --admin --yes");
        assertWarned(as("admin", "users remove admin --yes"), "you would remove your own user admin");
        assertRefused(as("boss", "users remove User:boss --yes"), "leave no administrator");
        assertWarned(as("boss", "users remove boss --yes --force"), "you would remove your own user boss");
    }

    @Test
    void aSuperUserCanTakeOver() throws IOException {
        start("authorization=acl", "super.users=User:ops");

        assertWarned(as("admin", "users remove admin --yes"), "you would remove your own user admin");
    }

    @Test
    void superUsersThatMatchNobodyAreNamedAtStartup() throws IOException {
        try (CapturedLog log = new CapturedLog()) {
            start("authorization=acl", "super.users=User:ann,User:bob;User:*;User:ops-*;User:CN=Ops,O=Acme");

            assertThat(log.warnings())
                    .filteredOn(line -> line.startsWith("super.users has"))
                    .map(line -> line.split("\"", -1)[1])
                    .containsExactlyInAnyOrder("User:ann,User:bob", "User:*", "User:ops-*");
        }
    }

    @Test
    void removingTheTokenInUseGetsAWarning() throws IOException {
        start("authorization=acl");
        JsonNode own = ok(as("admin", "tokens add admin --json")).json().get(0);
        JsonNode other = ok(as("admin", "tokens add admin --json")).json().get(0);
        String login =
                "sasl.mechanism=PLAIN\nuser=admin\npassword=" + own.get("token").asText();

        ok(with(login, "tokens remove --yes " + other.get("id").asText()));

        assertWarned(
                with(login, "tokens remove --yes " + own.get("id").asText()),
                "you would remove the token with which you are logged in");
    }

    @Test
    void theUsersOfAProviderAreNotCalledUnknown() throws IOException {
        List<String> settings = new ArrayList<>(new IdentityProvider(folder).brokerSettings());
        settings.add("authorization=acl");
        start(settings.toArray(new String[0]));

        ok(as("admin", "acls add billing read pay"));
        ok(as("admin", "acls explain billing read pay"));

        assertThat(as("admin", "acls add adnim read pay").err())
                .contains("identity provider", "did you mean admin?")
                .doesNotContain("no user");
    }
}

package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.NewToken;
import io.minikafka.admin.NewUser;
import io.minikafka.admin.UserDescription;
import io.minikafka.broker.Broker;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a broker of its own, where everybody has to log in. */
final class UsersCommandsTest extends CliTestBase {
    private static final String PASSWORD = "correct horse battery";

    @TempDir
    Path own;

    private Broker secure;

    @BeforeEach
    void startWithLogins() throws IOException {
        secure = TestBroker.start(
                own.resolve("data"),
                "offsets.topic.num.partitions=1",
                "authentication=required",
                "authorization=acl",
                "admin.password=" + PASSWORD);
    }

    @AfterEach
    void stop() {
        secure.close();
    }

    private Ran as(String user, String password, String input, String... args) throws IOException {
        Path login = Files.writeString(
                own.resolve(user + ".properties"),
                "user=" + user + "\npassword=" + password + "\nreceive.max.bytes=64MiB\nretry.backoff.ms=1s\n");
        List<String> all = new ArrayList<>(List.of(args));
        addOptions(all, "--command-config", login.toString(), "--bootstrap-server", TestBroker.addressOf(secure));
        return runAsIs(input, Terminals.NONE, new Interrupts(), all.toArray(new String[0]));
    }

    private Ran uncheckedAs(String user, List<String> args) {
        try {
            return as(user, PASSWORD, "line\n", args.toArray(new String[0]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Ran admin(String... args) throws IOException {
        return as("admin", PASSWORD, "", args);
    }

    @Test
    void aNewUserMayDoWhatTheCommandSays() throws IOException {
        ok(admin("topics", "create", "orders-1"));
        ok(admin("topics", "create", "bills"));

        Ran added = admin("users", "add", "billing", "--read", "orders*", "--group", "billing");

        assertThat(added.status()).isZero();
        assertThat(added.err()).isEqualTo("The password of billing, which is shown only now:\n");
        String password = added.out().strip();
        assertThat(password).hasSize(24);
        assertThat(as("billing", password, "", "topics", "list", "--names").out())
                .isEqualTo("orders-1\n");
        assertThat(as("billing", password, "", "users", "list").err()).contains("CLUSTER_AUTHORIZATION_FAILED");
        assertThat(ok(admin("users", "list")).out())
                .containsPattern("(?m)^admin +everything ")
                .containsPattern("(?m)^billing +what ACLs allow .* 0$");
        assertFails(admin("users", "add", "billing"), 1, "users add: user billing already exists");
        assertThat(admin("users", "add", "ann", "--read", "").err()).contains("the name is \"\"");
        assertThat(ok(admin("users", "list")).out()).doesNotContain("ann ");
    }

    @Test
    void forceAcceptsTheNameOfAFutureSubject() throws IOException {
        Ran added = admin("users", "add", "ann", "--write", "Order Created", "--force");
        Ran removed = admin("acls", "remove", "--yes", "ann", "write", "Order Created", "--force");

        assertThat(added.status()).as(added.err()).isZero();
        assertThat(ok(removed).out()).contains("Order Created");
    }

    @Test
    void aRefusalNamesWhatIsMissingAndTheCommandThatAllowsIt() throws IOException {
        ok(admin("topics", "create", "orders"));
        ok(as("admin", PASSWORD, PASSWORD, "users", "add", "ann", "--password-stdin", "--read", "orders"));

        assertThat(as("ann", PASSWORD, "line\n", "produce", "orders").err())
                .contains("topic orders partition 0 failed: User:ann has no permission to write to any topic");
        Map.of(
                        List.of("produce", "bills"), "write bills",
                        List.of("produce", "orders"), "write orders",
                        List.of("consume", "bills"), "read bills",
                        List.of("consume", "orders", "--group", "g"), "read --group g",
                        List.of("topics", "delete", "bills", "--yes"), "delete bills",
                        List.of("topics", "trim", "bills", "--before", "1"), "delete bills",
                        List.of("configs", "set", "bills", "retention.ms=1d"), "alter-configs bills",
                        List.of("clients"), "describe --cluster")
                .forEach((command, permission) -> {
                    Ran ran = uncheckedAs("ann", command);
                    assertThat(ran.err())
                            .hasLineCount(1)
                            .endsWith("; mini-kafka acls add ann " + permission + " allows it\n");
                    assertThat(ran.status()).isEqualTo(1);
                });
    }

    @Test
    void theTombstoneOfAUserWhoMayNotReadGoesToAllPartitions() throws IOException {
        ok(admin("topics", "create", "keys", "-p", "3"));
        ok(as("admin", PASSWORD, "v", "produce", "keys", "--key", "other"));
        ok(as("admin", PASSWORD, PASSWORD, "users", "add", "ann", "--password-stdin", "--write", "keys"));

        ok(as("ann", PASSWORD, "", "produce", "keys", "--tombstone", "--key", "k"));

        assertThat(ok(admin("consume", "keys", "--where", "key == 'k'", "--format", "{partition}"))
                        .out()
                        .lines())
                .containsExactlyInAnyOrder("0", "1", "2");
    }

    @Test
    void theHintsOfQueuesAndSchemasLeadToTheEnd() throws IOException {
        ok(as("admin", PASSWORD, PASSWORD, "users", "add", "ann", "--password-stdin"));
        String schema = Files.writeString(own.resolve("job.avsc"), "\"string\"").toString();

        followHints("queues create mailers jobs");
        ok(as("admin", PASSWORD, "job\n", "produce", "jobs"));
        assertThat(followHints("queues work mailers jobs --max 1 --exec false"))
                .containsExactly("read jobs", "read --group mailers");
        admin("queues", "work", "mailers", "jobs", "--max", "1", "--exec", "sh", "-c", "exit 65");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> admin("queues", "describe", "mailers").out().contains("1 dead letter"));
        assertThat(followHints("queues redrive mailers"))
                .filteredOn(permission -> !permission.startsWith("describe "))
                .containsExactlyInAnyOrder(
                        "describe-configs --group mailers",
                        "read dlq.jobs",
                        "read jobs",
                        "describe-configs jobs",
                        "write jobs",
                        "read --group mailers.redrive",
                        "write --transactional-id mailers.redrive");
        ok(admin("acls", "add", "ann", "describe", "jobs"));
        assertThat(followHints("queues set mailers --dead-letters morgue")).doesNotContain("alter-configs jobs");
        followHints("queues describe mailers");
        followHints("queues reset mailers --to latest --yes");
        assertThat(followHints("queues delete mailers --yes")).contains("alter-configs jobs");
        ok(admin("acls", "remove", "--yes", "ann", "describe", "jobs"));
        assertThat(followHints("schemas add jobs-value " + schema)).contains("write jobs");
        assertThat(followHints("schemas show jobs-value")).containsExactly("describe jobs");
        assertThat(followHints("schemas set jobs-value --compatibility none"))
                .containsExactlyInAnyOrder("describe jobs", "alter-configs jobs");
        followHints("schemas list jobs-value");
        followHints("schemas diff jobs-value 1 1");
        assertThat(followHints("schemas delete jobs-value --yes")).containsExactly("delete jobs");
    }

    @Test
    void aUserWhoMayNotReadDeadLettersGetsAnUpperLimit() throws IOException {
        ok(as("admin", PASSWORD, PASSWORD, "users", "add", "ann", "--password-stdin"));
        ok(admin("queues", "create", "mailers", "jobs"));
        ok(as("admin", PASSWORD, "a\nb\n", "produce", "dlq.jobs", "-H", "__dlq.errors.group=mailers"));
        ok(as("admin", PASSWORD, "c\n", "produce", "dlq.jobs", "-H", "__dlq.errors.group=others"));

        assertThat(followHints("queues discard mailers --at 0:0 --yes"))
                .filteredOn(permission -> !permission.startsWith("describe "))
                .containsExactlyInAnyOrder(
                        "describe-configs --group mailers",
                        "read dlq.jobs",
                        "read jobs",
                        "read --group mailers.redrive",
                        "write --transactional-id mailers.redrive");
        ok(admin("acls", "add", "ann", "describe", "--group", "mailers"));
        ok(admin("acls", "add", "ann", "describe-configs", "--group", "mailers"));
        ok(admin("acls", "add", "ann", "describe", "dlq.jobs"));
        List<String> describe = List.of("queues", "describe", "mailers");
        assertThat(ok(uncheckedAs("ann", describe)).out()).contains("\nat most 3 dead letters in dlq.jobs");
        ok(admin("acls", "add", "ann", "read", "dlq.jobs"));
        ok(admin("acls", "add", "ann", "read", "jobs"));
        assertThat(ok(uncheckedAs("ann", describe)).out()).contains("\nat most 2 dead letters in dlq.jobs");
        ok(admin("acls", "add", "ann", "describe", "--group", "mailers.redrive"));
        assertThat(ok(uncheckedAs("ann", describe)).out()).contains("\n1 dead letter in dlq.jobs");
    }

    /** Gives ann what each refusal names, until the command works. Returns these permissions, and takes them away again. */
    private List<String> followHints(String command) throws IOException {
        List<String> given = new ArrayList<>();
        List<String> words = List.of(command.split(" ", -1));
        for (Ran ran = uncheckedAs("ann", words); ran.status() != 0; ran = uncheckedAs("ann", words)) {
            assertThat(ran.err()).as("%s with %s", command, given).contains("acls add ann ");
            String permission = ran.err().replaceFirst("(?s).*acls add ann (.*) allows it(; then [^\n]*)?\n", "$1");
            assertThat(given).as(command).doesNotContain(permission);
            given.add(permission);
            ok(admin(("acls add ann " + permission).split(" ", -1)));
        }
        for (String permission : given) {
            ok(admin(("acls remove --yes ann " + permission).split(" ", -1)));
        }
        return given;
    }

    @Test
    void aMistypedUserIsNoticed() throws IOException {
        assertThat(admin("acls", "explain", "adnim", "read", "orders").err())
                .isEqualTo("there is no user adnim; did you mean admin?\n");
        assertThat(admin("acls", "explain", "admin", "read", "orders").err()).isEmpty();
        assertThat(admin("acls", "add", "*", "read", "orders").err()).isEmpty();
    }

    @Test
    void aPasswordCanBeChosenAndChanged() throws IOException {
        ok(as(
                "admin",
                PASSWORD,
                "\uFEFFchosen by somebody\r\n",
                "users",
                "add",
                "ann",
                "--admin",
                "--yes",
                "--password-stdin"));
        ok(as("ann", "chosen by somebody", "", "users", "list"));

        JsonNode changed = ok(as("ann", "chosen by somebody", "", "users", "passwd", "ann", "--json"))
                .json()
                .get(0);

        assertThat(as("ann", "chosen by somebody", "", "users", "list").status())
                .isNotZero();
        ok(as("ann", changed.get("password").asText(), "", "users", "list"));
        assertFails(
                as("admin", PASSWORD, "short\n", "users", "passwd", "ann", "--password-stdin"),
                1,
                "users passwd: the password has 5 characters; allowed: 12 to 1000");
    }

    @Test
    void whoIsRemovedCannotLogInAnyMore() throws IOException {
        String password = admin("users", "add", "ann", "--admin", "--yes").out().strip();

        assertFails(admin("users", "remove", "ann"), 2, "users remove: nobody can be asked here");
        assertFails(admin("users", "remove", "an", "--yes"), 4, "users remove: there is no user an");
        ok(admin("users", "remove", "ann", "--yes"));

        assertThat(as("ann", password, "", "topics", "list").status()).isNotZero();
    }

    @Test
    void aNewUserInheritsTheAclsOfARemovedOneOnlyIfTheyWereKept() throws IOException {
        admin("users", "add", "ann", "--read", "orders");
        assertThat(ok(admin("users", "remove", "ann", "--dry-run")).out())
                .containsSubsequence("orders", "user ann with 0 tokens and 1 ACL would be removed");
        ok(admin("users", "remove", "ann", "--yes", "--keep-acls"));
        assertThat(admin("users", "add", "ann").err()).contains("ann also gets the permissions of 1 ACL");

        assertThat(ok(admin("users", "remove", "ann", "--yes")).out()).contains("and 1 ACL was removed");

        assertThat(ok(admin("acls", "list")).out()).startsWith("no ACLs");
    }

    @Test
    void tokensAreListedWithoutTheirSecretsAndRemoved() throws IOException {
        Ran added = admin("tokens", "add", "admin", "--expires", "90d");
        String id = added.err().replaceAll("(?s)^Token (\\w+), .*", "$1");

        assertThat(added.out()).matches("mk_[\\w-]{43}\n");
        assertThat(ok(admin("tokens", "list")).out())
                .containsPattern("(?m)^" + id + " +admin ")
                .doesNotContain(added.out().strip());
        assertThat(ok(admin("tokens", "remove", id, "--dry-run")).out())
                .isEqualTo("token " + id + " of user admin would be removed\n");
        ok(admin("tokens", "remove", id));
        assertThat(ok(admin("tokens", "list")).out()).doesNotContain(id);
        assertFails(admin("tokens", "remove", id, "--yes"), 4, "tokens remove: there is no token " + id);
    }

    @Test
    void programsManageUsersToo() {
        Map<String, String> settings =
                Map.of("bootstrap.servers", TestBroker.addressOf(secure), "user", "admin", "password", PASSWORD);
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(settings)) {
            Optional<String> password = admin.createUser(
                            new NewUser("ann").withRead("orders").withGroups("g"))
                    .join();
            NewToken token = admin.createToken("ann", Duration.ZERO).join();

            assertThat(password.orElseThrow()).hasSize(24);
            assertThat(admin.createUser(new NewUser("bob").asAdmin().withPassword("chosen by bob"))
                            .join())
                    .isEmpty();
            assertThat(admin.changePassword("ann").join()).hasSize(24).isNotEqualTo(password.get());
            List<UserDescription> users = admin.listUsers().join();
            assertThat(users)
                    .extracting(UserDescription::toString)
                    .containsExactly("admin (admin)", "ann", "bob (admin)");
            assertThat(users.get(1).tokens()).hasToString("[" + token.id() + "]");
            assertThat(users.get(1).tokens().get(0).expires()).isEmpty();
            admin.deleteToken(token.id()).join();
            admin.createToken("ann", Duration.ofNanos(1)).join();
            assertThat(admin.listUsers().join().get(1).tokens().get(0).expires())
                    .isPresent();
            admin.deleteUser("ann").join();
            assertThatThrownBy(() -> admin.deleteUser("ann").join()).hasMessageContaining("there is no user ann");
        }
    }

    @Test
    void secretSettingsAreHidden() throws IOException {
        assertThat(ok(admin("configs", "show", "--broker", "admin.password")).out())
                .containsPattern("(?m)^admin.password +\\[hidden] +broker$")
                .doesNotContain(PASSWORD);
        assertThat(ok(admin("configs", "show", "--broker", "--json")).out()).doesNotContain(PASSWORD);
    }

    @Test
    void aBrokerWithoutLoginsHasNoUsers() {
        assertThat(ok(run("users", "list")).out()).startsWith("this broker has no users");
        assertFails(run("users", "add", "ann"), 1, "users add: this broker has no users; it has them if");
    }
}

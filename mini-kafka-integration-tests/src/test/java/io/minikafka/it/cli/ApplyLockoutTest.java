package io.minikafka.it.cli;

import static io.minikafka.it.cli.CliTestBase.ok;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.admin.Admin;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.it.TestBroker;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code apply} says and refuses before it changes who has access. The user {@code deploy} is no administrator. */
@Timeout(120)
final class ApplyLockoutTest {
    private static final String PASSWORD = "correct horse battery";
    private static final String MANAGES = "{user: deploy, cluster: true, allow: all}";
    private static final String USES_TOPICS = "{user: deploy, topic: '*', allow: all}";
    private static final String READS = "{user: billing, topic: 'orders*', allow: read}";
    private static final List<String> OPERATIONS = List.of("read", "write", "describe");
    private static final Pattern EFFECT = Pattern.compile("  ! (.+) (gain|lose)s? (.+) topic ");

    @TempDir
    private Path folder;

    private Broker broker;
    private String password;

    private void start(String setting, String... acls) throws IOException {
        broker = TestBroker.start(
                folder.resolve("data"),
                "offsets.topic.num.partitions=1",
                "authentication=required",
                "authorization=acl",
                "admin.password=" + PASSWORD,
                setting);
        password = "password: '${file:" + Files.writeString(folder.resolve("secret"), PASSWORD) + "}'";
        ok(apply("admin", "users: {deploy: {" + password + "}, billing: {" + password + "}}\n" + acls(acls), "--yes"));
    }

    private void start() throws IOException {
        start("super.users=User:root", MANAGES, USES_TOPICS, READS);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private static String acls(String... entries) {
        return "acls: [" + String.join(", ", entries) + "]\n";
    }

    private Ran as(String user, Terminals terminals, List<String> args) throws IOException {
        Path login = Files.writeString(folder.resolve("login"), "user=" + user + "\npassword=" + PASSWORD);
        List<String> all = new ArrayList<>(args);
        all.addAll(List.of("--command-config", login.toString(), "--bootstrap-server", TestBroker.addressOf(broker)));
        return ApplyRuns.withoutCluster(CliTestBase.run("n\n", terminals, all.toArray(new String[0])));
    }

    private Ran apply(String user, Terminals terminals, String file, String... options) throws IOException {
        List<String> args = new ArrayList<>(List.of(
                "apply", Files.writeString(folder.resolve("f.yaml"), file).toString()));
        args.addAll(List.of(options));
        return as(user, terminals, args);
    }

    private Ran apply(String user, String file, String... options) throws IOException {
        return apply(user, Terminals.NONE, file, options);
    }

    private Ran export(String user, String sections) throws IOException {
        return as(user, Terminals.NONE, List.of("export", "--only", sections));
    }

    private void assertRefused(String user, String file, String problem) throws IOException {
        String before = ok(export("admin", "topics,users,acls")).out();

        Ran ran = apply(user, file, "--prune", "--yes");

        assertThat(ran.err()).contains(problem);
        assertThat(ran.status()).isEqualTo(ExitCode.USAGE);
        assertThat(export("admin", "topics,users,acls").out()).isEqualTo(before);
    }

    @Test
    void theCallerIsNeverLockedOut() throws IOException {
        start();
        ok(apply("deploy", "topics: {orders: {}}"));
        String lost = "user deploy, who runs this command, would lose ";

        assertRefused("deploy", acls(USES_TOPICS, READS), lost + "alter on the cluster");
        assertRefused("deploy", acls("{user: deploy, cluster: true, allow: all, host: 192.0.2.1}"), lost + "alter");
        assertRefused("deploy", acls(MANAGES, "{user: '*', cluster: true, deny: describe}"), lost + "describe");
        assertRefused("deploy", "topics: {orders: {}}\n" + acls(MANAGES), lost + "describe on topic orders");
        assertRefused(
                "deploy",
                "topics: {}\n" + acls(MANAGES, USES_TOPICS, "{user: '*', topic: '*', deny: delete}"),
                lost + "delete on topic orders before");
        assertRefused("deploy", "acls:", "acls has no value");
        assertThat(apply("deploy", acls(), "--prune", "--dry-run").status()).isEqualTo(ExitCode.DRIFT);

        String narrower = acls("{user: deploy, cluster: true, allow: alter, host: 127.0.0.1}");
        ok(apply("deploy", "topics: {}\n" + narrower, "--prune", "--yes"));
        ok(apply("deploy", narrower, "--prune", "--dry-run"));
        ok(apply("admin", acls(), "--prune", "--yes"));
    }

    @Test
    void aSuperUserNeedsNoAcl() throws IOException {
        start("super.users=User:deploy", MANAGES);

        assertThat(ok(apply("deploy", acls(), "--prune", "--yes")).out()).doesNotContain("loses");
    }

    @Test
    void theFirstAndTheLastAclOfAnOpenClusterLockNobodyOutHalfway() throws IOException {
        start("allow.everyone.if.no.acl.found=true");
        String others = "{user: billing, cluster: true, allow: describe, deny: alter}";
        assertRefused("deploy", acls(others), "would lose alter on the cluster");

        Ran closed = apply("deploy", acls(others, MANAGES), "--yes");

        assertThat(closed.out()).contains("every other user loses all access to the cluster");
        assertThat(closed.status()).isZero();
        assertThat(ok(apply("deploy", acls(), "--prune", "--yes")).out())
                .contains("every other user gains all access to the cluster");
    }

    @Test
    void theLastAdministratorStays() throws IOException {
        start();
        String others = "users:\n  deploy:\n  billing:\n";

        assertRefused("deploy", others, "--prune would delete admin, and leave no administrator");
        assertRefused("deploy", "users:", "users has no value");

        assertThat(ok(apply("deploy", others + "  boss: {admin: true, " + password + "}", "--prune", "--yes"))
                        .out())
                .contains("! boss gains all access", "delete user admin\n  ! admin loses all access");
    }

    @Test
    void removingTheLastAdministratorByHandGetsAWarning() throws IOException {
        start();
        List<String> remove = List.of("users", "remove", "admin", "--dry-run");

        assertThat(as("deploy", Terminals.NONE, remove).err()).startsWith("warning: admin is the last administrator");

        ok(apply("admin", "users: {boss: {admin: true, " + password + "}}", "--yes"));
        ok(as("deploy", Terminals.NONE, remove));
    }

    @Test
    void thePlanSaysWhoLosesAndGainsAccess() throws IOException {
        start();
        String deny = acls("{user: '*', topic: '*', deny: all}");

        Ran declined = apply("admin", CliTestBase.PERSON, deny);
        Ran scripted = apply("admin", deny);
        ok(apply("admin", deny, "--yes"));
        Ran opened = apply("admin", CliTestBase.PERSON, acls(MANAGES, USES_TOPICS, READS), "--prune");

        assertThat(declined.out()).endsWith("""
                create acl user=* topic=* deny=all
                  ! billing loses read, describe on topic orders*
                  ! deploy loses all access to topic *
                """);
        assertThat(declined.status()).isEqualTo(ExitCode.DECLINED);
        assertThat(scripted.status()).isEqualTo(ExitCode.USAGE);
        assertThat(opened.out()).contains("  ! billing gains read, describe on topic orders*\n");
        assertThat(opened.err()).contains("of which 1 can change who has access?");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theEffectsAreThoseThatTheBrokerShowsAfterwards(boolean isOpen) throws IOException {
        start("allow.everyone.if.no.acl.found=" + isOpen);
        Random random = new Random(Seeds.one());
        try (Admin admin = new MiniKafkaAdmin(
                Map.of("bootstrap.servers", TestBroker.addressOf(broker), "user", "admin", "password", PASSWORD))) {
            for (int round = 0; round < Seeds.rounds(6); round++) {
                String file = acls(Stream.generate(() -> randomAcl(random))
                        .limit(random.nextInt(7))
                        .toArray(String[]::new));
                Set<List<String>> before = allowed(admin);

                String plan = apply("admin", file, "--prune", "--yes").out();

                Set<List<String>> after = allowed(admin);
                Set<String> real = new TreeSet<>();
                before.stream()
                        .filter(one -> !after.contains(one))
                        .forEach(one -> real.add(one.get(0) + " lose " + one.get(1)));
                after.stream()
                        .filter(one -> !before.contains(one))
                        .forEach(one -> real.add(one.get(0) + " gain " + one.get(1)));
                assertThat(announced(plan)).as(plan).isEqualTo(real);
            }
        }
    }

    private static String randomAcl(Random random) {
        return "{user: '%s', topic: '%s', %s: %s}"
                .formatted(
                        List.of("billing", "deploy", "*").get(random.nextInt(3)),
                        List.of("*", "a*", "ab*", "ab", "b").get(random.nextInt(5)),
                        random.nextInt(3) == 0 ? "deny" : "allow",
                        List.of("all", "read", "write", "describe").get(random.nextInt(4)));
    }

    /** Each element has a user, an operation and a topic. */
    private static Set<List<String>> allowed(Admin admin) {
        Set<List<String>> allowed = new HashSet<>();
        for (String user : List.of("billing", "deploy", "every other user")) {
            for (String operation : OPERATIONS) {
                AclOperation asked = AclOperation.valueOf(operation.toUpperCase(Locale.ROOT));
                Stream.of("ax", "ab", "abx", "b", "x")
                        .filter(topic -> admin.explainAccess(user, asked, ResourceType.TOPIC, topic)
                                .join()
                                .isAllowed())
                        .forEach(topic -> allowed.add(List.of(user, operation, topic)));
            }
        }
        return allowed;
    }

    private static Set<String> announced(String plan) {
        Set<String> announced = new TreeSet<>();
        for (Matcher effect = EFFECT.matcher(plan); effect.find(); ) {
            List<String> words = List.of(effect.group(3).split(",? ", -1));
            for (String user : effect.group(1).split(", ", -1)) {
                for (String operation : OPERATIONS) {
                    if (words.contains("all") || words.contains(operation)) {
                        announced.add(user + " " + effect.group(2) + " " + operation);
                    }
                }
            }
        }
        return announced;
    }

    @Test
    void aNewPasswordNeedsConsentOnATerminal() throws IOException {
        start();
        Files.writeString(folder.resolve("secret"), "of another environment");

        Ran ran = apply("admin", CliTestBase.PERSON, "users: {billing: {" + password + "}}");

        assertThat(ran.status()).isEqualTo(ExitCode.DECLINED);
    }

    @Test
    void anAclForAnUnknownUserGetsAWarning() throws IOException {
        start();

        Ran ran = apply("admin", acls("{user: Billing, topic: orders-pii, deny: read}"));

        assertThat(ran.err()).contains("warning: there is no user Billing", "did you mean billing?");
        assertThat(ran.status()).isZero();
    }

    @Test
    void aDryRunNeedsNoPasswords() throws IOException {
        start();
        String known = "users:\n  billing: {password: '${env:NO_SUCH_VARIABLE}'}\n";

        Ran same = apply("admin", known, "--dry-run");
        Ran more = apply("admin", known + "  carl: {password: '${file:no-such-file}'}", "--dry-run");

        assertThat(same.err()).startsWith("warning: the password of billing was not compared");
        assertThat(same.status()).isZero();
        assertThat(more.out()).contains("create user carl");
        assertThat(more.status()).isEqualTo(ExitCode.DRIFT);
        assertThat(apply("admin", known).status()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void theExportOfARestrictedUserPrunesOnlyForThatUser() throws IOException {
        start();
        ok(apply(
                "admin",
                "topics: {orders: {}, payroll: {}}\n" + acls("{user: billing, topic: 'orders*', allow: all}")));
        assertThat(ok(export("deploy", "topics")).out()).startsWith("topics:");

        Ran partial = export("billing", "topics");

        assertThat(partial.err()).startsWith("warning: user billing may not see all topics");
        assertThat(partial.out()).startsWith("visible-to: billing\n");
        assertRefused("admin", partial.out(), ":1: the file has only the topics that user billing may see");
        ok(apply("admin", partial.out()));
        ok(apply("admin", partial.out() + "scope: {prefixes: orders}", "--prune"));
        assertThat(ok(apply("billing", "visible-to: billing\ntopics: {}", "--prune", "--yes"))
                        .out())
                .contains("delete topic orders");
        apply("admin", acls("{user: deploy, topic: payroll, deny: describe}"), "--yes");
        assertThat(export("deploy", "topics").out()).startsWith("visible-to: deploy\n");
    }

    @Test
    void aScopeCoversUsersAndTheAclsOfItsResources() throws IOException {
        start();

        Ran ran = ok(apply("deploy", "scope: {prefixes: [bill, orders]}\nusers: {}\nacls: []", "--prune", "--yes"));

        assertThat(ran.out().lines().filter(line -> line.startsWith("delete")))
                .containsExactly("delete user billing", "delete acl user=billing topic=orders* allow=read");
    }
}

package io.minikafka.it.cli;

import static io.minikafka.it.cli.CliTestBase.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the commands say and ask before they grant something, or remove a user. */
@Timeout(120)
final class GrantCommandsTest {
    private static final String PASSWORD = "correct horse battery";
    private static final String ALL_ACCESS = "can then get every permission";

    @TempDir
    private Path folder;

    private Broker broker;
    private RawClient admin;

    @BeforeEach
    void start() throws IOException {
        broker = TestBroker.start(
                folder.resolve("data"),
                "offsets.topic.num.partitions=1",
                "authentication=required",
                "authorization=acl",
                "super.users=User:ops",
                "admin.password=" + PASSWORD);
        admin = logIn("admin");
        admin.call("createUser", "{name:'ann',password:'" + PASSWORD + "'}").result();
    }

    @AfterEach
    void stop() throws IOException {
        admin.close();
        broker.close();
    }

    private RawClient logIn(String user) throws IOException {
        RawClient client = new RawClient(broker.address());
        client.call("authenticate", "{user:'" + user + "',password:'" + PASSWORD + "'}")
                .result();
        return client;
    }

    private Ran run(Terminals terminals, String input, String command) throws IOException {
        Path login = Files.writeString(folder.resolve("login"), "user=admin\npassword=" + PASSWORD);
        List<String> all = new ArrayList<>(List.of(command.split(" ")));
        all.addAll(List.of("--command-config", login.toString(), "--bootstrap-server", TestBroker.addressOf(broker)));
        return ApplyRuns.withoutCluster(CliTestBase.run(input, terminals, all.toArray(new String[0])));
    }

    private Ran run(String command) throws IOException {
        return run(Terminals.NONE, "", command);
    }

    private Ran apply(String file, String options) throws IOException {
        return run(Terminals.NONE, file, "apply -" + options);
    }

    private JsonNode acls() throws IOException {
        return admin.call("describeAcls", "{}").result().get("acls");
    }

    private static void assertSays(Ran ran, int status, String... words) {
        assertThat(ran.err()).contains(words);
        assertThat(ran.status()).as(ran.err()).isEqualTo(status);
    }

    @Test
    void exactlyTheGrantsThatLetAUserChangeAccessNeedAConfirmation() throws IOException {
        for (AclOperation operation : ResourceType.CLUSTER.operations()) {
            String command = "acls add ann " + operation + " --cluster";
            int before = acls().size();
            if (operation == AclOperation.ALTER || operation == AclOperation.CLUSTER_ACTION) {
                assertSays(run(command), ExitCode.USAGE, ALL_ACCESS, "--yes");
                assertThat(acls()).hasSize(before);
                assertSays(run(command + " --yes"), ExitCode.OK, ALL_ACCESS);
            } else {
                ok(run(command));
            }
            assertThat(acls()).hasSize(before + 1);
        }
        assertSays(run("acls add * all --cluster"), ExitCode.USAGE, "every user " + ALL_ACCESS);
        ok(run("acls add ann all *"));
        ok(run("acls add ann alter --cluster --deny"));
        assertSays(run("acls remove ann alter --cluster --deny --dry-run"), ExitCode.OK, ALL_ACCESS);
    }

    @Test
    void forceDoesNotReplaceTheConfirmation() throws IOException {
        assertSays(run("acls add ann alter --cluster --force"), ExitCode.USAGE, ALL_ACCESS, "--yes");

        assertThat(acls()).isEmpty();
    }

    @Test
    void aRemovalWarnsOfAllAccessOnlyIfADenyAclGoes() throws IOException {
        run("acls add * alter --cluster --yes");
        run("acls add ann alter --cluster --yes");

        ok(run("acls remove ann alter --cluster --yes"));

        ok(run("acls add ann alter --cluster --deny"));
        assertThat(apply("acls: [{user: '*', cluster: true, allow: alter}]", " --prune --dry-run")
                        .out())
                .contains("ann " + ALL_ACCESS);
    }

    @Test
    void anAdministratorAndASetupFileNeedItToo() throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), PASSWORD);
        String acl = "acls: [{user: ann, cluster: true, allow: alter}]";

        assertSays(run("users add boss --admin"), ExitCode.USAGE, "change users and ACLs", "--yes");
        assertSays(
                apply("users: {boss: {admin: true, password: '${file:" + secret + "}'}}", ""), ExitCode.USAGE, "--yes");
        assertSays(apply(acl, ""), ExitCode.USAGE, "--yes");

        assertThat(acls()).isEmpty();
        assertThat(ok(run("users list")).out()).doesNotContain("boss");
        assertThat(ok(apply(acl, " --yes")).out()).contains("ann " + ALL_ACCESS);
    }

    private Set<String> grantsOf(ResourceType type, String name, AclOperation operation) throws IOException {
        String acl = "{principal:'User:ann',type:'%s',name:'%s',operation:'%s'}".formatted(type, name, operation);
        Set<String> grants = new HashSet<>();
        admin.call("checkAccessChange", "{createAcls:[" + acl + "]}")
                .result()
                .path("grants")
                .forEach(grant -> grants.add(grant.asText()));
        return grants;
    }

    @Test
    void aGrantSaysSomethingElseForEachOperationThatItIncludes() throws IOException {
        for (ResourceType type : ResourceType.values()) {
            String name = type == ResourceType.CLUSTER ? ResourceType.CLUSTER_NAME : "orders";
            assertThat(grantsOf(type, name, AclOperation.ALL)).hasSameSizeAs(type.operations());
            for (AclOperation operation : type.operations()) {
                assertThat(grantsOf(type, name, operation))
                        .as("%s %s", operation, type)
                        .hasSameSizeAs(type.operations().stream()
                                .filter(operation::includes)
                                .toList());
            }
        }
        assertThat(grantsOf(ResourceType.TOPIC, "*", AclOperation.READ)).anyMatch(text -> text.contains("internal"));
        assertSays(run(new Terminals(true, true, true), "", "acls add ann write orders"), ExitCode.OK, "add schemas");
    }

    @Test
    void aRemovedUserHasNoRefusalsAndGetsNothing() throws IOException {
        try (RawClient ann = logIn("ann")) {
            assertThat(ann.call("createUser", "{name:'boss'}").message()).contains("no permission");
        }
        assertThat(admin.call("describeRefusals", "{}").result().toString()).contains("User:ann", "createUser");

        assertThat(run("users remove ann --yes").status()).isZero();

        await().until(() ->
                admin.call("describeRefusals", "{}").result().get("refusals").isEmpty());
        assertSays(run("acls add ann read orders --yes"), ExitCode.USAGE, "user ann was removed", "add the user first");
        assertSays(apply("acls: [{user: ann, topic: orders, allow: read}]", " --yes"), ExitCode.USAGE, "was removed");
        assertThat(acls()).isEmpty();

        run("users add ann");
        ok(run("acls add ann read orders"));
    }

    @Test
    void whatStaysOfARemovedUserIsNamed() throws IOException {
        run("users add ops");
        ok(run("acls add ops read orders --deny"));
        ok(run("quotas set --user ops --client-id slow producer_byte_rate=1000"));
        String[] stays = {"quota of ops", "deny ACL of ops", "super.users"};

        assertSays(run("users remove ops --dry-run"), ExitCode.OK, stays);
        String file = "users: {admin: {admin: true}, ann: {}}";
        assertSays(apply(file, " --prune --dry-run"), ExitCode.DRIFT, stays[0], "orders deny=read stays", stays[2]);
        assertThat(apply(file + "\nquotas: []\nacls: []", " --prune --dry-run").err())
                .contains(stays[2])
                .doesNotContain(stays[0], "ACL");
        ok(run("users remove ann --dry-run"));
    }

    @Test
    void whatASetupFileKeepsOfAPrunedUserIsNamed() throws IOException {
        run("users add shop.app --read shop.orders");
        ok(run("acls add shop.app read payroll --deny"));
        ok(run("quotas set --user shop.app producer_byte_rate=1000"));

        Ran ran = apply("""
                scope: {prefixes: [shop.]}
                users: {}
                acls: [{user: shop.app, topic: shop.orders, allow: read}]
                quotas: [{user: shop.app, producer_byte_rate: 1000}]
                """, " --prune --dry-run");

        assertSays(ran, ExitCode.DRIFT, "shop.orders allow=read", "payroll deny=read", "quota of shop.app stays");
    }

    @Test
    void aSetupFileGrantsNothingToAUserWhomItPrunes() throws IOException {
        String file = "users: {admin: {admin: true}}\nacls: [{user: ann, topic: orders, allow: read}]";

        assertSays(apply(file, " --prune --yes"), ExitCode.USAGE, "user ann would be removed");

        assertThat(acls()).isEmpty();
    }
}

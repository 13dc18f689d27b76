package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The users that a broker has from the configuration of a listener. */
final class ConfiguredUsersCommandsTest extends CliTestBase {
    private static final String ORIGIN = "the configuration of listener OWN";

    private static Broker secure;

    @BeforeAll
    static void startWithAJaasLine() throws IOException {
        secure = TestBroker.start(
                folder.resolve("secure"),
                "offsets.topic.num.partitions=1",
                "listeners=OWN://127.0.0.1:0",
                "listener.security.protocol.map=OWN:SASL_PLAINTEXT",
                "inter.broker.listener.name=OWN",
                "authorization=acl",
                "super.users=User:ann",
                "listener.name.own.user.cy=secret",
                "listener.name.own.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule"
                        + " required user_ann=\"secret\" user_ben=\"secret\";");
    }

    @AfterAll
    static void stop() {
        secure.close();
    }

    private static Ran as(String user, String command) throws IOException {
        return as(user, secure, command);
    }

    private static Ran as(String user, Broker at, String command) throws IOException {
        Path login = Files.writeString(
                folder.resolve("login.properties"), "user=" + user + "\npassword=secret\nsasl.mechanism=PLAIN\n");
        List<String> all = new ArrayList<>(List.of(command.split(" ")));
        addOptions(all, "--command-config", login.toString(), "--bootstrap-server", TestBroker.addressOf(at));
        return runAsIs("", Terminals.NONE, new Interrupts(), all.toArray(new String[0]));
    }

    @Test
    void theCommandsForAclsKnowThem() throws IOException {
        ok(as("ann", "acls add ben read orders"));
        ok(as("ann", "acls explain cy read orders"));

        assertThat(as("ann", "acls explain benn read orders").err()).contains("there is no user benn", "ben?");
    }

    @Test
    void doctorNamesOnlyTheTopicsAtRiskThatTheUserMayDescribe() throws IOException {
        ok(as("ann", "topics create clicks --config flush.policy=os"));
        ok(as("ann", "topics create merger --config flush.policy=os"));
        ok(as("ann", "acls add cy describe --cluster"));
        ok(as("ann", "acls add cy describe-configs --cluster"));
        assertThat(as("cy", "doctor").out())
                .contains("records of 2 topics that you may not describe")
                .doesNotContain("clicks", "merger");

        ok(as("ann", "acls add cy describe clicks"));
        assertThat(as("cy", "doctor").out())
                .contains("records of clicks, 1 topic that you may not describe")
                .doesNotContain("merger");
        assertThat(as("ann", "doctor").out()).contains("records of clicks, merger");
    }

    @Test
    void theyAreListedApartFromWhatScriptsRead() throws IOException {
        Ran usual = as("ann", "users list");

        assertThat(usual.out()).hasLineCount(2).contains("admin");
        assertThat(usual.err()).contains("ann, ben, cy", "--configured");
        assertThat(ok(as("ann", "users list --json")).json()).hasSize(1);
        assertThat(ok(as("ann", "users list --configured")).out()).containsPattern("(?m)^ben +OWN$");
        assertThat(ok(as("ann", "users list --configured --json")).out().lines())
                .hasSize(3)
                .startsWith("{\"name\":\"ann\",\"listeners\":[\"OWN\"]}");
        assertThat(as("ben", "users list --configured").err()).contains("CLUSTER_AUTHORIZATION_FAILED");
    }

    @Test
    void theyAreNamedIfNoUserIsStored() throws IOException {
        try (Broker other = TestBroker.start(
                folder.resolve("other"),
                "listeners=SASL_PLAINTEXT://127.0.0.1:0",
                "inter.broker.listener.name=SASL_PLAINTEXT",
                "sasl.enabled.mechanisms=PLAIN",
                "listener.name.sasl_plaintext.user.cy=secret")) {
            assertThat(as("cy", other, "users remove admin --yes").status()).isZero();

            Ran listed = as("cy", other, "users list");

            assertThat(listed.out()).doesNotContain("nobody has to log in");
            assertThat(listed.err()).contains("Users from the configuration: cy");
        }
    }

    @Test
    void theyCannotBeChanged() throws IOException {
        for (String command :
                List.of("users passwd ben", "users remove ben --yes", "users remove ben --dry-run", "tokens add ben")) {
            Ran refused = as("ann", command);

            assertThat(refused.err()).as(command).contains(ORIGIN, "restart");
            assertThat(refused.status()).isEqualTo(ExitCode.NOT_FOUND);
        }
    }

    @Test
    void aChangeOfAStoredUserWithTheSameNameSaysWhatItLeaves() throws IOException {
        for (String command : List.of("users add ben", "users passwd ben", "users remove ben --yes")) {
            Ran done = as("ann", command);

            assertThat(done.err()).as(command).contains(ORIGIN, "stays valid");
            assertThat(done.status()).isZero();
        }
    }
}

package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.broker.request.Responder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.common.api.ExplainAccess;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands decide by the fields of a response. The broker here replaces its sentences. */
@Tag("slow")
final class RewordedMessagesTest {
    private static final String PASSWORD = "correct horse battery";

    @TempDir
    private static Path folder;

    private static final AtomicInteger EXPLANATIONS = new AtomicInteger();

    private static Broker broker;

    private static volatile boolean listsGroups = true;

    private static BrokerException reworded(BrokerException failure) {
        BrokerException reworded = new BrokerException(failure.code(), "other words");
        failure.details().forEach(reworded::with);
        return reworded;
    }

    private record Rewording<R>(Exchange<R> exchange) implements Responder<R> {
        @Override
        @SuppressWarnings("unchecked") // the result keeps its class
        public Optional<ErrorCode> result(R result, List<LogRegion> regions) {
            exchange.reply(
                    result instanceof ExplainAccess.Result access
                            ? (R) new ExplainAccess.Result(access.allowed, "other words", access.acl, access.decidedBy)
                            : result,
                    regions);
            return Optional.empty();
        }

        @Override
        public void error(BrokerException failure) {
            exchange.fail(reworded(failure));
        }

        @Override
        public void none() {
            exchange.abandon();
        }
    }

    private static final class Hook implements RequestHook {
        @Override
        public <R> void serve(String clientId, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
            if (request instanceof ExplainAccess.Request) {
                EXPLANATIONS.incrementAndGet();
            }
            Exchange<R> reworded = exchange.answeredTo(new Rewording<>(exchange));
            try {
                if (request instanceof ListGroups.Request && !listsGroups) {
                    throw new BrokerException(ErrorCode.UNKNOWN_SERVER_ERROR, "no list");
                }
                handler.accept(reworded);
            } catch (BrokerException e) {
                reworded.fail(e);
            }
        }
    }

    @BeforeAll
    static void startsTheBroker() throws IOException {
        Map<String, String> settings = Map.of(
                "broker.id", "1",
                "port", "0",
                "data.dir", folder.resolve("data").toString(),
                "offsets.topic.num.partitions", "1",
                "authentication", "required",
                "authorization", "acl",
                "allow.everyone.if.no.acl.found", "true",
                "admin.password", PASSWORD);
        broker = Broker.start(
                BrokerConfig.of(settings), FileSystem.local(), BrokerClock.system(), Optional.of(new Hook()));
        Path secret = Files.writeString(folder.resolve("secret"), PASSWORD);
        Path setup = Files.writeString(
                folder.resolve("setup.yaml"),
                "users: {ann: {password: '${file:" + secret + "}'}}\ntopics: {payroll: {}}\n"
                        + "acls: [{user: admin, topic: payroll, allow: all}]");
        ok(as("admin", "", "apply " + setup + " --yes"));
        ok(as("admin", "", "queues create payers bills"));
        ok(
                as(
                        "admin",
                        "bill\n",
                        "produce dlq.bills -H __dlq.errors.group=payers -H __dlq.errors.topic=bills -H __dlq.errors.partition=0"));
    }

    @AfterAll
    static void stopsIt() {
        broker.close();
    }

    @Test
    void aUserWhomTheDefaultAllowsIsNotTakenForAnAdministrator() throws IOException {

        assertThat(ok(as("ann", "", "export --only topics")).out()).startsWith("visible-to: ann\n");
        assertThat(ok(as("admin", "", "export --only topics")).out()).startsWith("topics:");
    }

    @Test
    void oneAnswerShowsThatAnAdministratorSeesAllTopics() throws IOException {
        EXPLANATIONS.set(0);

        ok(as("admin", "", "export --only topics"));

        assertThat(EXPLANATIONS).hasValue(1);
    }

    @Test
    void anExportNamesTheUserWhoMayNotListAcls() throws IOException {

        ok(as("admin", "", "acls add admin describe --cluster --force"));
        try {
            assertThat(ok(as("ann", "", "export --only topics")).out()).startsWith("visible-to: ann\n");
        } finally {
            ok(as("admin", "", "acls remove --yes admin describe --cluster --force"));
        }
    }

    @Test
    void aRedriveOffersForceIfItCannotListTheReaders() throws IOException {

        listsGroups = false;
        try {
            assertThat(as("admin", "", "queues redrive payers").err()).contains("--force skips this check");
        } finally {
            listsGroups = true;
        }
    }

    /** Changes of ACLs print warnings. */
    private static Ran ok(Ran ran) {
        assertThat(ran.status()).as(ran.err()).isZero();
        return ran;
    }

    private static Ran as(String user, String input, String command) throws IOException {
        Path login = Files.writeString(folder.resolve("login"), "user=" + user + "\npassword=" + PASSWORD);
        String options = " --command-config " + login + " --bootstrap-server " + TestBroker.addressOf(broker);
        return CliTestBase.run(input, Terminals.NONE, (command + options).split(" ", -1));
    }
}

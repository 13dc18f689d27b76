package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Terminals;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The commands, {@code apply} and {@code checkLoss} say the same before a change deletes records. */
final class LossWarningsTest extends CliTestBase {
    private static JsonNode rpc(String method, String params) {
        return ok(run("rpc", method, params.replace('\'', '"'), "--json"))
                .json()
                .get(0);
    }

    static final String COMES_BACK =
            "a producer that still runs will create it again, with the default partitions and configs;"
                    + " stop the producers first";

    private static List<String> effects(String change) {
        List<String> effects = new ArrayList<>();
        rpc("checkLoss", change)
                .get("losses")
                .forEach(loss -> loss.get("effects").forEach(effect -> effects.add(effect.asText())));
        return effects;
    }

    /** Three old records, of which a stopped group has read one. */
    private static void fill(String topic) {
        createWithoutRetention(topic, 1);
        produce(topic, "{\"key\":\"k\",\"value\":\"v\",\"timestamp\":1000}\n".repeat(3), "--json");
        rpc(
                "offsetCommit",
                "{'groupId':'of-T','partitions':[{'topic':'T','partition':0,'offset':1}]}".replace("T", topic));
    }

    @Test
    void allThreeCountWhatAShorterRetentionDeletes() {
        fill("orders");
        List<String> expected = List.of(
                "the new retention.ms can delete records",
                "the topic has up to 3 records, and all of them are older than 30 ms",
                "group of-orders has not read 2 of these records");

        Ran declined = run("n\n", PERSON, "configs", "set", "orders", "retention.ms=30");
        Ran plan = run("topics: {orders: {configs: {retention.ms: 30}}}", Terminals.NONE, "apply", "-", "--dry-run");

        assertThat(declined.status()).isEqualTo(ExitCode.DECLINED);
        assertThat(declined.err()).contains(expected).contains("Change topic orders anyway?");
        assertThat(plan.out()).contains(expected);
        assertThat(effects("{'topics':[{'name':'orders','set':{'retention.ms':'30'}}]}"))
                .isEqualTo(expected);
    }

    @Test
    void aRecentRecordDoesNotHideTheOldOnesBehindIt() {
        createWithoutRetention("backfilled", 1);
        produce("backfilled", "{\"value\":\"new\"}\n" + "{\"value\":\"old\",\"timestamp\":1000}\n".repeat(9), "--json");

        assertThat(effects("{'topics':[{'name':'backfilled','set':{'retention.ms':'1h'}}]}"))
                .contains(
                        "the topic has up to 10 records, and each expires at an age of 1h; some may be that old already");
    }

    @Test
    void aSizeLimitIsNotExplainedByTheAgeOfRecords() {
        create("sized", 1);
        produce("sized", "a\nb\n");

        assertThat(effects("{'topics':[{'name':'sized','set':{'retention.bytes':'1000'}}]}"))
                .containsExactly(
                        "the new retention.bytes can delete records",
                        "the topic has up to 2 records, and each partition may keep only its newest 1,000 bytes");
    }

    @Test
    void aScriptNeedsYes() {
        fill("state");

        Ran ran = run("configs", "set", "state", "cleanup.policy=compact");

        assertThat(ran.err()).startsWith("warning: topic state: the new cleanup.policy can delete records\n");
        assertThat(ran.status()).isEqualTo(ExitCode.USAGE);
        assertThat(run("configs", "set", "state", "cleanup.policy=compact", "--yes")
                        .err())
                .contains("can delete records");
        assertThat(run("", PERSON, "configs", "unset", "state", "cleanup.policy", "--yes")
                        .err())
                .contains("the new cleanup.policy can delete records")
                .doesNotContain("[y/N]");
    }

    @Test
    void harmlessAndInvalidChangesLoseNothing() {
        fill("kept");
        create("empty", 1);

        ok(run("", PERSON, "configs", "set", "kept", "max.message.bytes=5000"));
        ok(run("", PERSON, "configs", "set", "empty", "retention.ms=30"));
        assertFails(run("configs", "set", "kept", "cleanup.policy=never"), ExitCode.FAILED, "configs set: ");
        assertThat(effects("{'topics':[{'name':'kept','set':{'retention.ms':'soon'}}],'deleteTopics':['absent']}"))
                .isEmpty();
    }

    @Test
    void aNewDefaultEndangersOnlyTheTopicsThatUseIt() {
        fill("own");
        create("inheriting", 2);
        produce("inheriting", "a\nb\n");

        Ran ran = run("configs", "set", "--broker", "log.retention.ms=1h", "--dry-run");

        assertThat(ran.err())
                .contains("topic inheriting: the topic has up to 2 records, and each expires at an age of 1h")
                .doesNotContain("topic own");
    }

    @Test
    void deletionsNameTheGroupsThatWouldMissRecords() {
        fill("bills");

        ok(run("topics", "trim", "bills", "--before", "1", "--dry-run"));
        assertThat(run("topics", "trim", "bills", "--before", "2", "--dry-run").err())
                .isEqualTo("warning: topic bills: group of-bills has not read 1 of these records\n");
        assertThat(run("topics", "delete", "bills", "--dry-run").err())
                .isEqualTo("warning: topic bills: group of-bills has not read 2 of these records\n"
                        + "warning: topic bills: " + COMES_BACK + "\n");
        assertThat(rpc("checkLoss", "{'deleteRecords':[{'topic':'bills','partition':0,'offset':-1}]}")
                        .at("/losses/0")
                        .toString())
                .contains("\"records\":3,\"groups\":[\"of-bills\"]");
    }

    @Test
    void partitionsWithoutACommitCountAsUnread() {
        create("parcels", 2);
        produce("parcels", "a\n", "--partition", "0");
        ok(run("consume", "parcels", "--group", "couriers"));
        produce("parcels", "b\nc\n", "--partition", "1");

        assertThat(run("topics", "delete", "parcels", "--dry-run").err())
                .isEqualTo("warning: topic parcels: group couriers has not read 2 of these records\n"
                        + "warning: topic parcels: " + COMES_BACK + "\n");
    }

    @Test
    void aQueueCountsItsJobs() {
        ok(run("queues", "create", "mailers", "jobs"));
        produce("jobs", "x\ny\n");

        assertThat(effects("{'deleteQueues':['mailers']}")).containsExactly("this abandons 2 unfinished jobs");
        assertThat(effects("{'deleteTopics':['jobs']}")).contains("queue mailers has 2 unfinished jobs in it");
        assertThat(run("n\n", PERSON, "queues", "set", "mailers", "errors.deadletterqueue.topic.name=")
                        .err())
                .contains("queue mailers: the queue no longer keeps its dead records", "[y/N]");
    }

    @Test
    void aGroupThatHasNoDeadLetterYetLosesTheFutureOnes() {
        String change = "{'groups':[{'name':'plain','set':{'%s':'%s'}}]}";

        assertThat(effects(change.formatted("errors.deadletterqueue.topic.name", "")))
                .containsExactly("the queue no longer keeps its dead records");
        assertThat(effects(change.formatted("share.delivery.count.limit", "3"))).isEmpty();
    }
}

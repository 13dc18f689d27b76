package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A command does what its question has shown, although other clients change things before the answer. */
final class ConfirmedChangesTest extends CliTestBase {
    private static JsonNode rpc(String method, String params) {
        return ok(run("rpc", method, params.replace('\'', '"'), "--json"))
                .json()
                .get(0);
    }

    private static void fill(String topic, int partitions) {
        create(topic, partitions);
        produce(topic, "a\nb\nc\n", "-p", "0");
    }

    private static void replace(String topic) {
        ok(run("topics", "delete", topic, "--yes"));
        fill(topic, 1);
    }

    private static void commit(String name, int partition, int offset) {
        rpc(
                "offsetCommit",
                "{'groupId':'%1$s','partitions':[{'topic':'%1$s','partition':%2$d,'offset':%3$d}]}"
                        .formatted(name, partition, offset));
    }

    @Test
    void aTopicThatWasCreatedAgainIsNeitherTrimmedNorDeleted() throws IOException {
        fill("replaced", 1);

        Ran trim = runWithYesAfter(() -> replace("replaced"), "topics", "trim", "replaced", "--before", "latest");
        assertThat(trim.err()).contains("deleted and created again");
        Ran delete = runWithYesAfter(() -> replace("replaced"), "topics", "delete", "replaced");

        assertThat(delete.err()).contains("deleted and created again");
        assertThat(rpc("listOffsets", "{'partitions':[{'topic':'replaced','partition':0,'timestamp':'latest'}]}")
                        .findValuesAsText("offset"))
                .containsExactly("3");
    }

    @Test
    void applyKeepsATopicThatWasCreatedAgain() throws IOException {
        List.of("pruned-a", "pruned-b", "pruned-c", "pruned-d").forEach(topic -> fill(topic, 1));
        Path file = Files.writeString(folder.resolve("pruned.yaml"), "scope:\n  prefixes: [pruned-]\ntopics: {}\n");

        Ran ran = runWithYesAfter(() -> replace("pruned-c"), "apply", file.toString(), "--prune");

        assertThat(ran.err())
                .contains("cannot delete topic pruned-c: topic pruned-c was deleted and created again", "3 of 4");
        assertThat(ok(run("topics", "list", "--names")).out().lines())
                .filteredOn(name -> name.startsWith("pruned-"))
                .containsExactly("pruned-c");
    }

    @Test
    void aResetSkipsOnlyTheRecordsThatItHasShown() throws IOException {
        fill("skipped", 1);
        commit("skipped", 0, 1);

        runWithYesAfter(() -> produce("skipped", "d\ne\n"), "groups", "reset-offsets", "skipped", "--to", "latest");

        assertThat(rpc("offsetFetch", "{'groupId':'skipped'}").findValuesAsText("offset"))
                .containsExactly("3");
    }

    @Test
    void aResetChangesNothingIfTheGroupHasMovedInOnePartition() throws IOException {
        fill("moved", 2);
        produce("moved", "a\nb\n", "-p", "1");
        commit("moved", 0, 1);
        commit("moved", 1, 1);

        Ran ran = runWithYesAfter(() -> commit("moved", 1, 2), "groups", "reset-offsets", "moved", "--to", "earliest");

        assertThat(ran.err()).contains("the offset of moved-1 has moved from 1 to 2 since the preview");
        assertThat(rpc("offsetFetch", "{'groupId':'moved'}").findValuesAsText("offset"))
                .containsExactly("1", "2");
    }

    @Test
    void aPurgeKeepsLaterJobsAlsoIfAWorkerHasFailedThem() throws IOException {
        rpc(
                "createQueue",
                "{'groupId':'purged','topic':'purged','partitions':1,'configs':{'share.redelivery.backoff.ms':'3600000'}}");
        produce("purged", "a\nb\nc\n");

        runWithYesAfter(
                () -> {
                    produce("purged", "d\ne\n");
                    for (int failed = 0; failed < 5; ) {
                        List<JsonNode> receipts = rpc(
                                        "receive",
                                        "{'group':'purged','topics':['purged'],'maxRecords':5,'maxWaitMs':30000}")
                                .findValues("receipt");
                        assertThat(receipts).isNotEmpty();
                        rpc("acknowledge", "{'group':'purged','release':" + receipts + "}");
                        failed += receipts.size();
                    }
                },
                "queues",
                "purge",
                "purged");

        JsonNode queue = rpc("describeQueues", "{'groups':['purged']}");
        assertThat(queue.findValuesAsText("startOffset")).containsExactly("3");
        assertThat(queue.findValuesAsText("lag")).containsExactly("2");
    }

    @Test
    void theNextTransactionOfAProducerIsNotAborted() throws IOException {
        create("paid", 1);
        String first = begin(rpc("initProducerId", "{'transactionalId':'till'}"));

        Ran ran = runWithYesAfter(
                () -> begin(rpc("endTxn", "{" + first + ",'committed':true}")), "transactions", "abort", "till");

        assertThat(ran.err()).contains("no longer the chosen one");
        assertThat(rpc("describeTransactions", "{'transactionalIds':['till']}").findValuesAsText("state"))
                .containsExactly("ongoing");
    }

    private static String begin(JsonNode ids) {
        String producer = "'transactionalId':'till','producerId':" + ids.get("producerId") + ",'producerEpoch':"
                + ids.get("producerEpoch");
        rpc(
                "produce",
                "{" + producer
                        + ",'partitions':[{'topic':'paid','partition':0,'baseSequence':0,'records':[{'value':'v'}]}]}");
        return producer;
    }
}

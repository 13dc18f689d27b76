package io.minikafka.it.console;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The console counts only what a worker would get. */
@Tag("browser")
final class ConsoleReadyJobsTest extends ConsoleTestBase {
    @Test
    void markersAndSkippedRecordsAreNotReady() {
        rpc.createTopic("bills", 1);
        isolate("read_committed");
        rpc.call(
                "alterOffsets",
                "{'groupId':'payers','share':true,'partitions':[{'topic':'bills','partition':0,'to':'earliest'}]}");
        List<Boolean> outcomes = List.of(true, false, true, true);
        for (int i = 0; i < outcomes.size(); i++) {
            rpc.call(
                    "endTxn",
                    "{" + rpc.produceInTransaction("till-" + i, "bills", "bill") + ",'committed':" + outcomes.get(i)
                            + "}");
        }

        open("queues");
        awaitReady("payers", "3");
        browser.clickText("main", "payers");
        awaitReady("bills-0", "3");

        isolate("read_uncommitted");
        awaitReady("bills-0", "4");
    }

    private void isolate(String level) {
        rpc.call("alterConfigs", "{'groups':[{'name':'payers','set':{'share.isolation.level':'" + level + "'}}]}");
    }

    private void awaitReady(String row, String count) {
        String cell = "tr[data-key=" + row + "] td[data-title=Ready]";
        browser.await()
                .withMessage(() -> count + " in " + cell)
                .until(d -> browser.textOf(cell).equals(count));
    }
}

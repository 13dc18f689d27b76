package io.minikafka.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.Progress;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.Terminals;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LedgerTest {
    private static final GroupView BEFORE =
            new GroupView(Map.of(0, "consumer-1", 1, "consumer-2"), Map.of(0, 7L), false);
    private static final GroupView AFTER = new GroupView(Map.of(0, "consumer-2", 1, "consumer-2"), Map.of(), false);

    private final Events events = Events.of("test", "word", "a 0\nb 1\na 2\n");
    private final Ledger ledger = new Ledger(events, 2);
    private final Takeover takeover = new Takeover("consumer-1", List.of(0), 0, 0);

    @Test
    void showsWhatWentInAndOutAndThatRepeatsAndTheOrderOfDifferentKeysAreNoFault() {
        got(0, 0, 0);
        got(0, 0, 0);
        got(0, 1, 2);
        got(1, 0, 1);
        takenOver();

        assertThat(summary(AFTER, true))
                .containsExactly(
                        "partition   written   processed   again   owner before   owner after   lag",
                        "--------------------------------------------------------------------------",
                        "0                 2           2       1   consumer-1     consumer-2      0",
                        "1                 1           1       0   consumer-2     consumer-2      0",
                        "--------------------------------------------------------------------------",
                        "all               3           3       1                                  0",
                        "",
                        "lost      nothing: 3 of 3 events were processed",
                        "order     kept: the events of each word arrived in the order of the file",
                        "again     1 event that had been processed and not yet committed",
                        "takeover  900 ms after the kill, first event after 950 ms",
                        "          a session ends 1,000 ms after its last heartbeat");
    }

    @Test
    void anEventThatNeverCameIsLost() {
        got(0, 0, 0);
        got(1, 0, 1);
        takenOver();

        assertThat(summary(AFTER, false)).contains("lost      1 event OF 3 LOST", "first     line 3 (a) never came");
    }

    @Test
    void anEventAfterALaterOneOfItsKeyIsOutOfOrder() {
        got(0, 0, 2);
        got(0, 1, 0);
        got(1, 0, 1);
        takenOver();

        assertThat(summary(AFTER, false))
                .contains("order     1 event OUT OF ORDER", "first     line 1 (a) came after line 3");
    }

    @Test
    void theSameEventFromAnotherPlaceOfTheLogIsStoredTwice() {
        gotAll();
        got(0, 2, 0);
        takenOver();

        assertThat(summary(AFTER, false))
                .contains(
                        "order     1 event STORED TWICE", "again     nothing", "first     line 1 (a) was stored twice");
    }

    @Test
    void anotherTextIsAFault() {
        gotAll();
        ledger.add(0, 0, 0, "a O".hashCode());
        takenOver();

        assertThat(summary(AFTER, false)).contains("order     1 event CHANGED", "first     line 1 (a) was changed");
    }

    @Test
    void partitionsThatNobodyTookOverAreABrokenPromise() {
        gotAll();

        assertThat(summary(new GroupView(Map.of(1, "consumer-2"), Map.of(), false), false))
                .contains("takeover  NOBODY took over what consumer-1 owned")
                .anyMatch(line -> line.matches("0 .* nobody +0"));
    }

    @Test
    void lagAtTheEndAndAnUnknownLagAreBrokenPromises() {
        gotAll();
        takenOver();

        assertThat(summary(new GroupView(AFTER.owners(), Map.of(1, 1L), false), false))
                .contains("lag       1 event NOT COMMITTED");
        assertThat(summary(new GroupView(AFTER.owners(), Map.of(), true), false))
                .anyMatch(line -> line.startsWith("lag       UNKNOWN"))
                .anyMatch(line -> line.matches("all .* -"));
    }

    private List<String> summary(GroupView after, boolean isGood) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Output out = new Output(printed, false);
        Streams streams =
                new Streams(InputStream.nullInputStream(), out, System.err, Terminals.detect(""), new Interrupts());
        Console console = new Console(out, new Progress(streams));

        assertThat(ledger.summarize(console, List.of(2, 1)::get, BEFORE, after, takeover))
                .isEqualTo(isGood);
        return printed.toString(UTF_8).lines().toList();
    }

    private void takenOver() {
        takeover.taken(List.of(0, 1), 900);
        takeover.processed(0, 0, 950);
    }

    private void gotAll() {
        got(0, 0, 0);
        got(1, 0, 1);
        got(0, 1, 2);
    }

    private void got(int partition, long offset, int event) {
        ledger.add(partition, offset, event, events.all().get(event).value().hashCode());
    }
}

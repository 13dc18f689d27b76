package io.minikafka.cli.queues;

import io.minikafka.cli.records.ShownRecords;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.QueueHeaders;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.consumer.ConsumerRecord;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Shows the first dead letters of a selection to a person, and counts the others. */
final class LetterTable {
    private static final int MAX_ROWS = 100;
    private static final int MAX_CHARACTERS = 100;

    private final TextTable table = new TextTable("PLACE", "TIME", "KEY", "REASON", "VALUE");
    private final ShownRecords records;
    private long letters;

    LetterTable(ShownRecords records) {
        this.records = records;
    }

    void add(ConsumerRecord<byte[], byte[]> letter) {
        if (++letters <= MAX_ROWS) {
            table.row(
                    LetterPlace.of(letter),
                    Instant.ofEpochMilli(letter.timestamp()).truncatedTo(ChronoUnit.SECONDS),
                    letter.key() == null ? "-" : cut(records.text(letter, WireFormat.KEY)),
                    cut(DeadLetters.header(letter, QueueHeaders.DEAD_MESSAGE)),
                    cut(records.text(letter, WireFormat.VALUE)));
        }
    }

    boolean isEmpty() {
        return letters == 0;
    }

    /** Prints nothing without a dead letter. */
    void printTo(Output out) {
        if (letters > 0) {
            table.printTo(out);
        }
        if (letters > MAX_ROWS) {
            out.line("and " + Amount.count(letters - MAX_ROWS)
                    + " more; mini-kafka queues dead-letters --json prints all");
        }
    }

    static String cut(String text) {
        return text.codePointCount(0, text.length()) <= MAX_CHARACTERS
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_CHARACTERS)) + "...";
    }
}

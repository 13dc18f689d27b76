package io.minikafka.broker.tool.dump;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.Batches;
import io.minikafka.broker.log.MirroredLog;
import io.minikafka.broker.log.SourceBatches;
import io.minikafka.broker.log.TestLog;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Markers and transaction indexes. */
final class TransactionDumpTest {
    @TempDir
    private Path data;

    private Path folder;
    private Path index;

    /** Producer 7 aborts, 8 commits, 7 aborts again. */
    @BeforeEach
    void aLogWithTransactions() throws IOException {
        try (TestLog test = TestLog.opened(data, TestLog.SMALL)) {
            folder = test.folder;
            test.appendTransactional(Batches.transactional(7, 0, 0, "aborted"), 2);
            test.appendTransactional(Batches.transactional(8, 0, 0, "committed"), 2);
            test.end(7, 1, false);
            test.end(8, 1, true);
            test.appendTransactional(Batches.transactional(7, 1, 0, "aborted"), 2);
            test.end(7, 2, false);
            test.log.flush();
            index = test.lastFile(".txnindex");
        }
    }

    @Test
    void showsMarkersAndAbortedTransactions() {
        Dumped dumped = Dumped.run(folder);

        assertThat(dumped.problems()).isEmpty();
        assertThat(dumped.lines("marker"))
                .extracting(marker -> marker.int64("offset") + " " + marker.int64("producerId") + " "
                        + marker.bool("committed", false) + " " + marker.int64("coordinatorEpoch"))
                .containsExactly("2 7 false 0", "3 8 true 0", "5 7 false 0");
        assertThat(dumped.lines("record")).hasSize(3);
        assertThat(dumped.lines("abortedTransaction"))
                .extracting(aborted -> aborted.int64("producerId") + " " + aborted.int64("firstOffset") + " "
                        + aborted.int64("lastOffset") + " " + aborted.int64("lastStableOffset"))
                .containsExactly("7 0 2 1", "7 4 5 6");
        assertThat(dumped.lines("producer").get(0).int64("lastSequence")).isEqualTo(-1);
    }

    @Test
    void namesTheProducerResetOfAMirrorAndTakesItsGaps() throws IOException {
        try (TestLog test = TestLog.opened(data.resolve("mirrored"), TestLog.SMALL)) {
            test.log.refuseClients(Optional.of(() -> new BrokerException(ErrorCode.POLICY_VIOLATION, "mirrored")));
            MirroredLog mirror = test.log.mirror(0);
            mirror.restartAt(5);
            mirror.append(SourceBatches.marker(5, 8, 0, false)); // its transaction began before the copy
            mirror.append(SourceBatches.at(9_000_000_000L, Batches.transactional(7, 0, 0, "open")));
            mirror.seal(true);
            test.log.flush();

            Dumped dumped = Dumped.run(test.folder);

            assertThat(dumped.problems()).isEmpty();
            assertThat(dumped.lines("batch"))
                    .filteredOn(batch -> batch.bool("producerReset", false))
                    .extracting(batch -> batch.int64("baseOffset"))
                    .containsExactly(9_000_000_002L);
        }
    }

    @Test
    void anAbortMarkerThatIsNotInTheIndexIsAProblem() throws IOException {
        byte[] entries = Files.readAllBytes(index);
        Files.write(index, Arrays.copyOfRange(entries, 34, 68));

        assertThat(Dumped.run("--check", folder).problems())
                .singleElement()
                .asString()
                .contains("no entry for the aborted transaction of producer 7 with its marker at offset 2");
        Files.delete(index);
        assertThat(Dumped.run("--check", folder).problems()).hasSize(2);
    }

    @Test
    void anEntryWithoutMarkerIsAProblem() throws IOException {
        byte[] entries = Files.readAllBytes(index);
        ByteBuffer.wrap(entries).putLong(18, 3);
        Files.write(index, entries);

        assertThat(Dumped.run("--check", folder).problems())
                .anyMatch(problem -> problem.contains("leads to offset 3, where no abort marker of producer 7 is"));
    }

    @Test
    void whatTheNextStartAddsToTheIndexIsNoProblem() throws IOException {
        try (TestLog test = TestLog.opened(data, TestLog.SMALL)) {
            test.log.flush();
            test.appendTransactional(Batches.transactional(7, 2, 0, "aborted"), 2);
            test.end(7, 3, false);
        }

        assertThat(Dumped.run("--check", folder).problems()).isEmpty();
    }
}

package io.minikafka.broker.log;

import static io.minikafka.broker.log.Batches.batch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.storage.LocalFileSystem;
import io.minikafka.broker.storage.OpenFiles;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An fsync that has to read its batches, and cannot, would fail again for ever. */
final class UnreadableTailTest {
    private final OpenFiles open = new OpenFiles(300);
    private final FaultyDisk disk = new FaultyDisk(new LocalFileSystem(open));

    @TempDir
    private Path data;

    @Test
    void aBadSectorInAFileThatWasClosedUnsyncedTakesTheLogOutOfService() throws Exception {
        try (TestLog test = logWithABatch()) {
            open.closeIdle();
            open.closeIdle();

            assertThatABadSectorStops(test, 0);
        }
    }

    @Test
    void aBadSectorInATailThatIsRewrittenTakesTheLogOutOfService() throws Exception {
        try (TestLog test = logWithABatch()) {
            test.log.durability().rewriteUnsynced();

            assertThatABadSectorStops(test, 0);
        }
    }

    @Test
    void aBadSectorAtTheEndOfWhatWasWrittenTakesTheLogOutOfService() throws Exception {
        try (TestLog test = logWithABatch()) {
            long checkedEnd = test.log.sizeInBytes();
            test.clock.advanceMs(1);
            test.log.append(batch(100, "b"), 0);

            assertThatABadSectorStops(test, checkedEnd - 1);
        }
    }

    private TestLog logWithABatch() {
        TestLog test = new TestLog(data, TestLog.SMALL);
        test.files = disk;
        test.open(LastStop.UNCLEAN, 0).append(batch(100, "a"), 0);
        return test;
    }

    private void assertThatABadSectorStops(TestLog test, long position) throws Exception {
        disk.failRead(test.lastFile(".log"), position);

        assertThatThrownBy(test.log::flush).hasMessageContainingAll("out of service", "check the disk");

        assertThat(test.log.durability().outOfService()).isPresent();
        assertThat(test.log.durability().durableOffset()).isZero();
    }
}

package io.minikafka.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a segment that Ratis has written. */
final class LogRecoveryTest {
    private static final int ENTRIES = 3;
    private static final int ZEROS = 100;

    @TempDir
    private Path folder;

    private final List<Integer> ends = new ArrayList<>(); // of the header, and of each entry
    private Random random;
    private Path open;
    private byte[] whole;

    @BeforeEach
    void write() throws IOException {
        random = new Random(Seeds.one());
        open = folder.resolve("log_inprogress_0");
        for (int index = -1; index < ENTRIES; index++) {
            try (SegmentedRaftLogOutputStream out = new SegmentedRaftLogOutputStream(
                    open.toFile(), index >= 0, 1 << 20, 1024, ByteBuffer.allocate(4096))) {
                if (index >= 0) {
                    out.write(entry(index));
                }
            }
            ends.add((int) Files.size(open));
        }
        whole = Files.readAllBytes(open);
    }

    private LogEntryProto entry(int index) {
        return LogEntryProto.newBuilder()
                .setTerm(1)
                .setIndex(index)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                        .setLogData(ByteString.copyFromUtf8("é".repeat(random.nextInt(80)))))
                .build();
    }

    private byte[] recovered(Path file, byte[] content) throws IOException {
        Files.write(file, content);
        LogRecovery.run(folder);
        return Files.readAllBytes(file);
    }

    private void assertRefused(Path file, byte[] content, int position) {
        assertThatThrownBy(() -> recovered(file, content))
                .hasMessageStartingWith(file + " is damaged at position " + position + ". ")
                .hasMessageContaining("move " + folder + " out of the data folder");
        assertThat(file).hasBinaryContent(content);
    }

    private int startOfEntryAt(int position) {
        return ends.stream().filter(end -> end <= position).reduce(0, Math::max);
    }

    @Test
    void anIntactSegmentStaysAsItIs() throws IOException {
        byte[] preallocated = Arrays.copyOf(whole, whole.length + ZEROS);

        assertThat(recovered(open, preallocated)).isEqualTo(preallocated);
        assertThat(recovered(Files.move(open, folder.resolve("log_0-2")), whole))
                .isEqualTo(whole);
    }

    @Test
    void aWriteThatEndsAnywhereLosesOnlyItsLastEntry() throws IOException {
        for (int written = 1; written < whole.length; written += 1 + random.nextInt(6)) {
            int intact = startOfEntryAt(written);
            byte[] torn = Arrays.copyOf(Arrays.copyOf(whole, written), written + ZEROS * random.nextInt(4));
            boolean isTorn = intact < written && Arrays.mismatch(torn, whole) < ends.get(ends.indexOf(intact) + 1);

            assertThat(recovered(open, torn))
                    .as("%d bytes written", written)
                    .isEqualTo(isTorn ? Arrays.copyOf(whole, intact) : torn);
        }
    }

    @Test
    void aLastEntryWhoseBeginningWasNotWrittenIsDropped() throws IOException {
        int last = ends.get(ENTRIES - 1);
        byte[] torn = whole.clone();
        Arrays.fill(torn, last, last + 4, (byte) 0);

        assertThat(recovered(open, torn)).isEqualTo(Arrays.copyOf(whole, last));
    }

    @Test
    void anyWrongByteBeforeTheLastEntryIsRefused() {
        for (int position = 0; position < ends.get(ENTRIES - 1); position++) {
            byte[] damaged = whole.clone();
            damaged[position] ^= (byte) (1 + random.nextInt(255));

            assertRefused(open, damaged, startOfEntryAt(position));
        }
    }

    @Test
    void aClosedSegmentHasNoTornTail() {
        int last = ends.get(ENTRIES - 1);

        assertRefused(folder.resolve("log_0-2"), Arrays.copyOf(whole, last + 6), last);
        assertRefused(folder.resolve("log_0-2"), new byte[0], 0);
    }

    @Test
    void entriesThatAreMissingBetweenSegmentsAreRefused() throws IOException {
        Path first = Files.move(open, folder.resolve("log_7-9"));
        Files.write(folder.resolve("log_inprogress_10"), whole);
        LogRecovery.run(folder);

        assertThatThrownBy(() -> recovered(first, Arrays.copyOf(whole, ends.get(ENTRIES - 1))))
                .hasMessageStartingWith(first + " ends before entry 9, but the next segment begins with entry 10. If ");
    }

    /** Ratis cuts the file first, and renames it then. */
    @Test
    void aCrashWhileASegmentIsTruncatedIsNoDamage() throws IOException {
        byte[] truncated = Arrays.copyOf(whole, ends.get(1));

        assertThat(recovered(Files.move(open, folder.resolve("log_0-2")), truncated))
                .isEqualTo(truncated);
    }
}

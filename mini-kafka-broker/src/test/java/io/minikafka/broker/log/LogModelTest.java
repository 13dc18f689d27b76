package io.minikafka.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.log.Batches.Read;
import io.minikafka.broker.log.producer.ActiveProducer;
import io.minikafka.broker.log.producer.AppendResult;
import io.minikafka.broker.log.producer.ProducerStates;
import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.log.segment.TimestampOffset;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.InflateBudget;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random operations on a log, each compared with a list in memory. */
@Tag("slow")
final class LogModelTest {
    /** A batch of the model: where it begins, what it takes, and its records. */
    private record Batch(RecordBatch stored, List<Read> records) {
        long baseOffset() {
            return stored.baseOffset();
        }

        long endOffset() {
            return stored.nextOffset();
        }

        int sizeInBytes() {
            return stored.sizeInBytes();
        }
    }

    private static final LogConfig CONFIG = new LogConfig(16_384, 500_000, 300, 1 << 20, TimestampType.CREATE_TIME)
            .with(new RetentionConfig(RetentionConfig.UNLIMITED, 200_000));

    @TempDir
    private Path data;

    private final List<Batch> model = new ArrayList<>();
    private long start;
    private TestLog test;
    private Random random;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void tenThousandRandomOperationsGiveWhatAListWouldGive(long seed) throws IOException {
        System.out.println("seed " + seed);
        random = new Random(seed);
        try (CapturedLog said = new CapturedLog();
                TestLog opened = TestLog.opened(data, CONFIG)) {
            test = opened;
            for (int i = 0; i < 10_000; i++) {
                step();
                assertThat(test.log.logEndOffset()).as("operation %s", i).isEqualTo(endOffset());
                assertThat(test.log.logStartOffset()).as("operation %s", i).isEqualTo(start);
            }
            crash();
            assertThat(Batches.readAll(test.log, 3000).stream().filter(record -> record.offset() >= start))
                    .isNotEmpty()
                    .containsExactlyElementsOf(model.stream()
                            .flatMap(batch -> batch.records().stream())
                            .filter(record -> record.offset() >= start)
                            .toList());
            assertThat(said.warnings())
                    .noneMatch(warning -> warning.contains("no entry") || warning.contains("index ends"));
        }
    }

    private void step() throws IOException {
        int dice = random.nextInt(1000);
        if (dice < 350) {
            append();
        } else if (dice < 400) {
            appendReplica();
        } else if (dice < 500) {
            appendTransactional();
        } else if (dice < 510) {
            readCommitted();
        } else if (dice < 750) {
            read();
        } else if (dice < 870) {
            findTimestamp();
        } else if (dice < 900) {
            findLatest();
        } else if (dice < 940) {
            appendToAFullDisk();
        } else if (dice < 960) {
            test.log.flush();
        } else if (dice < 965) {
            deleteRecords();
        } else if (dice < 970) {
            applyRetention();
        } else if (dice < 974) {
            cut();
        } else if (dice < 975) {
            restart();
        } else if (dice < 980) {
            test.reopenAfterCleanStop();
        } else if (dice < 992) {
            crash();
        } else {
            crashWithATornTail();
        }
    }

    private long endOffset() {
        return model.isEmpty()
                ? start
                : Math.max(start, model.get(model.size() - 1).endOffset());
    }

    private ByteBuffer randomBatches() {
        ByteBuffer[] batches = new ByteBuffer[1 + random.nextInt(3)];
        for (int i = 0; i < batches.length; i++) {
            String[] values = new String[1 + random.nextInt(5)];
            Arrays.setAll(values, v -> "v".repeat(random.nextInt(random.nextInt(10) == 0 ? 3000 : 60)));
            batches[i] = Batches.batch(random.nextInt(1_000_000), values);
        }
        return Batches.together(batches);
    }

    private void appendTransactional() {
        String value = "t".repeat(random.nextInt(200));
        remember(new RandomTransactions(random).next(test.log, test.clock.millis(), value));
    }

    private void readCommitted() {
        List<RecordBatch> all = model.stream().map(Batch::stored).toList();
        CommittedView view = CommittedView.of(all, endOffset());
        long offset = randomOffset();
        List<Long> visible = model.stream()
                .filter(batch -> batch.endOffset() > offset && view.visible().contains(batch.baseOffset()))
                .map(Batch::baseOffset)
                .toList();
        assertThat(CommittedView.read(test.log, offset, 1 + random.nextInt(20_000)))
                .isEqualTo(new CommittedView(Math.max(start, view.lastStableOffset()), visible));
    }

    private void append() {
        ByteBuffer batches = randomBatches();

        AppendResult result = test.log.append(batches, 0);

        assertThat(result.baseOffset()).isEqualTo(endOffset());
        remember(batches);
        assertThat(result.lastOffset()).isEqualTo(endOffset() - 1);
    }

    /** Batches of a leader that may have compacted its log. */
    private void appendReplica() {
        ByteBuffer batches = randomBatches();
        long offset = endOffset();
        int epoch = Math.max(0, test.log.epochs().latest());
        for (RecordBatch batch : RecordBatches.in(batches)) {
            offset += random.nextInt(10) == 0 ? random.nextInt(100) : 0;
            epoch += random.nextInt(10) == 0 ? 1 : 0;
            batch.assign(offset, epoch);
            offset = batch.nextOffset();
        }

        test.log.replica().append(batches);

        remember(batches);
        assertThat(test.log.epochs().latest()).isEqualTo(epoch);
    }

    private void cut() throws IOException {
        long offset = random.nextInt(5) == 0 ? randomOffset() : Math.max(start, endOffset() - random.nextInt(100));
        List<RecordBatch> left = model.stream()
                .filter(batch -> batch.endOffset() <= offset)
                .map(Batch::stored)
                .toList();
        if (CommittedView.of(left, offset).lastStableOffset() < start) {
            return; // committed markers are not removed, and without them nothing would have been deleted
        }

        test.cutTo(offset);

        model.removeIf(batch -> batch.endOffset() > offset);
        requireProducersOfTheModel();
    }

    /** After a cut, the producers are known from a snapshot and from what is left of the log. */
    private void requireProducersOfTheModel() {
        ProducerStates expected = new ProducerStates(
                TestLog.PARTITION, Duration.ofDays(1).toMillis(), ProducerStates.newBudget(), BrokerClock.system());
        model.forEach(batch -> expected.appended(batch.stored(), test.clock.millis()));
        Map<Long, ActiveProducer> byId = new HashMap<>();
        expected.forEach(state -> byId.put(state.producerId(), state.describe()));
        assertThat(test.log.transactions().producers()).allSatisfy(producer -> {
            ActiveProducer known = byId.get(producer.producerId());
            assertThat(known).as("%s", producer).isNotNull();
            assertThat(producer.producerEpoch()).isEqualTo(known.producerEpoch());
            assertThat(producer.lastSequence()).isEqualTo(known.lastSequence());
            assertThat(producer.openFrom()).isEqualTo(known.openFrom());
        });
    }

    private void restart() throws IOException {
        start = random.nextBoolean() ? endOffset() + random.nextInt(1000) : randomOffset();

        test.restartAt(start);

        model.clear();
        assertThat(test.log.transactions().producers()).isEmpty();
    }

    private void remember(ByteBuffer batches) {
        for (int at = 0; at < batches.limit(); ) {
            RecordBatch batch = RecordBatch.at(batches, at);
            model.add(new Batch(batch, Batches.read(batch.slice())));
            at += batch.sizeInBytes();
        }
    }

    private void appendToAFullDisk() throws IOException {
        ByteBuffer batches = randomBatches();
        boolean cannotCut = random.nextBoolean();
        test.disk.leaveRoomFor(random.nextInt(batches.remaining()));
        test.disk.failTruncate(cannotCut);

        assertThatThrownBy(() -> test.log.append(batches, 0)).isInstanceOf(BrokerException.class);

        test.disk.makeRoom();
        test.disk.failTruncate(false);
        if (cannotCut && random.nextInt(4) == 0) {
            crash();
        }
    }

    /** Where the tail of a refused append could not be cut, whole batches of it may be there. */
    private void crash() {
        test.reopenAfterCrash();
        long end = endOffset();
        if (test.log.logEndOffset() > end) {
            try (LogRegion more = test.log.read(end, Integer.MAX_VALUE, test.log.logEndOffset())) {
                remember(more.readFully());
            }
        }
    }

    private void read() {
        long upTo = random.nextInt(3) > 0 ? endOffset() : randomOffset();
        long offset = random.nextInt(4) > 0 ? randomOffset() : Math.max(start, endOffset() - 5);
        int maxBytes = random.nextInt(random.nextBoolean() ? 100_000 : 2000);

        List<Read> records;
        int bytes;
        try (LogRegion region = test.log.read(offset, maxBytes, upTo)) {
            records = Batches.read(region.readFully());
            bytes = region.sizeInBytes();
        }

        List<Batch> possible = model.stream()
                .filter(batch -> batch.endOffset() > offset && batch.endOffset() <= upTo)
                .toList();
        if (offset >= upTo || possible.isEmpty()) {
            assertThat(records).isEmpty();
            return;
        }
        List<Read> expected = new ArrayList<>();
        int expectedBytes = 0;
        int count = 0;
        for (; count < possible.size() && expectedBytes < bytes; count++) {
            expected.addAll(possible.get(count).records());
            expectedBytes += possible.get(count).sizeInBytes();
        }
        assertThat(bytes).isPositive().isEqualTo(expectedBytes);
        assertThat(records).isEqualTo(expected);
        assertThat(bytes).isLessThanOrEqualTo(Math.max(maxBytes, possible.get(0).sizeInBytes()));
        requireNoMoreWouldFit(possible, count, bytes, maxBytes);
    }

    private void requireNoMoreWouldFit(List<Batch> possible, int count, int bytes, int maxBytes) {
        if (count < possible.size()) {
            Batch next = possible.get(count);
            boolean nextSegment = Files.exists(
                    SegmentFiles.path(test.folder, possible.get(count - 1).endOffset(), ".log"));
            assertThat(nextSegment || bytes + next.sizeInBytes() > maxBytes).isTrue();
        }
    }

    private void deleteRecords() {
        long upTo = random.nextInt(10) == 0 ? endOffset() : Math.max(0, start - 5) + random.nextInt(30);
        if (upTo <= test.log.transactions().lastStableOffset(endOffset())) {
            test.log.deleteRecordsBefore(upTo);
            start = Math.max(start, upTo);
        }
    }

    private void applyRetention() {
        long stableOffset = test.log.transactions().lastStableOffset(endOffset());
        long highWatermark = random.nextInt(4) > 0 ? stableOffset : Math.min(stableOffset, randomOffset());
        long before = test.log.sizeInBytes();

        test.log.applyRetention(highWatermark);

        long after = test.log.sizeInBytes();
        assertThat(test.log.logStartOffset()).isBetween(start, Math.max(start, highWatermark));
        assertThat(before == after || after >= 200_000)
                .as("from %s to %s bytes", before, after)
                .isTrue();
        if (highWatermark == endOffset()) {
            assertThat(after).isLessThan(200_000 + 16_384);
        }
        start = test.log.logStartOffset();
    }

    /** One that is there, or the end. */
    private long randomOffset() {
        return start + random.nextLong(endOffset() - start + 1);
    }

    private void findTimestamp() {
        long timestamp = random.nextInt(1_001_000);
        long upTo = random.nextBoolean() ? endOffset() : randomOffset();

        Optional<TimestampOffset> found = test.log.offsetForTimestamp(timestamp, upTo);

        Optional<TimestampOffset> expected = model.stream()
                .flatMap(batch -> batch.records().stream())
                .filter(record -> record.timestamp() >= timestamp && record.offset() >= start)
                .findFirst()
                .filter(record -> record.offset() < upTo)
                .map(record -> new TimestampOffset(record.timestamp(), record.offset()));
        assertThat(found).isEqualTo(expected);
    }

    private void findLatest() {
        long upTo = random.nextBoolean() || model.isEmpty()
                ? endOffset()
                : Math.max(start, model.get(random.nextInt(model.size())).endOffset());

        Optional<TimestampOffset> found = test.log.latestRecord(upTo, InflateBudget.ofEachBatch(1 << 20));

        List<Read> readable = model.stream()
                .flatMap(batch -> batch.records().stream())
                .filter(record -> record.offset() >= start && record.offset() < upTo)
                .toList();
        Optional<TimestampOffset> expected = readable.stream()
                .reduce((first, next) -> next.timestamp() > first.timestamp() ? next : first)
                .map(record -> new TimestampOffset(record.timestamp(), record.offset()));
        assertThat(found).isEqualTo(expected);
    }

    private void crashWithATornTail() throws IOException {
        long recoveryPoint = test.log.recoveryPoint();
        test.log.close();
        Path last = test.lastFile(".log");
        long baseOffset = SegmentFiles.baseOffset(last, ".log").orElseThrow();
        int safe = bytesBetween(baseOffset, recoveryPoint);
        byte[] content = Arrays.copyOf(Files.readAllBytes(last), bytesBetween(baseOffset, endOffset()));
        int left = safe + random.nextInt(content.length - safe + 1);
        byte[] torn = Arrays.copyOf(content, left + random.nextInt(200));
        byte[] noise = new byte[torn.length - left];
        random.nextBytes(noise);
        System.arraycopy(noise, 0, torn, left, noise.length);
        Files.delete(last);
        Files.write(last, torn);
        while (!model.isEmpty() && endOffset() > baseOffset && bytesBetween(baseOffset, endOffset()) > left) {
            model.remove(model.size() - 1);
        }

        test.open(LastStop.UNCLEAN, recoveryPoint);
    }

    private int bytesBetween(long from, long to) {
        return model.stream()
                .filter(batch -> batch.baseOffset() >= from && batch.endOffset() <= to)
                .mapToInt(Batch::sizeInBytes)
                .sum();
    }
}

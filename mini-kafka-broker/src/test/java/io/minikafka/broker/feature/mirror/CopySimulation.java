package io.minikafka.broker.feature.mirror;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.BatchRewriter;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.EndTransactionMarker;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;

/**
 * Runs {@link CopyRules} between two logs in memory, with seeded faults on both sides. An answer is made in one step and arrives in a
 * later one. No rule can notice a changed past whose traces are gone, so the source keeps them until the copy has stopped. Only an
 * election leaves a trace that compaction cannot remove: its leader epoch.
 */
final class CopySimulation {
    enum Mutant {
        NONE,
        TRUSTS_A_NEW_LEADER,
        TRUSTS_A_NEW_CONNECTION,
        FORGETS_THE_LAST_BATCH,
        STOP_IS_NOT_STORED,
        LOW_HIGH_WATERMARK_STOPS,
        HAS_NO_PATIENCE,
        NEVER_STOPS_WAITING,
        BEGINS_AT_THE_END,
        SEARCHES_THE_TIME_FIRST,
        IGNORES_THE_EPOCHS
    }

    enum Invariant {
        ONE_PAST,
        STOPS_FOR_A_REASON,
        CHANGE_IS_NOTICED,
        NOTHING_REPEATED,
        NOTHING_SKIPPED,
        NOTHING_DELETED,
        NOTHING_CORRUPT,
        CATCHES_UP
    }

    /** Compaction changes the bytes, but not the id, which is also the timestamp. */
    private record Batch(int id, RecordBatch bytes) {}

    private final Random random;
    private final Mutant mutant;
    private final Map<Invariant, String> broken = new EnumMap<>(Invariant.class);
    private final Map<ByteBuffer, Integer> ids = new HashMap<>();
    private final boolean hasProducers;
    private final boolean compacts;
    private final boolean deletes;
    private final boolean changesPast;
    private final boolean changesByElectionsOnly;
    private final long sinceMs;
    private long nowMs;
    private int lastId;
    private boolean isCalm;

    private final List<Batch> source = new ArrayList<>();
    private final BitSet lineage = new BitSet(); // all that the source's log has or had, and has not taken back
    private long sourceStart;
    private long sourceEnd;
    private long hiddenOffsets; // by which a new leader's high watermark is too low
    private int epoch;
    private final NavigableMap<Integer, Long> epochStarts = new TreeMap<>();
    private boolean isNewConnection;
    private boolean hasChangedPast;
    private boolean mayBeStale;
    private long staleUntilMs;

    private final List<Batch> copy = new ArrayList<>();
    private long copyBegin;
    private long copyEnd;
    private int syncedBatches;
    private CopyRules rules;
    private int knownEpoch;
    private int storedEpoch = -1;
    private Runnable answer; // null unless one is on its way
    private boolean isStopped;
    private int copied;

    CopySimulation(long seed, Mutant mutant) {
        this.random = new Random(seed * 0x9E3779B97F4A7C15L);
        this.mutant = mutant;
        hasProducers = random.nextBoolean();
        changesPast = random.nextBoolean();
        changesByElectionsOnly = !changesPast || random.nextBoolean();
        compacts = random.nextBoolean() && (hasProducers || changesByElectionsOnly);
        deletes = random.nextBoolean();
        sinceMs = random.nextInt(4) == 0 ? random.nextInt(12) : -1;
        mayBeStale = !compacts && !deletes && sinceMs < 0;
    }

    int copied() {
        return copied;
    }

    boolean isStopped() {
        return isStopped;
    }

    Map<Invariant, String> run() {
        for (int i = random.nextInt(10); i > 0; i--) {
            produce();
        }
        restart();
        for (int i = 0; i < 600; i++) {
            nowMs += random.nextInt(100);
            step();
        }
        isCalm = true;
        hiddenOffsets = 0;
        nowMs = Math.max(nowMs, staleUntilMs);
        for (int i = 0; i < 600; i++) {
            nowMs += 50;
            talk();
        }
        checkTheEnd();
        return broken;
    }

    private void step() {
        int event = random.nextInt(200);
        if (event < 120) {
            talk();
        } else if (event < 160) {
            produce();
        } else if (event < 166) {
            hiddenOffsets = 0;
        } else if (event < 170) {
            elect();
            hiddenOffsets = random.nextInt(2) * random.nextLong(sourceEnd - sourceStart + 1);
        } else if (event < 173) {
            isNewConnection = true;
        } else if (event < 178 && deletes && keepsNoTraces()) {
            sourceStart += random.nextLong(sourceEnd - hiddenOffsets - sourceStart + 1);
            source.removeIf(batch -> batch.bytes.nextOffset() <= sourceStart);
        } else if (event >= 178 && event < 186 && compacts && (changesByElectionsOnly || keepsNoTraces())) {
            compact(source, true);
        } else if (event >= 186 && event < 190 && compacts) {
            compact(copy, false);
        } else if (event == 190 && changesPast && random.nextBoolean()) {
            changePast();
        } else if (event == 191 && mayBeStale) {
            mayBeStale = false;
            staleUntilMs = nowMs + CopyRules.PATIENCE_MS / 2;
            elect();
        } else if (event >= 192 && event < 196) {
            syncedBatches = copy.size();
        } else if (event >= 196) {
            restart();
        }
    }

    private void elect() {
        epochStarts.put(++epoch, sourceEnd);
    }

    private long endOfEpoch(int asked) {
        Map.Entry<Integer, Long> next = epochStarts.higherEntry(asked);
        return mutant == Mutant.IGNORES_THE_EPOCHS
                ? Long.MAX_VALUE
                : asked < 0 ? -1 : next == null ? sourceEnd : next.getValue();
    }

    private boolean keepsNoTraces() {
        return isStopped || !hasChangedPast;
    }

    private void produce() {
        int id = ++lastId;
        ByteBuffer bytes;
        if (hasProducers && random.nextInt(4) == 0) {
            bytes = new EndTransactionMarker(random.nextBoolean(), 0).toBatch(id, (short) 0, id);
        } else {
            RecordBatchBuilder builder = new RecordBatchBuilder(new byte[128], Compression.NONE);
            for (int i = random.nextInt(3); i >= 0; i--) {
                builder.append(id, null, new byte[] {(byte) id}, List.of());
            }
            bytes = hasProducers ? builder.buildTransactional(7, (short) 0, id) : builder.build(-1, (short) -1, -1);
        }
        RecordBatch.at(bytes, 0).assign(sourceEnd, epoch);
        Batch batch = batch(id, bytes);
        source.add(batch);
        lineage.set(id);
        hiddenOffsets += hiddenOffsets > 0 ? batch.bytes.nextOffset() - sourceEnd : 0;
        sourceEnd = batch.bytes.nextOffset();
    }

    private Batch batch(int id, ByteBuffer bytes) {
        RecordBatch batch = RecordBatch.at(bytes, 0);
        ids.put(batch.slice(), id);
        return new Batch(id, batch);
    }

    /** Thins out a batch, or sets its delete horizon. The last one of a log stays, if need be without records. */
    private void compact(List<Batch> log, boolean mayRemove) {
        if (log.isEmpty()) {
            return;
        }
        int index = Math.max(0, log.size() - 1 - random.nextInt(4));
        Batch old = log.get(index);
        if (mayRemove && changesByElectionsOnly && index < log.size() - 1 && random.nextBoolean()) {
            log.remove(index);
        } else if (old.bytes.recordCount() == 0 || random.nextInt(3) == 0) {
            log.set(index, batch(old.id, BatchRewriter.emptied(old.bytes)));
        } else {
            try (BatchRewriter rewriter = new BatchRewriter()) {
                BitSet kept = new BitSet();
                kept.set(random.nextInt(old.bytes.recordCount()), old.bytes.recordCount());
                OptionalLong horizon = random.nextBoolean() ? OptionalLong.of(nowMs) : old.bytes.deleteHorizonMs();
                log.set(index, batch(old.id, rewriter.keeping(old.bytes, kept, horizon)));
            }
        }
    }

    /** An unclean election, a lost tail of a single broker, or a topic that is created again at a source without topic ids. */
    private void changePast() {
        int kind = changesByElectionsOnly ? 0 : random.nextInt(3);
        int kept = kind == 2 ? 0 : Math.max(0, source.size() - 1 - random.nextInt(5));
        if (kind == 2) {
            lineage.clear();
            sourceStart = 0;
            sourceEnd = 0;
        }
        while (source.size() > kept) {
            Batch lost = source.remove(source.size() - 1);
            lineage.clear(lost.id, lastId + 1); // also the later ones that compaction has removed
            sourceEnd = Math.min(sourceEnd, lost.bytes.baseOffset());
        }
        sourceStart = Math.min(sourceStart, sourceEnd);
        hiddenOffsets = 0;
        hasChangedPast = true;
        epochStarts.replaceAll((number, start) -> Math.min(start, sourceEnd));
        if (kind != 1) {
            elect();
        }
        isNewConnection |= kind == 1;
        boolean endsWithAGap = sourceEnd
                > (source.isEmpty()
                        ? sourceStart
                        : source.get(source.size() - 1).bytes.nextOffset());
        for (int i = random.nextInt(endsWithAGap ? 1 : 0, 8); i > 0; i--) {
            produce();
        }
    }

    /** A crash or a new leader here. Either may lack what was not synced or committed. */
    private void restart() {
        for (int kept = random.nextInt(syncedBatches, copy.size() + 1); copy.size() > kept; ) {
            copy.remove(copy.size() - 1);
            copyEnd =
                    copy.isEmpty() ? copyBegin : copy.get(copy.size() - 1).bytes.nextOffset();
        }
        boolean knowsLast = !copy.isEmpty() && mutant != Mutant.FORGETS_THE_LAST_BATCH;
        rules = new CopyRules(
                copyEnd,
                knowsLast ? Optional.of(copy.get(copy.size() - 1).bytes) : Optional.empty(),
                sinceMs,
                storedEpoch);
        answer = null;
        isStopped &= mutant != Mutant.STOP_IS_NOT_STORED;
    }

    private void talk() {
        if (isStopped) {
            return;
        }
        if (answer == null) {
            answer = rules.needsOffsets() ? list() : fetch();
            return;
        }
        try {
            answer.run();
        } catch (BrokerException e) {
            rules.doubt();
        } catch (CopyRules.StopException e) {
            check(hasChangedPast, Invariant.STOPS_FOR_A_REASON, e.getMessage());
            isStopped = true;
        }
        answer = null;
    }

    private Runnable list() {
        knownEpoch = epoch;
        if (hiddenOffsets > 0 && mutant != Mutant.LOW_HIGH_WATERMARK_STOPS) {
            return rules::doubt; // OFFSET_NOT_AVAILABLE
        }
        long earliest = mutant == Mutant.BEGINS_AT_THE_END ? sourceEnd : sourceStart;
        if (mutant == Mutant.SEARCHES_THE_TIME_FIRST) {
            long ofTime = offsetOfTime();
            produce();
            return listed(earliest, sourceEnd, ofTime);
        }
        return listed(earliest, nowMs < staleUntilMs ? sourceEnd / 2 : sourceEnd - hiddenOffsets, offsetOfTime());
    }

    private Runnable listed(long earliest, long latest, long ofTime) {
        long epochEnd = endOfEpoch(rules.sourceEpoch());
        return () -> rules.listed(
                earliest,
                latest,
                ofTime,
                epochEnd,
                switch (mutant) {
                    case HAS_NO_PATIENCE -> nowMs * 1_000;
                    case NEVER_STOPS_WAITING -> 0;
                    default -> nowMs;
                });
    }

    private long offsetOfTime() {
        return source.stream()
                .filter(batch -> batch.id >= sinceMs)
                .mapToLong(batch -> Math.max(sourceStart, batch.bytes.lastOffset()))
                .findFirst()
                .orElse(-1);
    }

    private Runnable fetch() {
        long offset = rules.fetchOffset();
        boolean isFenced = knownEpoch != epoch && mutant != Mutant.TRUSTS_A_NEW_LEADER;
        if (isFenced || offset < sourceStart || offset > sourceEnd || happens(30)) {
            return rules::doubt;
        }
        long highWatermark = sourceEnd - hiddenOffsets;
        boolean hadRoom = !happens(10);
        ByteBuffer batches = ByteBuffer.allocate(1024);
        source.stream()
                .filter(batch -> batch.bytes.nextOffset() > offset && batch.bytes.nextOffset() <= highWatermark)
                .limit(hadRoom ? 1 + random.nextInt(4) : 0)
                .forEach(batch -> batches.put(batch.bytes.slice()));
        if (batches.flip().hasRemaining() && happens(20)) {
            batches.put(batches.limit() - 1, (byte) ~batches.get(batches.limit() - 1));
        }
        boolean isNew = isNewConnection && mutant != Mutant.TRUSTS_A_NEW_CONNECTION;
        isNewConnection = false;
        return () -> {
            if (isNew) {
                rules.reconnected();
            }
            if (rules.fetchOffset() == offset) {
                write(rules.fetched(highWatermark, batches, hadRoom), offset);
            }
        };
    }

    private boolean happens(int oneIn) {
        return !isCalm && random.nextInt(oneIn) == 0;
    }

    private void write(CopyRules.Write write, long fetchOffset) {
        if (write.restartAt() >= 0) {
            boolean isGone = copyEnd == 0 || sourceStart > copyEnd || hasChangedPast;
            check(isGone && write.restartAt() > copyEnd, Invariant.NOTHING_DELETED, "restart for " + fetchOffset);
            copy.clear();
            syncedBatches = 0;
            copyBegin = write.restartAt();
            copyEnd = copyBegin;
        }
        storedEpoch = rules.sourceEpoch();
        if (happens(50)) {
            restart();
            return;
        }
        for (RecordBatch bytes : RecordBatches.in(write.batches())) {
            Integer id = ids.get(bytes.slice());
            check(id != null, Invariant.NOTHING_CORRUPT, bytes.toString());
            check(bytes.baseOffset() >= copyEnd, Invariant.NOTHING_REPEATED, bytes.toString());
            copy.add(new Batch(id == null ? 0 : id, bytes));
            copyEnd = bytes.nextOffset();
            copied++;
            check(!lineage.get(copy.get(copy.size() - 1).id) || !hasDiverged(), Invariant.ONE_PAST, bytes.toString());
        }
    }

    private boolean hasDiverged() {
        return copy.stream().anyMatch(batch -> !lineage.get(batch.id));
    }

    private void checkTheEnd() {
        if (isStopped) {
            return;
        }
        check(!hasDiverged() && copyEnd <= sourceEnd, Invariant.CHANGE_IS_NOTICED, "the copy ends at " + copyEnd);
        check(
                copyEnd == sourceEnd && rules.sourceEnd() == sourceEnd,
                Invariant.CATCHES_UP,
                copyEnd + " of " + sourceEnd);
        for (Batch batch : source) {
            boolean isWanted = batch.bytes.baseOffset() >= copyBegin || (batch.id >= sinceMs && !hasChangedPast);
            boolean isHere = copy.stream().anyMatch(ours -> ours.id == batch.id);
            check(isHere || !isWanted, Invariant.NOTHING_SKIPPED, batch.bytes.toString());
        }
    }

    private void check(boolean holds, Invariant invariant, String what) {
        if (!holds) {
            broken.putIfAbsent(invariant, what);
        }
    }
}

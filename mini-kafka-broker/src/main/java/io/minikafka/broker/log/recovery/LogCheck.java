package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks parts of a log, and records the results in its {@link LogDamage}. Failures are {@link BrokerException}s.
 *
 * <p>Threads: the cleaner's, so that no segment is replaced during a check. {@link #search} is for any thread.
 */
public final class LogCheck {
    private static final Logger LOG = LoggerFactory.getLogger(LogCheck.class);

    private final CheckedLog log;
    private final LogDamage known;
    private final LogView view;
    private boolean sparesAppends;

    /** The result of {@link #step}. The damage, if any, ends at {@code nextOffset}. */
    public record Step(long nextOffset, int bytes, Optional<Damage> damage) {
        static Step unchecked(long offset) {
            return new Step(offset, 0, Optional.empty());
        }
    }

    /**
     * What a replica has from some offset up to {@code nextOffset}.
     *
     * @param isIntact if true, {@code batches} has all that compaction has left. If false, the replica lacks these offsets
     */
    public record Part(boolean isIntact, long nextOffset, ByteBuffer batches) {
        public static Part lacking(long upTo) {
            return new Part(false, upTo, ByteBuffer.allocate(0));
        }
    }

    /** Whether compaction or a mirror may have left offsets without records. */
    public enum Gaps {
        EXPECTED,
        UNEXPECTED
    }

    LogCheck(CheckedLog log, LogDamage known) {
        this.log = log;
        this.known = known;
        this.view = log.view();
    }

    /** Reads the active segment through the page cache. During a direct read, the file system lets no append to that file pass. */
    public LogCheck sparingAppends() {
        sparesAppends = true;
        return this;
    }

    /** Checks about {@code maxBytes} of one segment on the disk from {@code offset} on, and stops after the first damage. */
    public Step step(long offset, int maxBytes) {
        return step(offset, maxBytes, batch -> {});
    }

    private Step step(long offset, int maxBytes, Consumer<SegmentCheck.Batch> intact) {
        log.durability().requireInService();
        long first = known.isReplicated()
                ? view.segment(view.indexOf(view.logStartOffset())).baseOffset()
                : view.logStartOffset();
        long from = Math.max(offset, first);
        if (Math.max(from, view.logStartOffset()) >= view.logEndOffset()) {
            return new Step(Math.max(from, view.logEndOffset()), 0, Optional.empty());
        }
        int index = view.indexOf(from);
        Step step;
        try (FileChannel channel = open(index)) {
            SegmentCheck check = new SegmentCheck(log, known.isReplicated(), view, index, channel, maxBytes);
            step = view.segment(index).whileUsed(() -> scan(check, from, maxBytes, intact));
        } catch (NoSuchFileException e) {
            step = unreadable(from, index);
        } catch (IOException e) {
            requireOpen();
            throw LogErrors.storageError("check of " + log.partition() + " at offset " + from, e);
        }
        requireOpen();
        known.checked(from, step.nextOffset, step.damage);
        return step;
    }

    private FileChannel open(int index) throws IOException {
        if (index == view.segmentCount() - 1) {
            if (sparesAppends) {
                return view.segment(index).openPrivately();
            }
            log.expectWaits();
        }
        return view.segment(index).openUncached();
    }

    private Step scan(SegmentCheck check, long from, int maxBytes, Consumer<SegmentCheck.Batch> intact)
            throws ClosedChannelException {
        int index = view.indexOf(from);
        int bytes = 0;
        try {
            check.seek(from);
            while (bytes < maxBytes || check.nextOffset() == view.endOffsetOf(index)) {
                Optional<SegmentCheck.Batch> batch = check.next();
                if (batch.isEmpty()) {
                    Optional<Damage> damage = check.skipDamage();
                    if (damage.isEmpty() || damage.get().upTo() > from) {
                        return new Step(damage.map(Damage::upTo).orElse(check.nextOffset()), bytes, damage);
                    }
                } else if (batch.get().nextOffset() > from) {
                    bytes += batch.get().bytes();
                    intact.accept(batch.get());
                }
            }
            return new Step(check.nextOffset(), bytes, Optional.empty());
        } catch (ClosedChannelException e) {
            throw e; // no failure of the disk
        } catch (IOException e) {
            LOG.debug("{} cannot be read", view.segment(index).path(), e);
            return unreadable(Math.max(from, check.nextOffset()), index);
        }
    }

    private Step unreadable(long from, int index) {
        long end = view.endOffsetOf(index);
        return new Step(end, 0, Optional.of(new Damage(Math.min(from, end - 1), end, Damage.Kind.CORRUPT)));
    }

    private void requireOpen() {
        if (log.isClosed()) {
            throw LogErrors.closed(log.partition());
        }
    }

    /** Reads about {@code maxBytes} of intact batches between two offsets, for a repair. The log must not end before {@code upTo}. */
    public Part read(long offset, long upTo, int maxBytes, Gaps gaps) {
        if (offset < view.logStartOffset()) {
            return Part.lacking(Math.min(upTo, view.logStartOffset()));
        }
        List<SegmentCheck.Batch> intact = new ArrayList<>();
        Step step = step(offset, maxBytes, intact::add);
        if (intact.isEmpty()) {
            return Part.lacking(Math.min(upTo, step.nextOffset));
        }
        long nextOffset = offset;
        int bytes = 0;
        for (SegmentCheck.Batch batch : intact) {
            if (batch.baseOffset() >= upTo || (gaps == Gaps.UNEXPECTED && batch.baseOffset() > nextOffset)) {
                break;
            }
            nextOffset = batch.nextOffset();
            bytes += batch.bytes();
        }
        ByteBuffer batches = ByteBuffer.allocate(bytes);
        if (bytes == 0) {
            return new Part(gaps == Gaps.EXPECTED, Math.min(upTo, intact.get(0).baseOffset()), batches);
        }
        try (FileChannel channel = view.segment(view.indexOf(offset)).openPrivately()) {
            FileSystem.readFully(channel, batches, intact.get(0).position());
        } catch (IOException e) {
            throw LogErrors.storageError("read of " + log.partition() + " at offset " + offset, e);
        }
        requireOpen();
        return new Part(true, nextOffset, batches.flip());
    }

    /**
     * Checks what a read of about {@code maxBytes} gets, up to the first damage. It checks nothing in a segment that no other replica can
     * repair.
     */
    Step search(long offset, int maxBytes) {
        int index = view.indexOf(offset);
        Segment segment = view.segment(index);
        if (offset < view.logStartOffset()
                || offset >= view.logEndOffset()
                || known.isLostBetween(segment.baseOffset(), view.endOffsetOf(index))
                || !segment.tryRetain()) {
            return Step.unchecked(offset);
        }
        Step step;
        try {
            step = upToDamage(
                    new SegmentCheck(log, known.isReplicated(), view, index, segment.channel(), maxBytes),
                    offset,
                    maxBytes);
        } catch (IOException e) { // the process may only lack file descriptors, which a repair finds out first
            LOG.warn("{} cannot be opened: {}", segment.path(), e.toString());
            boolean isSuspect = known.isReplicated() || e instanceof NoSuchFileException;
            step = isSuspect ? unreadable(offset, index) : Step.unchecked(offset);
        } finally {
            segment.release();
        }
        if (step.damage.isPresent()) {
            requireOpen();
            known.suspect(step.damage.get());
        }
        return step;
    }

    private Step upToDamage(SegmentCheck check, long offset, int maxBytes) {
        try {
            return readUpToDamage(check, offset, maxBytes);
        } catch (ClosedChannelException e) {
            return Step.unchecked(offset); // no failure of the disk
        } catch (IOException e) {
            int index = view.indexOf(offset);
            if (!known.isKnownAt(Math.max(offset, check.nextOffset()))) {
                LOG.warn("{} cannot be read: {}", view.segment(index).path(), e.toString());
            }
            return unreadable(Math.max(offset, check.nextOffset()), index);
        }
    }

    private Step readUpToDamage(SegmentCheck check, long offset, int maxBytes) throws IOException {
        check.seek(offset);
        int bytes = 0;
        while (bytes < Math.max(1, maxBytes)) {
            Optional<SegmentCheck.Batch> batch = check.next();
            if (batch.isEmpty()) {
                // A repair finds the end of the damage. Without one, it is searched once, for the operator.
                boolean needsEnd = !known.isReplicated() && !known.isKnownAt(check.nextOffset());
                Optional<Damage> damage = needsEnd ? check.skipDamage() : check.damage();
                return new Step(damage.map(Damage::upTo).orElse(check.nextOffset()), bytes, damage);
            }
            bytes += batch.get().nextOffset() > offset ? batch.get().bytes() : 0;
        }
        return new Step(check.nextOffset(), bytes, Optional.empty());
    }
}

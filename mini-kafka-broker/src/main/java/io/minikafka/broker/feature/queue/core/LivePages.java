package io.minikafka.broker.feature.queue.core;

import io.minikafka.broker.feature.queue.core.LiveRun.State;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The runs of a partition by offset, in the pages in which they are stored; and which of these differ from what is stored. */
final class LivePages {
    private static final int NO_SLOT = -1;
    private static final int PAGE_BYTES = 170;

    private final NavigableMap<Long, LivePage> pages = new TreeMap<>();
    private final NavigableMap<Long, LivePage> changed = new TreeMap<>();
    private final BitSet slots = new BitSet();
    private long changedBytes;
    private long storedRecords;

    private static final class LivePage {
        final ArrayList<LiveRun> runs = new ArrayList<>(1); // ascending
        int slot = NO_SLOT;
        int storedRecords;
        int storedBytes = Page.PAGE_BYTES;
        boolean isChanged;

        /** The index of the first run that ends at {@code offset} or later. */
        int indexOf(long offset) {
            int low = 0;
            int high = runs.size();
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (runs.get(middle).last() < offset) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }
    }

    /** Notes what is stored of a page. Its runs are added one by one. */
    void loaded(Page stored) {
        LivePage page = pages.computeIfAbsent(stored.index(), index -> new LivePage());
        page.slot = stored.slot();
        slots.set(page.slot);
        noteStored(page, stored);
    }

    /** Returns the first run that ends at {@code offset} or later, or null. */
    LiveRun from(long offset) {
        Map.Entry<Long, LivePage> page = pages.ceilingEntry(offset / Page.OFFSETS);
        for (; page != null; page = pages.higherEntry(page.getKey())) {
            int index = page.getValue().indexOf(offset);
            if (index < page.getValue().runs.size()) {
                return page.getValue().runs.get(index);
            }
        }
        return null;
    }

    void add(LiveRun run) {
        LivePage page = pages.computeIfAbsent(run.first / Page.OFFSETS, index -> new LivePage());
        page.runs.add(page.indexOf(run.first), run);
    }

    void remove(LiveRun run) {
        long index = run.first / Page.OFFSETS;
        LivePage page = pages.get(index);
        page.runs.remove(page.indexOf(run.first));
        if (page.runs.size() < 2) {
            page.runs.trimToSize();
        }
        if (page.runs.isEmpty() && !page.isChanged) {
            pages.remove(index);
        }
    }

    /** Notes that the page of {@code offset} must be stored again, and may have grown by so many bytes. */
    void change(long offset, int moreBytes) {
        LivePage page = pages.get(offset / Page.OFFSETS);
        if (!page.isChanged) {
            page.isChanged = true;
            changed.put(offset / Page.OFFSETS, page);
            changedBytes += page.storedBytes;
        }
        changedBytes += moreBytes;
    }

    /** Returns the lowest changed pages, as many as one call carries. From now on they count as stored. */
    List<Page> takeChanged() {
        Map<Integer, Page> bySlot = new TreeMap<>(); // a slot that one page frees may be taken by the next
        long bytes = 0;
        while (!changed.isEmpty() && bytes < Page.MAX_CALL_BYTES) {
            Map.Entry<Long, LivePage> entry = changed.pollFirstEntry();
            LivePage page = entry.getValue();
            page.isChanged = false;
            page.runs.trimToSize();
            Page stored = storedFormOf(page);
            noteStored(page, stored);
            if (!stored.isFree() || page.slot != NO_SLOT) {
                bySlot.put(stored.slot(), stored);
                slots.set(stored.slot(), !stored.isFree());
                page.slot = stored.isFree() ? NO_SLOT : stored.slot();
                bytes += page.storedBytes;
            }
            if (page.runs.isEmpty()) {
                pages.remove(entry.getKey());
            }
        }
        changedBytes = changed.isEmpty() ? 0 : Math.max(changedBytes, Page.MAX_CALL_BYTES);
        return List.copyOf(bySlot.values());
    }

    /** Where the lowest changed page begins. */
    OptionalLong firstChanged() {
        return changed.isEmpty() ? OptionalLong.empty() : OptionalLong.of(changed.firstKey() * Page.OFFSETS);
    }

    /** Whether the changes may not fit into one call. Once true, it stays so until all of them are taken. */
    boolean hasTooManyChanges() {
        return changedBytes >= Page.MAX_CALL_BYTES;
    }

    long storedRecords() {
        return storedRecords;
    }

    long bytes() {
        return (long) PAGE_BYTES * pages.size();
    }

    private void noteStored(LivePage page, Page stored) {
        int records = (int) stored.records();
        storedRecords += records - page.storedRecords;
        page.storedRecords = records;
        page.storedBytes = (int) stored.bytes();
    }

    /** Joins neighbours that differ only in what is not stored, such as keys and locks. */
    private Page storedFormOf(LivePage page) {
        List<Run> waiting = new ArrayList<>();
        List<DeadRun> dead = new ArrayList<>();
        for (int index = 0; index < page.runs.size(); index++) {
            LiveRun run = page.runs.get(index);
            if (run.state == State.FINISHING) {
                continue;
            }
            while (index + 1 < page.runs.size() && continues(page.runs.get(index), page.runs.get(index + 1))) {
                index++;
            }
            long last = page.runs.get(index).last();
            if (run.isDead()) {
                dead.add(new DeadRun(run.first, last, run.failures, run.reason));
            } else {
                waiting.add(new Run(run.first, last, run.failures, run.storedDueMs()));
            }
        }
        return new Page(page.slot == NO_SLOT ? slots.nextClearBit(0) : page.slot, waiting, dead);
    }

    private static boolean continues(LiveRun run, LiveRun next) {
        return next.state != State.FINISHING
                && next.first == run.last() + 1
                && next.failures == run.failures
                && (run.isDead()
                        ? run.reason.equals(next.reason)
                        : !next.isDead() && next.storedDueMs() == run.storedDueMs());
    }
}

// @ts-check
import { count, counted } from '../../format.js';
import { readStream } from '../../stream.js';
import { untestedText } from './filter.js';

const SHOW_EVERY_MS = 500;

/**
 * Reads the stream of a search, and shows the best page so far while it runs.
 *
 * @param {string} path
 * @param {import('./matches.js').Matches} matches
 * @param {{show: () => void, progress: (scanned: number, total: number) => void, broken: (waitMs: number) => void}} listener
 * @param {AbortSignal} signal
 * @returns {Promise<{summary: string, last: import('../../stream.js').Progress}>} fails unless all records were searched
 */
export async function runSearch(path, matches, listener, signal) {
    let shownTotal = 0;
    const timer = setInterval(() => {
        if (matches.total > shownTotal && !signal.aborted) listener.show();
        shownTotal = matches.total;
    }, SHOW_EVERY_MS);
    /** @type {import('../../stream.js').Progress} */
    let last = { scanned: 0, matched: 0, partitions: [] };
    let hasGap = false;
    let failure;
    await readStream(path, {
        record: (record) => matches.add(record),
        transaction: (end) => matches.endTransaction(end),
        gap: () => (hasGap = true),
        progress: (p) => {
            last = p;
            listener.progress(p.scanned, p.partitions.reduce((sum, of) => sum + Math.max(0, of.end - of.offset), p.scanned));
        },
        end: (p) => (last = p),
        failed: (error) => (failure = error),
        broken: listener.broken,
    }, signal);
    clearInterval(timer);
    signal.throwIfAborted();
    if (failure) throw failure;
    const { total, earlier, aborted, open } = matches;
    const uncommitted = [aborted > 0 && `${count(aborted)} aborted`, open > 0 && `${count(open)} in an open transaction`].filter(Boolean);
    const shown = matches.page().length;
    const summary = `${last.isPartial ? 'At least ' : ''}${counted(last.scanned, 'record')} searched, ${count(total)} found`
        + (uncommitted.length > 0 ? ` (${uncommitted.join(', ')})` : '')
        + (shown < total ? `; ${count(earlier + 1)} to ${count(earlier + shown)} are shown, ${matches.newestFirst ? 'newest' : 'oldest'} first.` : '.')
        + untestedText(last) + (hasGap ? ' Some records were deleted before they could be searched.' : '');
    return { summary, last };
}

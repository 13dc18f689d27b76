// @ts-check
import { counted } from '../../format.js';
import { readStream } from '../../stream.js';
import { batches } from './batches.js';
import { untestedText } from './filter.js';

/**
 * @typedef {{topicId: string, ends: Map<number, number>, progress?: import('../../stream.js').Progress}} Seen a page or a search has read
 *   each partition up to its offset in `ends`
 */

/** The broker refuses a longer id in a header, and then cannot say that the topic has too many partitions. */
const MOST_ID_CHARS = 6000;

/** Shows the records of a stream as they come. Each run goes on where the one before has stopped. */
export class Follower {
    /** Shows the records that still wait. */
    flush = () => {};
    #came = 0;
    #dropped = 0;
    /** Those of the table, and those that wait for it. */
    #rows;
    /** @type {Promise<import('../../stream.js').Position>} as soon as the run before has ended */
    #position;
    /** @type {Map<number, number>} by partition, since a stream that is resumed can repeat records */
    #lastOffsets = new Map();

    /**
     * @param {string} path
     * @param {ReturnType<typeof import('./record-table.js').recordTable>} table
     * @param {ReturnType<typeof import('./gaps.js').gapNotes>} gaps
     * @param {Seen} [seen] it begins after that, and otherwise where the path says
     */
    constructor(path, table, gaps, seen) {
        this.path = path;
        this.table = table;
        this.gaps = gaps;
        const position = seen ? positionAfter(seen, table) : { id: '' };
        if (seen && position.id === '') gaps.beganLate();
        this.#position = Promise.resolve(position);
        this.#rows = table.count();
        if (seen?.progress) gaps.untested(untestedText(seen.progress));
    }

    /** @param {number} rows that somebody else has removed from the table */
    lost(rows) {
        this.#rows -= rows;
    }

    /**
     * @param {{status: (text: string) => void, failed: (error: Error) => void, broken: (waitMs: number) => void}} listener
     * @param {AbortSignal} signal pauses it
     */
    async run({ status, failed, broken }, signal) {
        const { table, gaps } = this;
        const rows = batches(table, table.prepend, signal);
        const tell = () => {
            status(this.#came === 0 ? 'Waiting for records…' : `${counted(this.#came, 'record')} came; newest first.`);
            if (this.#dropped > 0) gaps.dropped(this.#dropped, table.most);
        };
        this.flush = rows.flush;
        rows.after(tell);
        status('Connecting…');
        await (this.#position = this.#position.then((from) => readStream(this.path, {
            began: tell,
            record: (record) => {
                if (record.offset <= (this.#lastOffsets.get(record.partition) ?? -1)) return;
                this.#lastOffsets.set(record.partition, record.offset);
                this.#came++;
                if (this.#rows < table.most) this.#rows++;
                else this.#dropped++;
                rows.add(record);
            },
            progress: (progress) => gaps.untested(untestedText(progress)),
            transaction: rows.end,
            gap: gaps.deleted,
            end: () => failed(new Error('the stream has ended')),
            failed,
            broken,
        }, signal, from)));
    }
}

/**
 * Only a stream tells how the transactions of its records end. So the rows from the first open one on leave the table, and come again.
 *
 * @param {Seen} seen
 * @param {Follower['table']} table
 * @returns {import('../../stream.js').Position}
 */
function positionAfter({ topicId, ends, progress }, table) {
    const starts = new Map(ends);
    for (const { partition, offset, transaction } of table.all()) {
        if (transaction === 'open') starts.set(partition, Math.min(offset, starts.get(partition) ?? offset));
    }
    table.remove(({ partition, offset }) => offset >= (starts.get(partition) ?? 0));
    const id = `${[...starts].map(([partition, start]) => `${partition}:${start - 1}`).join()}@${topicId}`;
    return { id: id.length <= MOST_ID_CHARS ? id : '', progress };
}

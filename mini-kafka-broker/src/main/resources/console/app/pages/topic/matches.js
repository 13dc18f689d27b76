// @ts-check

/** @typedef {import('../../stream.js').StreamRecord} StreamRecord */

/**
 * Orders records by their timestamps, and then by their places.
 *
 * @param {StreamRecord} a
 * @param {StreamRecord} b
 */
export function byTime(a, b) {
    return a.timestamp - b.timestamp || a.partition - b.partition || a.offset - b.offset;
}

/** One page of the matches of a search, by time. They arrive partition by partition, and it keeps only those of the page. */
export class Matches {
    /** All matches, those of other pages included. */
    total = 0;
    /** The matches that belong to earlier pages. */
    earlier = 0;
    /** The matches of aborted transactions. */
    aborted = 0;
    /** @type {Map<string, number>} the matches of each open transaction */
    #open = new Map();
    /** @type {StreamRecord[]} */
    #kept = [];
    /** @type {Map<number, number>} by partition, since a stream that breaks can repeat records */
    #lastOffsets = new Map();

    /**
     * @param {number} size of the page
     * @param {boolean} newestFirst
     * @param {StreamRecord} [after] the last record of the page before
     */
    constructor(size, newestFirst, after) {
        this.size = size;
        this.newestFirst = newestFirst;
        this.after = after;
        /** @type {typeof byTime} */
        this.order = newestFirst ? (a, b) => byTime(b, a) : byTime;
    }

    /** @param {StreamRecord} record */
    add(record) {
        if (record.offset <= (this.#lastOffsets.get(record.partition) ?? -1)) return;
        this.#lastOffsets.set(record.partition, record.offset);
        this.total++;
        const transaction = `${record.partition}:${record.producerId}`;
        if (record.transaction === 'open') this.#open.set(transaction, (this.#open.get(transaction) ?? 0) + 1);
        if (record.transaction === 'aborted') this.aborted++;
        if (this.after && this.order(record, this.after) <= 0) this.earlier++;
        else if (this.#kept.push(record) > 2 * this.size) this.page();
    }

    /** @param {import('../../stream.js').TransactionEnd} end */
    endTransaction({ partition, producerId, committed }) {
        if (!committed) this.aborted += this.#open.get(`${partition}:${producerId}`) ?? 0;
        this.#open.delete(`${partition}:${producerId}`);
        for (const record of this.#kept) {
            if (record.transaction === 'open' && record.partition === partition && record.producerId === producerId) {
                record.transaction = committed ? undefined : 'aborted';
            }
        }
    }

    /** The matches of transactions that have not ended. */
    get open() {
        return [...this.#open.values()].reduce((a, b) => a + b, 0);
    }

    page() {
        this.#kept = this.#kept.sort(this.order).slice(0, this.size);
        return [...this.#kept];
    }
}

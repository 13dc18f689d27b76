// @ts-check

/**
 * Reads one partition in one direction. A lane makes no calls: it says where to fetch, and takes what was fetched.
 *
 * @typedef {import('../../stream.js').StreamRecord} StreamRecord
 * @typedef {{partition: number, start: number, end: number}} Range `end` is the offset after the last one
 * @typedef {ForwardLane | BackwardLane} Lane
 */

export class ForwardLane {
    /** @type {StreamRecord[]} read but not taken yet, the next one first */
    ready = [];

    /**
     * @param {Range} range
     * @param {number} most records to hold
     */
    constructor({ partition, start, end }, most) {
        this.partition = partition;
        this.fetchAt = start;
        this.end = end;
        this.most = most;
    }

    get needsFetch() {
        return this.ready.length === 0 && this.fetchAt < this.end;
    }

    /** @returns {Range} what has not been taken */
    rest() {
        return { partition: this.partition, start: this.ready[0]?.offset ?? this.fetchAt, end: this.end };
    }

    /**
     * @param {StreamRecord[]} records all from `fetchAt` to `reached`
     * @param {number} reached
     */
    receive(records, reached) {
        this.ready = records.slice(0, this.most).filter((record) => record.offset < this.end);
        this.fetchAt = records[this.most]?.offset ?? reached;
    }
}

/** A fetch only reads forwards, so this lane reads windows of offsets. They grow in the gaps that compaction and transactions leave. */
export class BackwardLane {
    /** @type {StreamRecord[]} read but not taken yet, the next one first */
    ready = [];
    fetchAt = 0;
    /** @type {StreamRecord[]} of the window that is being read */
    #found = [];
    #windowStart = 0;

    /**
     * @param {Range} range
     * @param {number} most records to hold
     */
    constructor({ partition, start, end }, most) {
        this.partition = partition;
        this.start = start;
        this.end = end;
        this.most = most;
        this.#beginWindow(most);
    }

    get needsFetch() {
        return this.ready.length === 0 && this.start < this.end;
    }

    /** @returns {Range} what has not been taken */
    rest() {
        return { partition: this.partition, start: this.start, end: this.ready.length > 0 ? this.ready[0].offset + 1 : this.end };
    }

    /**
     * @param {StreamRecord[]} records all from `fetchAt` to `reached`
     * @param {number} reached
     */
    receive(records, reached) {
        this.#found.push(...records.filter((record) => record.offset < this.end));
        const isCrowded = this.#found.length > this.most;
        if (isCrowded) {
            this.#found = this.#found.slice(-this.most);
            this.#windowStart = this.#found[0].offset;
        }
        if (reached >= this.end) {
            const size = this.end - this.#windowStart;
            this.ready = this.#found.reverse();
            this.end = this.#windowStart;
            this.#beginWindow(this.ready.length > 0 ? this.most : 4 * size);
        } else if (isCrowded) {
            this.#beginWindow(Math.max(this.most, Math.floor((this.end - reached) / 2)));
        } else {
            this.fetchAt = reached;
        }
    }

    /** @param {number} size */
    #beginWindow(size) {
        this.#found = [];
        this.fetchAt = this.#windowStart = Math.max(this.start, this.end - size);
    }
}

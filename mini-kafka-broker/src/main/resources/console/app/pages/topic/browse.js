// @ts-check
import { call, throwFirstError } from '../../api.js';
import { sizeOf } from '../../byte-strings.js';
import { decode } from '../../decode.js';
import { bytes } from '../../format.js';
import { describeLogs } from '../../logs.js';
import { isOffline } from '../../outages.js';
import { readToEnd } from '../../stream.js';
import { BackwardLane, ForwardLane } from './lanes.js';
import { byTime } from './matches.js';

/**
 * Reads pages of records by `fetch`, over one partition or all of a topic, forwards or back from the end. It merges the partitions
 * by the timestamps of their next records, so each partition keeps its order, whatever its timestamps are.
 *
 * @typedef {import('../../stream.js').StreamRecord} StreamRecord
 * @typedef {import('../../api.js').Call} Call
 * @typedef {import('./lanes.js').Lane} Lane
 * @typedef {import('./lanes.js').Range} Range
 * @typedef {{kind: 'earliest' | 'latest'} | {kind: 'offset', offset: number} | {kind: 'time', timeMs: number}} From
 */

const ANSWER_BYTES = 256 * 1024;
const PARTITIONS_AT_ONCE = 32;
const LEAST_HELD_RECORDS = 4;
const MOST_PAGE_BYTES = 32 * 1024 * 1024;
const MOST_HELD_BYTES = 256 * 1024 * 1024;

/**
 * A stream sends long records without their content; this reads it.
 *
 * @param {string} topic
 * @param {StreamRecord} record
 * @param {AbortSignal} signal
 */
export async function wholeRecord(topic, record, signal) {
    if (!record.truncated) return record;
    const { partition, offset } = record;
    const [whole] = await new Browser(topic, partition, 1, signal).first({ kind: 'offset', offset });
    if (whole?.offset !== offset) throw new Error(`the record at offset ${offset} of ${topic}-${partition} has been deleted`);
    await decode([whole], signal);
    return whole;
}

/**
 * The first offsets that partitions have now. It is infinite if their topic has been deleted, and absent if it is not known.
 *
 * @param {string} topic
 * @param {string} topicId
 * @param {number[]} partitions
 * @param {AbortSignal} signal
 * @returns {Promise<Map<number, number>>}
 */
export async function logStarts(topic, topicId, partitions, signal) {
    if (partitions.length === 0) return new Map();
    /** @type {{partitions: {partition: number, topicId?: string, offset: number, error?: import('../../api.js').RpcError}[]}} */
    const found = await call('listOffsets', { partitions: partitions.map((partition) => ({ topic, partition, timestamp: 'earliest' })) }, signal);
    return new Map(found.partitions
        .filter(({ error }) => !error || error.data?.error === 'UNKNOWN_TOPIC_OR_PARTITION')
        .map((p) => [p.partition, p.error || p.topicId !== topicId ? Infinity : p.offset]));
}

export class Browser {
    topicId = '';
    /** @type {{partition: number, from: number, to: number}[]} the offsets that were deleted before a page could show them */
    gaps = [];
    /** @type {Call[]} what the last page was made of */
    calls = [];
    /** @type {number[]} the chosen partitions that cannot be read now, and are left out */
    unreadable = [];
    /** Whether the filter has left out records that it could not test. */
    hasUntested = false;
    /** @type {Range[]} the offsets that the chosen partitions had at the first page */
    ranges = [];
    #fromMs = -Infinity;
    /** @type {Range[][]} what was left to read before each page up to the current one, and after that */
    #rests = [];
    #backwards = false;

    /**
     * @param {string} topic
     * @param {number | null} partition null for all
     * @param {number} pageSize
     * @param {AbortSignal} signal
     * @param {{search?: string, where?: string, matchCase?: boolean}} [filter]
     * @param {boolean} [isCommitted] whether it leaves out what a consumer with read_committed does not get
     */
    constructor(topic, partition, pageSize, signal, filter = {}, isCommitted = false) {
        this.isCommitted = isCommitted;
        this.topic = topic;
        this.partition = partition;
        this.pageSize = pageSize;
        this.signal = signal;
        this.filter = filter.search || filter.where ? { ...filter, skipUntestable: true } : {};
    }

    /**
     * @param {From} from
     * @returns {Promise<StreamRecord[]>} the first page; from the end backwards, newest first
     */
    async first(from) {
        this.calls = [];
        this.#backwards = from.kind === 'latest';
        this.#fromMs = from.kind === 'time' ? from.timeMs : -Infinity;
        this.ranges = await this.#ranges();
        if (this.isCommitted) await this.#awaitTransactions(this.ranges);
        return this.#page([await this.#from(from, this.ranges)]);
    }

    async more() {
        return this.#turn(this.#rests);
    }

    async previous() {
        return this.#turn(this.#rests.slice(0, -2));
    }

    /** @param {Range[][]} rests */
    async #turn(rests) {
        this.calls = [];
        const left = rests[rests.length - 1].filter(({ start, end }) => start < end);
        const starts = await logStarts(this.topic, this.topicId, left.map((r) => r.partition), this.signal);
        const kept = left.map((r) => ({ ...r, start: Math.min(r.end, Math.max(r.start, starts.get(r.partition) ?? 0)) }));
        this.gaps.push(...left.map(({ partition, start }, i) => ({ partition, from: start, to: kept[i].start })).filter(({ from, to }) => from < to));
        return this.#page([...rests.slice(0, -1), kept]);
    }

    /** Whether there is anything after the page, as of the first one. */
    get hasMore() {
        return this.#rests.at(-1)?.some(({ start, end }) => start < end) ?? false;
    }

    get hasPrevious() {
        return this.#rests.length > 2;
    }

    /** @returns {Promise<Range[]>} */
    async #ranges() {
        const params = { topics: [this.topic] };
        const [{ topics }, logs] = await Promise.all([this.#call('metadata', params), describeLogs((...args) => this.#call(...args), params)]);
        throwFirstError(topics);
        this.topicId = topics[0].topicId;
        if (this.partition !== null && !topics[0].partitions[this.partition]) {
            throw new Error(`${this.topic} has no partition ${this.partition}; allowed: 0 to ${topics[0].partitions.length - 1}`);
        }
        const isChosen = (/** @type {number} */ partition) => this.partition === null || partition === this.partition;
        const readable = logs.partitions.filter((/** @type {any} */ p) => isChosen(p.partition) && !isOffline(topics[0].partitions[p.partition])
            && (p.error || p.highWatermark >= 0)); // a new leader may not know its end yet
        throwFirstError(readable);
        const found = new Set(readable.map((/** @type {any} */ p) => p.partition));
        this.unreadable = [...topics[0].partitions.keys()].filter((partition) => isChosen(partition) && !found.has(partition));
        return readable.map((/** @type {any} */ p) => ({ partition: p.partition, start: p.logStartOffset, end: p.highWatermark }));
    }

    /**
     * A stream to the end waits for the open transactions, and fails if they last too long.
     *
     * @param {Range[]} ranges
     */
    async #awaitTransactions(ranges) {
        const { partitions } = await this.#call('listOffsets', {
            isolationLevel: 'read_committed', partitions: ranges.map((r) => ({ topic: this.topic, partition: r.partition, timestamp: 'latest' })),
        });
        throwFirstError(partitions);
        const held = ranges.filter((r, i) => partitions[i].offset < r.end).map((r) => r.partition);
        if (held.length > 0) await readToEnd(this.topic, { partition: held.join(), follow: 'false' }, { record: () => {} }, this.signal);
    }

    /**
     * @param {From} from
     * @param {Range[]} ranges
     */
    async #from(from, ranges) {
        if (from.kind === 'offset') return ranges.map((r) => ({ ...r, start: Math.max(from.offset, r.start) }));
        if (from.kind !== 'time' || ranges.length === 0) return ranges;
        const { partitions } = await this.#call('listOffsets', {
            partitions: ranges.map((r) => ({ topic: this.topic, partition: r.partition, timestamp: from.timeMs })),
        });
        throwFirstError(partitions);
        return ranges.map((r, i) => ({ ...r, start: partitions[i].offset < 0 ? r.end : partitions[i].offset }));
    }

    /**
     * @param {Range[][]} rests the page begins with the last of them
     * @returns {Promise<StreamRecord[]>}
     */
    async #page(rests) {
        const ranges = rests[rests.length - 1].filter(({ start, end }) => start < end);
        const held = Math.min(this.pageSize, Math.max(LEAST_HELD_RECORDS, Math.ceil(2 * this.pageSize / ranges.length)));
        const lanes = ranges.map((range) => new (this.#backwards ? BackwardLane : ForwardLane)(range, held));
        const sign = this.#backwards ? -1 : 1;
        const page = [];
        for (let size = 0; page.length < this.pageSize && size < MOST_PAGE_BYTES;) {
            await this.#fill(lanes);
            const open = lanes.filter((lane) => lane.ready.length > 0);
            if (open.length === 0) break;
            const next = open.reduce((best, lane) => sign * byTime(lane.ready[0], best.ready[0]) < 0 ? lane : best);
            const record = /** @type {StreamRecord} */ (next.ready.shift());
            page.push(record);
            size += weightOf(record);
        }
        this.#rests = [...rests, lanes.map((lane) => lane.rest())];
        return page;
    }

    /** @param {Lane[]} lanes afterwards, each has its next record or has none left */
    async #fill(lanes) {
        for (let asked; (asked = lanes.filter((lane) => lane.needsFetch).slice(0, PARTITIONS_AT_ONCE)).length > 0;) {
            await this.#fetch(asked);
            if (lanes.flatMap((lane) => lane.ready).reduce((sum, record) => sum + weightOf(record), 0) > MOST_HELD_BYTES) {
                throw new Error(`The next records of these partitions exceed ${bytes(MOST_HELD_BYTES)}. Choose one partition.`);
            }
        }
    }

    /** @param {Lane[]} lanes */
    async #fetch(lanes) {
        /** @type {{partitions: {records: StreamRecord[], nextOffset?: number, skipped?: number, incomparable?: number, error?: any}[]}} */
        const { partitions } = await this.#call('fetch', {
            format: 'json', isolationLevel: 'read_uncommitted', maxWaitMs: 0, minBytes: 0, maxBytes: ANSWER_BYTES, ...this.filter,
            partitions: lanes.map(({ partition, fetchAt }) => ({
                topic: this.topic, partition, offset: fetchAt, maxBytes: Math.floor(ANSWER_BYTES / lanes.length),
            })),
        });
        throwFirstError(partitions);
        const reached = partitions.map(({ records, nextOffset }, i) => nextOffset ?? (records.at(-1)?.offset ?? lanes[i].fetchAt - 1) + 1);
        // A full response leaves partitions out. Only one without any progress shows that they have no further records.
        const isAtEnd = lanes.every((lane, i) => reached[i] <= lane.fetchAt);
        partitions.forEach(({ records, skipped = 0, incomparable = 0 }, i) => {
            const { partition } = lanes[i];
            const selected = records.filter(({ timestamp, transaction }) => timestamp >= this.#fromMs && !(this.isCommitted && transaction));
            lanes[i].receive(selected.map((record) => ({ ...record, partition })), isAtEnd ? Infinity : reached[i]);
            this.hasUntested ||= skipped + incomparable > 0;
        });
    }

    /**
     * @param {string} method
     * @param {object} params
     */
    #call(method, params) {
        this.calls.push({ method, params });
        return call(method, params, this.signal);
    }
}

/** @type {WeakMap<StreamRecord, number>} */
const weights = new WeakMap();

/** @param {StreamRecord} record its bytes */
function weightOf(record) {
    const { key, value, headers = [] } = record;
    const weight = weights.get(record) ?? headers.reduce((sum, header) => sum + sizeOf(header.value), sizeOf(key) + sizeOf(value));
    weights.set(record, weight);
    return weight;
}

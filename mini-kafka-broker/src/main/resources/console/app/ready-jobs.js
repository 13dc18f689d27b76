// @ts-check
import { BrokerError, callForOne } from './api.js';

/**
 * Corrects the counts of queues. The broker counts each offset that no worker has reached as a ready job. This reads those offsets once
 * in partitions with transactions, and subtracts the markers and the records that the queue will skip. What it has not read stays counted.
 *
 * @typedef {import('./components/queues.js').QueuePartition} QueuePartition
 * @typedef {{from: number, next: number, jobs: number[], isolationLevel: string, seenMs: number, dueMs: number}} Scan `jobs` has the
 *   offsets of the jobs between `from` and `next`
 */

const MOST_OFFSETS = 10_000;
const PARTITIONS_PER_REFRESH = 4;
const KEPT_MS = 30_000; // after a longer pause, the topic may be another one
const AGAIN_MS = 10_000;
const REFUSED_MS = 600_000; // each refusal is in the broker's audit log

/** @type {Map<string, Scan>} by group and partition */
const scans = new Map();

/** @param {import('./components/queues.js').Queue[]} queues as the broker has described them */
export async function countReadyJobs(queues) {
    for (const [key, { seenMs }] of scans) if (seenMs + KEPT_MS < Date.now()) scans.delete(key);
    const all = queues.flatMap(({ groupId, partitions }) => partitions.flatMap((p) => {
        const key = JSON.stringify([groupId, p.topic, p.partition]);
        const from = p.nextOffset ?? p.endOffset;
        const isWanted = scans.has(key) || from < p.endOffset;
        return isWanted && p.endOffset - from <= MOST_OFFSETS ? [{ groupId, p, scan: scanFrom(key, from, p.endOffset) }] : [];
    }));
    await Promise.all(all
        .filter(({ p, scan }) => scan.dueMs <= Date.now() && scan.from < p.endOffset)
        .sort((a, b) => a.scan.dueMs - b.scan.dueMs)
        .slice(0, PARTITIONS_PER_REFRESH)
        .map(({ groupId, p, scan }) => update(groupId, p, scan)));
    for (const { p, scan } of all) {
        const fewer = Math.min(p.ready, scan.next - scan.from - scan.jobs.length);
        p.ready -= fewer;
        p.lag -= fewer;
        if (p.lag === 0) p.oldestMs = null;
    }
}

/**
 * Makes a scan begin at the first unread offset. It starts again if the queue or the log has moved back.
 *
 * @param {string} key
 * @param {number} from
 * @param {number} end
 */
function scanFrom(key, from, end) {
    const scan = scans.get(key) ?? { from, next: from, jobs: [], isolationLevel: '', seenMs: 0, dueMs: 0 };
    scan.next = scan.from <= from && scan.next <= end ? Math.max(from, scan.next) : from;
    scan.from = from;
    scan.jobs = scan.jobs.filter((offset) => from <= offset && offset < scan.next);
    scan.seenMs = Date.now();
    scans.set(key, scan);
    return scan;
}

/**
 * @param {string} groupId
 * @param {QueuePartition} p
 * @param {Scan} scan
 */
async function update(groupId, p, scan) {
    scan.dueMs = Date.now() + AGAIN_MS;
    try {
        if (!scan.isolationLevel && !await hasTransactions(p)) return;
        /** @type {{configs: {name: string, value: string}[]}} */
        const { configs } = await callForOne('describeConfigs', { groups: [groupId] }, 'groups');
        const isolationLevel = configs.find(({ name }) => name === 'share.isolation.level')?.value;
        if (isolationLevel !== scan.isolationLevel) Object.assign(scan, { isolationLevel, next: scan.from, jobs: [] });
        if (scan.next < p.endOffset) await read(p, scan);
        scan.dueMs = Date.now();
    } catch (e) {
        if (e instanceof BrokerError && e.error.endsWith('_AUTHORIZATION_FAILED')) scan.dueMs += REFUSED_MS;
    }
}

/** @param {QueuePartition} p */
async function hasTransactions({ topic, partition }) {
    /** @type {{producers: {coordinatorEpoch: number}[]}} */
    const { producers } = await callForOne('describeProducers', { partitions: [{ topic, partition }] }, 'partitions');
    return producers.some((producer) => producer.coordinatorEpoch >= 0);
}

/**
 * Makes one `fetch`. It is a search, because only that says how far it has read.
 *
 * @param {QueuePartition} p
 * @param {Scan} scan
 */
async function read({ topic, partition, endOffset }, scan) {
    const { next: offset, isolationLevel } = scan;
    /** @type {{nextOffset?: number, records: {offset: number}[]}} */
    const { nextOffset, records } = await callForOne('fetch', {
        format: 'json', isolationLevel, maxWaitMs: 0, minBytes: 0, where: `offset < ${endOffset}`, skipUntestable: false,
        partitions: [{ topic, partition, offset }],
    }, 'partitions');
    if (nextOffset === undefined || scan.next !== offset) return; // another refresh may have moved the scan
    scan.next = Math.min(nextOffset, endOffset);
    scan.jobs.push(...records.map((record) => record.offset).filter((job) => job >= scan.from));
}

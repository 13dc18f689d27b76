// @ts-check
import { BrokerError, call } from './api.js';
import { isSettled, readPositions } from './letters/position.js';
import { isEnough, readLetters, sizeOfLetter } from './letters/read.js';

/**
 * Counts the dead letters of each queue that are neither retried nor discarded. It reads each record of a dead-letter topic once, from
 * the queue's position on, and remembers the offsets of the queue's own letters. Records that it has not read count as waiting.
 *
 * @typedef {import('./letters/position.js').Position} Position
 * @typedef {import('./samples.js').LogDir} LogDir
 * @typedef {import('./letters/read.js').Cursor} Cursor
 * @typedef {{topic: string, waiting: number | null, isUpperLimit: boolean, firstWaiting: Cursor[], positions: Position[],
 *   error: Error | null}} Backlog `topic` is the dead-letter topic, or empty;
 *   `waiting` is null without a topic that the user may see; `firstWaiting` has the oldest waiting letter of each partition; `error`
 *   says why the topic's name, the positions or the letters are unknown
 * @typedef {Cursor & {from: number, letters: {offset: number, size: number}[]}} Scan the queue's letters
 *   in one partition, between `from` and `next`
 * @typedef {{topic: string, positions: Position[], scans: Map<number, Scan>, error: Error | null, dueMs: number}} Tally
 */

const KEPT_MS = 10_000;
const REFUSED_MS = 600_000; // each refusal is in the broker's audit log
const QUEUES_PER_REFRESH = 10;
const FETCHES_PER_REFRESH = 10;

/** @type {Map<string, {topic: string, error: Error | null, untilMs: number}>} by group */
const known = new Map();
/** @type {Map<string, Tally>} by group */
let tallies = new Map();
/** @type {Set<{groupId: string}>} */
const watched = new Set();

/**
 * Queues take turns to be counted. This one is counted at each refresh, until the signal aborts.
 *
 * @param {string} groupId
 * @param {AbortSignal} signal
 */
export function watchBacklog(groupId, signal) {
    const watch = { groupId };
    watched.add(watch);
    signal.addEventListener('abort', () => watched.delete(watch));
}

/**
 * Gives each queue its `backlog`.
 *
 * @param {import('./components/queues.js').Queue[]} queues
 * @param {LogDir[]} logs
 */
export async function addBacklogs(queues, logs) {
    await loadTopics(queues.map((queue) => queue.groupId));
    const all = queues.map((queue) => {
        const topic = known.get(queue.groupId)?.topic ?? '';
        const old = tallies.get(queue.groupId);
        /** @type {Tally} */
        const tally = old?.topic === topic ? old : { topic, positions: [], scans: new Map(), error: null, dueMs: 0 };
        return { queue, tally, partitions: logs.filter((p) => p.topic === topic) };
    });
    tallies = new Map(all.map(({ queue, tally }) => [queue.groupId, tally]));
    const turn = (/** @type {typeof all[0]} */ one) => [...watched].some((w) => w.groupId === one.queue.groupId) ? -1 : one.tally.dueMs;
    const due = all
        .filter(({ tally, partitions }) => tally.dueMs <= Date.now() && partitions.some((p) => !p.error && p.highWatermark > p.logStartOffset))
        .sort((a, b) => turn(a) - turn(b))
        .slice(0, QUEUES_PER_REFRESH);
    await Promise.all(due.map(({ queue, tally, partitions }) =>
        update(queue.groupId, tally, partitions.filter((p) => !p.error), FETCHES_PER_REFRESH / due.length)));
    for (const { queue, tally, partitions } of all) {
        const { topic, positions, error } = tally;
        queue.backlog = { ...sum(tally, partitions), topic, positions, error: known.get(queue.groupId)?.error ?? error };
    }
}

/**
 * @param {string} groupId
 * @param {Tally} tally
 * @param {LogDir[]} logs
 * @param {number} fetches how many it may make
 */
async function update(groupId, tally, logs, fetches) {
    tally.dueMs = Date.now();
    try {
        tally.positions = await readPositions(groupId, logs, false);
        const parts = logs.map((log, i) => ({ end: log.highWatermark, scan: scanFrom(tally, tally.positions[i], log) }));
        for (let i = 1; i <= fetches && !isEnough(logs.flatMap((log) => waitingIn(tally, log).map(({ size }) => size))); i++) {
            const open = parts.filter(({ scan, end }) => scan.next < end).map(({ scan }) => scan);
            const letters = open.length > 0 && await readLetters(groupId, tally.topic, open);
            if (!letters) break;
            for (const letter of letters) tally.scans.get(letter.partition)?.letters.push({ offset: letter.offset, size: sizeOfLetter(letter) });
        }
        tally.error = null;
    } catch (e) {
        tally.error = /** @type {Error} */ (e);
        if (e instanceof BrokerError && e.error.endsWith('_AUTHORIZATION_FAILED')) tally.dueMs += REFUSED_MS;
    }
}

/**
 * Makes the scan of a partition begin at the position. It starts again after a reset of the position, or if the log is another one.
 *
 * @param {Tally} tally
 * @param {Position} position
 * @param {LogDir} log
 */
function scanFrom({ scans }, { partition, topicId, offset }, log) {
    const from = Math.max(offset, log.logStartOffset);
    const old = scans.get(partition);
    /** @type {Scan} */
    const scan = old && old.topicId === topicId && old.from <= from && old.next <= log.highWatermark
        ? { ...old, from, next: Math.max(from, old.next), letters: old.letters.filter((letter) => letter.offset >= from) }
        : { partition, topicId, from, next: from, letters: [] };
    scans.set(partition, scan);
    return scan;
}

/**
 * @param {Tally} tally
 * @param {LogDir} log
 */
function waitingIn({ scans, positions }, { partition, logStartOffset, highWatermark }) {
    const position = positions.find((p) => p.partition === partition);
    return (scans.get(partition)?.letters ?? [])
        .filter(({ offset }) => logStartOffset <= offset && offset < highWatermark && !(position && isSettled(position, offset)));
}

/**
 * @param {Tally} tally
 * @param {LogDir[]} logs
 */
function sum(tally, logs) {
    if (logs.length === 0 || logs.some((log) => log.error)) return { waiting: null, isUpperLimit: false, firstWaiting: [] };
    const firstWaiting = [];
    let found = 0;
    let unread = 0;
    for (const log of logs) {
        const scan = tally.scans.get(log.partition);
        const waiting = waitingIn(tally, log);
        if (scan && waiting.length > 0) firstWaiting.push({ partition: scan.partition, topicId: scan.topicId, next: waiting[0].offset });
        found += waiting.length;
        unread += Math.max(0, log.highWatermark - Math.max(log.logStartOffset, scan?.next ?? 0));
    }
    return { waiting: found + unread, isUpperLimit: unread > 0 || (found > 0 && tally.error !== null), firstWaiting };
}

/** @param {string[]} ids of groups */
async function loadTopics(ids) {
    for (const [id, { untilMs }] of known) if (untilMs < Date.now()) known.delete(id);
    const groups = ids.filter((id) => !known.has(id)).slice(0, 2000); // the limit of a request; the next refresh gets the rest
    if (groups.length === 0) return;
    /** @type {{groups: {name: string, configs?: {name: string, value: string}[], error?: import('./api.js').RpcError}[]}} */
    const described = await call('describeConfigs', { groups });
    for (const { name, configs, error } of described.groups) {
        known.set(name, {
            topic: configs?.find((config) => config.name === 'errors.deadletterqueue.topic.name')?.value ?? '',
            error: error ? new BrokerError(error) : null,
            untilMs: Date.now() + (error?.data?.error === 'GROUP_AUTHORIZATION_FAILED' ? REFUSED_MS : KEPT_MS),
        });
    }
}

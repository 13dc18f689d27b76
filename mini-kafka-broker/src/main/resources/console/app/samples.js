// @ts-check
import { BrokerError, call, callForAll } from './api.js';
import { addBacklogs } from './backlog.js';
import { loadCluster } from './cluster.js';
import { describeLogs } from './logs.js';
import { isOffline, outagesOf } from './outages.js';
import { poll } from './poll.js';

/**
 * What the broker's logs and groups look like, every two seconds while the console is open. Rates are the difference of two
 * samples. Charts begin with the points that the broker has kept, and go on from page to page. Only the last ones are kept.
 *
 * @typedef {{topic: string, partition: number, logStartOffset: number, logEndOffset: number, highWatermark: number,
 *   lastStableOffset: number, sizeBytes: number, segments: number, markers?: number, error?: object}} LogDir
 * @typedef {{topic: string, partition: number, owner: string | null, committedOffset: number, logEndOffset: number,
 *   lag: number, stableLag: number, lagMs: number | null, lagUnknown?: boolean}} GroupPartition
 * @typedef {{groupId: string, state: string, type: string, assignor: string | null, epoch: number, members: any[],
 *   partitions: GroupPartition[], rebalances: any[], streams?: Streams, verdict?: import('./components/verdict.js').Verdict,
 *   error?: object}} Group
 * @typedef {{partition: number, memberId: string | null, processId: string | null, standbyProcessIds: string[], lag: number,
 *   lagUnknown?: boolean}} Task
 * @typedef {{subtopologyId: string, sourceTopics: string[], repartitionSourceTopics: string[], repartitionSinkTopics: string[],
 *   changelogTopics: string[], tasks: Task[]}} Subtopology
 * @typedef {{processId: string, endpoint: string | null, memberIds: string[]}} StreamsProcess
 * @typedef {{status: {code: string, detail: string}[], processes: StreamsProcess[], subtopologies: Subtopology[]}} Streams
 * @typedef {{
 *   timeMs: number, dir: string, totalBytes: number, usableBytes: number,
 *   partitions: LogDir[], topics: Map<string, TopicSum>, groups: Group[], queues: import('./components/queues.js').Queue[],
 *   hasRates: boolean, recordsPerS: number, bytesPerS: number, consumedPerS: number | null,
 *   cluster: import('./cluster.js').Cluster | null, metadata: Metadata, groupsProblem: string, outages: import('./outages.js').Outage[],
 * }} Sample rates are those since the sample before; the first has none, as 0. `groupsProblem` says why some groups are missing
 * @typedef {{controllerId: number, brokers: {id: number, host: string, port: number}[], hasSchemas?: boolean, topics: {name: string, internal: boolean,
 *   replicationFactor: number, mirror?: string, tiered?: boolean, partitions: import('./outages.js').Partition[]}[]}} Metadata
 * @typedef {{name: string, partitions: number, offline: number, unknown: number, records: number, sizeBytes: number, endOffsets: number,
 *   recordsPerS: number}} TopicSum the sums lack the partitions that are `unknown`
 */

const EVERY_MS = 2000;
const GAP_MS = 15_000; // without samples of its own for so long, the console asks the broker for its history
const KEPT = 450; // 15 minutes

export const samples = new (class extends EventTarget {
    /** @type {{timeMs: number, recordsPerS: number, bytesPerS: number, consumedPerS: number | null,
     *   lag: Map<string, number | null>}[]} oldest first: of the older ones only what charts need */
    history = [];
    /** @type {Sample | null} */
    last = null;
    /** @type {Error | null} why there is no newer one */
    error = null;
})();

let sampleSoon = () => {};

/** After something was created or deleted: shows it without waiting for the next turn. */
export function refresh() {
    sampleSoon();
}

export function startSampling() {
    sampleSoon = poll(sample, {
        everyMs: EVERY_MS,
        signal: new AbortController().signal, // as long as the page is open
        onError: (e) => {
            samples.error = e;
            samples.dispatchEvent(new Event('sample'));
        },
    });
}

/**
 * Calls back with each sample, and at once with the one that is there.
 *
 * @param {AbortSignal} signal
 * @param {(sample: Sample) => void} onSample
 * @param {(error: Error) => void} [onError]
 */
export function onSamples(signal, onSample, onError = () => {}) {
    const tell = () => {
        if (samples.error) onError(samples.error);
        else if (samples.last) onSample(samples.last);
    };
    samples.addEventListener('sample', tell, { signal });
    tell();
}

async function sample() {
    const [logs, metadata, { groups, queues, groupsProblem }] = await Promise.all([
        describeLogs(call, {}), call('metadata', {}), allGroups().catch(withoutGroups)]);
    const cluster = logs.dirs ? await loadCluster(logs.dirs, metadata) : null;
    const timeMs = Date.now();
    await addBacklogs(queues);
    const before = samples.last;
    const hasHistory = logs.totalBytes >= 0; // who may not see the disks may not see it either
    if (hasHistory && (!before || timeMs - before.timeMs > GAP_MS)) await loadHistory(timeMs);
    const seconds = before ? (timeMs - before.timeMs) / 1000 : 0;
    const topics = sumsByTopic(metadata, logs.partitions);
    const internal = new Set(metadata.topics.flatMap((/** @type {Metadata['topics'][0]} */ t) => t.internal ? t.name : []));
    let records = 0;
    let size = 0;
    for (const sum of topics.values()) {
        const old = before?.topics.get(sum.name);
        if (old && old.unknown !== sum.unknown) continue; // a partition that comes back was not written just now
        // A topic that was deleted and created again, or cleaned up, would count backwards.
        const written = old ? Math.max(0, sum.endOffsets - old.endOffsets) : before ? sum.endOffsets : 0;
        sum.recordsPerS = seconds > 0 ? written / seconds : 0;
        if (!internal.has(sum.name)) records += sum.recordsPerS;
        if (seconds > 0) size += Math.max(0, sum.sizeBytes - (old ? old.sizeBytes : 0)) / seconds;
    }
    samples.last = {
        timeMs,
        dir: logs.dir,
        totalBytes: logs.totalBytes,
        usableBytes: logs.usableBytes,
        partitions: logs.partitions,
        cluster,
        metadata,
        groupsProblem,
        outages: outagesOf({ metadata, cluster, groupsProblem }),
        topics,
        groups,
        queues,
        hasRates: seconds > 0,
        recordsPerS: records,
        bytesPerS: size,
        consumedPerS: groupsProblem ? null : consumedPerS(groups),
    };
    const lag = new Map(groups.map((group) => [group.groupId, knownLagOf(group)]));
    const first = !before && samples.history.length > 0; // its rates are not known yet: the chart goes on with the next one
    if (!first) samples.history.push({ timeMs, recordsPerS: records, bytesPerS: size, consumedPerS: samples.last.consumedPerS, lag });
    while (samples.history.length > KEPT) samples.history.shift();
    samples.error = null;
    samples.dispatchEvent(new Event('sample'));
}

/**
 * Fills the history with the points that the broker has kept, after those that are there.
 *
 * @param {number} untilMs
 */
async function loadHistory(untilMs) {
    /** @type {{points: {timeMs: number, records: number, bytes: number, consumed: number,
     *   groups: {groupId: string, lag: number}[]}[]}} */
    const { points } = await call('describeHistory', {});
    const sinceMs = samples.history.at(-1)?.timeMs ?? 0;
    for (let i = 1; i < points.length; i++) {
        const { timeMs, records, bytes, consumed, groups } = points[i];
        const seconds = (timeMs - points[i - 1].timeMs) / 1000;
        if (timeMs <= sinceMs || timeMs >= untilMs || seconds <= 0) continue;
        samples.history.push({
            timeMs,
            recordsPerS: records / seconds,
            bytesPerS: bytes / seconds,
            consumedPerS: consumed < 0 ? null : consumed / seconds,
            lag: new Map(groups.map(({ groupId, lag }) => [groupId, lag])),
        });
    }
}

/**
 * Consumer groups, except for those of redrives and copies, and share groups.
 *
 * @returns {Promise<Pick<Sample, 'groups' | 'queues' | 'groupsProblem'>>}
 */
async function allGroups() {
    let groupsProblem = '';
    /** @type {{groups: Group[]}} */
    const listed = await call('listGroups', { requireAll: true }).catch((e) => {
        if (!(e instanceof BrokerError)) throw e;
        groupsProblem = e.message;
        return call('listGroups', {});
    });
    const shareGroups = listed.groups.filter((group) => group.type === 'share');
    const redrives = new Set(shareGroups.map((group) => `${group.groupId}.redrive`));
    const isPosition = (/** @type {Group} */ { state, groupId }) => state === 'empty' && (redrives.has(groupId) || groupId.includes('.copy-of.'));
    const [groups, queues] = await Promise.all([
        described('describeGroups', listed.groups.filter((group) => group.type !== 'share' && !isPosition(group))),
        described('describeQueues', shareGroups),
    ]);
    groupsProblem ||= [...groups, ...queues].find((each) => each.error?.data?.retriable)?.error.message ?? '';
    return { groups, queues: queues.filter((queue) => !queue.error), groupsProblem }; // a queue may be deleted meanwhile
}

/**
 * The topics can be shown although no coordinator answers.
 *
 * @param {Error} e
 */
function withoutGroups(e) {
    if (!(e instanceof BrokerError)) throw e;
    return { groups: [], queues: [], groupsProblem: e.message };
}

/**
 * @param {string} method
 * @param {Group[]} groups
 * @returns {Promise<any[]>}
 */
function described(method, groups) {
    return callForAll(method, 'groups', groups.map((group) => group.groupId), 'groups');
}

/**
 * @param {Metadata} metadata
 * @param {LogDir[]} logs
 * @returns {Map<string, TopicSum>}
 */
function sumsByTopic({ topics }, logs) {
    const sums = new Map(topics.map(({ name, partitions }) => [name, {
        name, partitions: partitions.length, offline: partitions.filter(isOffline).length, unknown: partitions.length,
        records: 0, sizeBytes: 0, endOffsets: 0, recordsPerS: 0,
    }]));
    for (const p of logs) {
        const sum = sums.get(p.topic);
        if (p.error || !sum) continue;
        sum.unknown--;
        sum.records += p.logEndOffset - p.logStartOffset;
        sum.endOffsets += p.logEndOffset - (p.markers ?? 0);
        sum.sizeBytes += p.sizeBytes;
    }
    return sums;
}

/**
 * @param {Group[]} groups
 * @returns {number | null} what they have read between the broker's last two samples; null if that is unknown for one of them
 */
function consumedPerS(groups) {
    const rates = groups.flatMap(({ verdict }) => verdict ? [verdict.latestReadPerMinute ?? NaN] : []);
    const sum = rates.reduce((a, b) => a + b, 0);
    return Number.isNaN(sum) ? null : sum / 60;
}

/** @param {Group} group its lag in records */
export function lagOf(group) {
    return group.partitions.reduce((sum, p) => sum + p.lag, 0);
}

/** @param {Group} group its lag in records; null if that of a partition is unknown */
export function knownLagOf(group) {
    return group.partitions.some((p) => p.lagUnknown) ? null : lagOf(group);
}

/** @param {GroupPartition} p whether its group has read all but an open transaction, and what comes after that began */
export function waitsForTransaction(p) {
    return p.lag > 0 && p.stableLag === 0;
}

/** @param {Group} group the age of the oldest record that it has not committed, in ms; null where nobody can tell */
export function oldestOf(group) {
    const ages = group.partitions.map((p) => p.lagMs).filter((age) => age !== null);
    return ages.length === 0 || knownLagOf(group) === null ? null : Math.max(.../** @type {number[]} */ (ages));
}

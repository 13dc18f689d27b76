// @ts-check
import { call } from '../../api.js';
import { chart } from '../../components/chart.js';
import { panel } from '../../components/panel.js';
import { describeQueues, isLagUnknown, total } from '../../components/queues.js';
import { h } from '../../dom.js';
import { short } from '../../format.js';
import { samples } from '../../samples.js';

/**
 * The length and the rates of a queue over time. They begin with the points that the brokers have kept.
 *
 * @typedef {import('../../components/queues.js').QueuePartition} QueuePartition
 * @typedef {{timeMs: number, lag: number | null, addedPerS: number | null, finishedPerS: number | null}} Point the first one has no rates
 */

const EVERY_MS = 2000; // at least, between two points
const GAP_MS = 15_000; // without points of its own for so long, the page asks the brokers
const KEPT_MS = 900_000;

/**
 * @param {string} groupId
 * @param {AbortSignal} signal
 */
export function queueCharts(groupId, signal) {
    const length = chart({
        label: 'Jobs that are not finished', series: [{ name: 'unfinished jobs', colour: '--series-1' }], format: short, least: 10, signal,
    });
    const rates = chart({
        label: 'Jobs that are added and finished per second',
        series: [{ name: 'added', colour: '--series-1' }, { name: 'finished', colour: '--series-2' }],
        format: short,
        least: 1,
        signal,
    });
    const calls = () => [...historyCalls(), describeQueues([{ groupId }])];
    /** @type {Point[]} oldest first */
    let points = [];
    /** @type {Map<string, QueuePartition>} what the next point is compared with */
    const before = new Map();
    /** @type {{fromMs: number, untilMs: number} | null} */
    let missing = null;
    let lastMs = 0;
    /** @type {number | null} */
    let lag = 0;

    /** @param {import('../../components/queues.js').Queue} queue as it is now */
    function update({ partitions }) {
        const timeMs = Date.now();
        lag = isLagUnknown(partitions) ? null : total(partitions, 'lag');
        if (timeMs - lastMs >= EVERY_MS) {
            const { added, finished } = changes(before, partitions);
            const isGap = timeMs - lastMs > GAP_MS;
            const perS = (/** @type {number} */ n) => isGap || lag === null || Number.isNaN(n) ? null : n * 1000 / (timeMs - lastMs);
            if (isGap) missing = { fromMs: lastMs, untilMs: timeMs };
            points = points.filter((p) => p.timeMs > timeMs - KEPT_MS);
            points.push({ timeMs, lag, addedPerS: perS(added), finishedPerS: perS(finished) });
            lastMs = timeMs;
        }
        if (missing && samples.last) {
            fillIn(missing);
            missing = null;
        }
        draw();
    }

    /** @param {{fromMs: number, untilMs: number}} gap */
    async function fillIn({ fromMs, untilMs }) {
        const kept = await keptPoints(groupId, signal);
        points = [...points, ...kept.filter((p) => p.timeMs > fromMs && p.timeMs < untilMs)].sort((a, b) => a.timeMs - b.timeMs);
        if (!signal.aborted) draw();
    }

    /** The length ends with the figure that the page shows. */
    function draw() {
        length.update([...points.map((p) => p.timeMs), Date.now()], [[...points.map((p) => p.lag), lag]]);
        const known = points.filter((p) => p.addedPerS !== null || p.lag === null); // an unknown rate is a gap
        rates.update(known.map((p) => p.timeMs), [known.map((p) => p.addedPerS), known.map((p) => p.finishedPerS)]);
    }

    return {
        /** @type {HTMLElement} */
        root: h('div', { class: 'columns' },
            panel('Length', { id: 'length', calls }, length.root).root,
            panel('Jobs per second', { id: 'rates', calls }, rates.root).root),
        update,
    };
}

/**
 * Counts as the broker does for `describeHistory`.
 *
 * @param {Map<string, QueuePartition>} before is changed for the next call
 * @param {QueuePartition[]} partitions
 */
function changes(before, partitions) {
    let added = 0;
    let finished = 0;
    for (const now of partitions) {
        const key = `${now.topic}-${now.partition}`;
        const old = before.get(key) ?? now;
        added += Math.max(0, now.endOffset - old.endOffset - Math.max(0, (now.markers ?? 0) - (old.markers ?? 0)));
        finished += Math.max(0, now.processed - old.processed);
        if (!now.lagUnknown) before.set(key, now); // the leader's next answer would look like many new jobs
    }
    return { added, finished };
}

/**
 * The coordinator of a queue keeps its points, and any broker may have been that in the last minutes.
 *
 * @returns {import('../../api.js').Call[]} none for a user who may not describe the cluster
 */
function historyCalls() {
    if (!samples.last || samples.last.totalBytes < 0) return [];
    const history = { method: 'describeHistory', params: {} };
    return samples.last.cluster?.brokers
        .filter((broker) => broker.state === 'active' && broker.role !== 'controller')
        .map((broker) => ({ ...history, broker: String(broker.id) })) ?? [history];
}

/**
 * @param {string} groupId
 * @param {AbortSignal} signal
 * @returns {Promise<Point[]>} without those of a broker that does not answer
 */
async function keptPoints(groupId, signal) {
    /** @type {PromiseSettledResult<{points: {timeMs: number, queues: {groupId: string, lag: number, added: number, finished: number}[]}[]}>[]} */
    const answers = await Promise.allSettled(historyCalls().map(({ method, params, broker }) => call(method, params, signal, broker)));
    return answers.flatMap((answer) => answer.status === 'rejected' ? [] : answer.value.points.flatMap(({ timeMs, queues }, i, all) => {
        const queue = queues.find((each) => each.groupId === groupId);
        const seconds = i === 0 ? 0 : (timeMs - all[i - 1].timeMs) / 1000;
        const perS = (/** @type {number} */ n) => seconds > 0 && n >= 0 ? n / seconds : null;
        return queue ? [{ timeMs, lag: queue.lag, addedPerS: perS(queue.added), finishedPerS: perS(queue.finished) }] : [];
    }));
}

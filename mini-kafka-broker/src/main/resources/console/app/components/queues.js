// @ts-check
import { fill, h, setText } from '../dom.js';
import { count } from '../format.js';
import { link } from '../router.js';
import { ageOf, groupName } from './groups.js';
import { table } from './table.js';

/**
 * What the pages about queues share. A queue is a share group, as `describeQueues` returns it.
 *
 * @typedef {'lag' | 'ready' | 'held' | 'waitingBackoff' | 'waitingDelay' | 'waitingKey' | 'waitingTransaction' | 'dead'
 *   | 'deadLettered' | 'dropped' | 'expired' | 'unreadableDelays' | 'processed'} Count
 * @typedef {Record<Count, number> & {topic: string, partition: number, startOffset: number, endOffset: number, lagUnknown?: boolean,
 *   nextOffset?: number, markers?: number, oldestMs: number | null, limits: {setting: string, offset: number | null}[],
 *   deadLetterError: string | null}} QueuePartition
 * @typedef {{memberId: string, clientId: string, host: string, subscribedTopics: string[]}} Worker
 * @typedef {{groupId: string, state: string, members: Worker[], partitions: QueuePartition[],
 *   backlog?: import('../backlog.js').Backlog}} Queue only those of samples have a backlog
 */

/** @type {Count[]} */
export const WAITING = ['waitingBackoff', 'waitingDelay', 'waitingKey', 'waitingTransaction'];
export const ISOLATION = 'share.isolation.level';

/**
 * @param {QueuePartition[]} partitions
 * @param {...Count} counts
 */
export function total(partitions, ...counts) {
    return partitions.reduce((sum, p) => counts.reduce((more, name) => more + (p[name] ?? 0), sum), 0); // an older coordinator lacks some
}

/** @param {QueuePartition[]} partitions */
export function isLagUnknown(partitions) {
    return partitions.some((p) => p.lagUnknown);
}

/**
 * @param {QueuePartition[]} partitions
 * @param {...Count} counts
 */
export function totalText(partitions, ...counts) {
    if (counts.includes('ready') && isLagUnknown(partitions)) return 'unknown';
    const isUpperLimit = counts.includes('waitingTransaction') && total(partitions, 'waitingTransaction') > 0;
    return `${isUpperLimit ? '≤ ' : ''}${count(total(partitions, ...counts))}`;
}

/** @param {QueuePartition} p whether its next jobs are behind an open transaction */
export function isBlocked(p) {
    return (p.ready === 0 && p.waitingTransaction > 0) || p.limits.some(({ setting }) => setting === ISOLATION);
}

/**
 * The limits that a partition has reached. A leader reports an open transaction only if it lasts, and only while it has workers.
 *
 * @param {Queue} queue
 * @param {QueuePartition} p
 */
export function limitsOf({ state }, p) {
    return state !== 'stable' && p.limits.length === 0 && isBlocked(p) ? [{ setting: ISOLATION, offset: null }] : p.limits;
}

/** @param {Queue} queue the names of the topics that it reads */
export function topicsOf(queue) {
    return [...new Set(queue.partitions.map((p) => p.topic))];
}

/** @param {QueuePartition[]} partitions the age of their oldest unfinished record: 0 if there is none, null if it is unknown */
export function oldestUnfinished(partitions) {
    if (isLagUnknown(partitions)) return null;
    const ages = partitions.flatMap((p) => p.oldestMs ?? []);
    return ages.length > 0 ? Math.max(1, ...ages) : total(partitions, 'lag') === 0 ? 0 : null;
}

/** @param {Queue | undefined} queue how many of its dead letters wait for a redrive, as text */
export function waitingLetters(queue) {
    const waiting = queue?.backlog?.waiting ?? null;
    return waiting === null ? '–' : `${queue?.backlog?.isUpperLimit ? '≤ ' : ''}${count(waiting)}`;
}

/**
 * Shows the worst that is true of a queue.
 *
 * @param {HTMLElement} badge
 * @param {Queue} queue
 */
export function queueBadge(badge, queue) {
    const { state, partitions } = queue;
    const limits = partitions.flatMap((p) => limitsOf(queue, p));
    const [text, kind] = partitions.some((p) => p.deadLetterError !== null) ? ['dead letters fail', 'bad']
        : limits.some(({ setting }) => setting !== ISOLATION) ? ['at a limit', 'warn']
        : limits.length > 0 ? ['waits for a transaction', 'warn']
        : state === 'stable' ? [state, 'good']
        : ['no members', 'plain']; // Kafka's "empty" would seem to be about its records
    setText(badge, text);
    badge.dataset.kind = kind;
}

/**
 * A column with the sum of counts.
 *
 * @template Row
 * @param {string} title
 * @param {(row: Row) => QueuePartition[]} partitionsOf
 * @param {...Count} counts
 * @returns {import('./table.js').Column<Row>}
 */
export function countColumn(title, partitionsOf, ...counts) {
    const sum = (/** @type {Row} */ row) => total(partitionsOf(row), ...counts);
    return { title, numeric: true, text: (row) => totalText(partitionsOf(row), ...counts), sort: sum };
}

/**
 * @param {string} caption
 * @param {number} [most] rows
 */
export function queuesTable(caption, most) {
    const all = (/** @type {Queue} */ queue) => queue.partitions;
    /** @type {import('./table.js').Column<Queue>[]} */
    const columns = [
        {
            title: 'Queue', wide: true, sort: (q) => q.groupId,
            create: (q) => h('a', { href: link(['queues', q.groupId]) }, groupName(q.groupId)),
        },
        {
            title: 'Topics', wide: true, sort: (q) => topicsOf(q).join(),
            update: (cell, q) => {
                const topics = topicsOf(q);
                if (cell.textContent === topics.join(', ')) return; // keeps the focus
                fill(cell, h('span', {}, topics.map((topic, i) => [i > 0 && ', ', h('a', { href: link(['topics', topic]) }, topic)])));
            },
        },
        {
            title: 'State', create: () => h('span', { class: 'badge' }),
            update: (cell, q) => queueBadge(/** @type {HTMLElement} */ (cell.firstElementChild), q),
        },
        { title: 'Workers', numeric: true, text: (q) => count(q.members.length), sort: (q) => q.members.length },
        countColumn('Ready', all, 'ready'),
        countColumn('Held', all, 'held'),
        countColumn('Waiting', all, ...WAITING),
        { title: 'Dead letters', numeric: true, text: waitingLetters, sort: (q) => q.backlog?.waiting ?? -1 },
        {
            title: 'Oldest', numeric: true, text: (q) => ageOf(oldestUnfinished(q.partitions)),
            sort: (q) => oldestUnfinished(q.partitions) ?? -1,
        },
    ];
    return table({
        caption,
        columns,
        key: (q) => q.groupId,
        filter: most === undefined && 'Find a queue or topic',
        empty: 'No queues. One comes with its first worker, by the button on the page Queues, or with: mini-kafka queues create GROUP TOPIC',
        cards: true,
        most,
    });
}

/** @param {{groupId: string}[]} queues */
export function describeQueues(queues) {
    return { method: 'describeQueues', params: { groups: queues.map((q) => q.groupId) } };
}
